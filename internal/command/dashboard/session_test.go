package dashboard

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSession_LinksWorkOnce(t *testing.T) {
	p := openPage(t)
	require.True(t, p.cookie.HttpOnly)
	require.Equal(t, http.SameSiteStrictMode, p.cookie.SameSite)
	require.Contains(t, p.address(), p.cookie.Name[len("pawskind-"):], "the name has the port")
	require.Equal(t, http.StatusOK, p.request(http.MethodGet, "/logs?level=error", "").StatusCode)

	p.cookie = nil
	link := p.server.Link()
	require.Len(t, p.request(http.MethodGet, link, "").Cookies(), 1)
	second := p.request(http.MethodGet, link, "")
	require.Equal(t, http.StatusUnauthorized, second.StatusCode)
	require.Empty(t, second.Cookies())
	for _, path := range []string{"/", "/api/state", "/api/logs", "/reports/drills/x.html", "/open?key="} {
		require.Equal(t, http.StatusUnauthorized, p.request(http.MethodGet, path, "").StatusCode, path)
	}
}

func TestSession_RefusesOtherWebSites(t *testing.T) {
	p := openPage(t)
	const action = `{"command":"restart backend"}`
	for name, c := range map[string]struct {
		method, path string
		headers      []string
		status       int
	}{
		"another host name":   {"GET", "/api/state", []string{"Host", "evil.example:80"}, http.StatusMisdirectedRequest},
		"another port":        {"GET", "/", []string{"Host", "127.0.0.1:1"}, http.StatusMisdirectedRequest},
		"a form elsewhere":    {"POST", "/api/action", []string{"Origin", "https://evil.example"}, http.StatusForbidden},
		"a sandboxed page":    {"POST", "/api/action", []string{"Origin", "null"}, http.StatusForbidden},
		"no origin":           {"POST", "/api/action", nil, http.StatusForbidden},
		"a request for data":  {"GET", "/api/logs", []string{"Origin", "https://evil.example"}, http.StatusForbidden},
		"this site":           {"GET", "/api/session", []string{"Origin", p.address()}, http.StatusOK},
		"nothing is deleted":  {"DELETE", "/api/logs", []string{"Origin", p.address()}, http.StatusMethodNotAllowed},
		"a method for asking": {"OPTIONS", "/api/action", []string{"Origin", "https://evil.example"}, http.StatusForbidden},
	} {
		response := p.request(c.method, c.path, action, c.headers...)
		require.Equal(t, c.status, response.StatusCode, name)
		require.Empty(t, response.Header.Get("Access-Control-Allow-Origin"), name)
		require.Contains(t, response.Header.Get("Content-Security-Policy"), "default-src 'none'", name)
	}
}

// A browser does not send the cookie if the user follows a link in an issue. The page then loads itself again.
func TestSession_AcceptsLinksFromOtherSites(t *testing.T) {
	p := openPage(t)
	p.cookie = nil
	followed := []string{"Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate"}
	response := p.request(http.MethodGet, "/logs?level=error", "", followed...)
	require.Equal(t, http.StatusOK, response.StatusCode)
	require.Empty(t, response.Cookies())
	text := make([]byte, 1000)
	n, _ := response.Body.Read(text)
	require.Contains(t, string(text[:n]), `content="0; url=/logs?level=error"`)
}

// A program at another port of the same address gets the cookie.
func TestSession_NeedsMoreThanTheCookie(t *testing.T) {
	p := openPage(t)
	require.Equal(t, http.StatusUnauthorized, p.request(http.MethodGet, "/api/logs?key=", "").StatusCode)
	action := p.request(http.MethodPost, "/api/action?key=guess", `{"command":"restart backend"}`, "Origin", p.address())
	require.Equal(t, http.StatusUnauthorized, action.StatusCode)
	for path, hasKey := range map[string]bool{"/": false, p.server.Link(): true} {
		text, err := io.ReadAll(p.request(http.MethodGet, path, "").Body)
		require.NoError(t, err)
		require.Equal(t, hasKey, strings.Contains(string(text), p.server.session.pageKey), path)
	}
}
