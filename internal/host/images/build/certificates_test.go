package build

import (
	"bytes"
	"encoding/pem"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func certificate(content string) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: []byte(content)}))
}

func TestHostBundle_OnlyWithPrivateCertificates(t *testing.T) {
	lists := publicLists
	t.Cleanup(func() { publicLists = lists })
	publicLists = []string{folder(t, map[string]string{
		"mozilla/a.crt": certificate("a"), "b.p11-kit": "x\n" + certificate("b"),
	})}
	for bundle, want := range map[string]bool{
		certificate("a") + certificate("b"):    false,
		certificate("a") + certificate("mine"): true,
	} {
		file := filepath.Join(t.TempDir(), "ca.crt")
		require.NoError(t, os.WriteFile(file, []byte(bundle), 0o600))
		t.Setenv("SSL_CERT_FILE", file)
		got, err := hostBundle()
		require.NoError(t, err)
		require.Equal(t, want, got != nil)
	}
}

// Behind a proxy that inspects TLS, the tools of a build fail until SSL_CERT_FILE names the proxy's CA.
func TestHostBundle_LetsToolsTrustAProxy(t *testing.T) {
	proxy := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte(`{"Version": "v1.0.0"}`))
	}))
	proxy.Config.ErrorLog = log.New(io.Discard, "", 0)
	defer proxy.Close()
	download := func(variables ...string) string {
		command := exec.CommandContext(t.Context(), "go", "list", "-m", "proxied.example/module@latest")
		command.Dir = t.TempDir()
		command.Env = append(os.Environ(),
			"GOPROXY="+proxy.URL, "GONOSUMDB=*", "GOMODCACHE="+t.TempDir(), "GOFLAGS=", "GOWORK=off")
		command.Env = append(command.Env, variables...)
		out, _ := command.CombinedOutput()
		return string(out)
	}
	require.Contains(t, download(), "certificate signed by unknown authority")

	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: proxy.Certificate().Raw})
	configured := filepath.Join(t.TempDir(), "proxy.crt")
	require.NoError(t, os.WriteFile(configured, ca, 0o600))
	t.Setenv("SSL_CERT_FILE", configured)
	bundle, err := hostBundle()
	require.NoError(t, err)
	inBuild := folder(t, map[string]string{"ca.crt": string(trustImage(bundle).Files["ca.crt"])})
	variable := strings.Replace(trustVariables[0], trustFolder, inBuild+"/", 1)
	require.Contains(t, download(variable), "proxied.example/module v1.0.0")
}

func TestTrusting_AddsCertificatesWhereCommandsRun(t *testing.T) {
	d := parseBuildFile([]byte(`ARG NODE=22
FROM node:$NODE AS build
RUN npm ci
FROM build AS test
FROM nginx
COPY --from=build /a /b
`))
	lines := strings.Split(string(d.trusting("certificates:1").text()), "\n")
	require.Equal(t, []string{
		"ARG NODE=22", "FROM node:$NODE AS build", "COPY --from=certificates:1 / /usr/local/share/pawskind/",
		"ARG SSL_CERT_FILE=/usr/local/share/pawskind/ca.crt",
	}, lines[:4])
	require.Equal(t, []string{
		"RUN npm ci", "FROM build AS test", "FROM nginx", "COPY --from=build /a /b", "",
	}, lines[len(lines)-5:])
	require.NotContains(t, strings.Join(lines, "\n"), "ENV ", "no variable may stay in the image")
}

func TestKeyStore_HasAllCertificates(t *testing.T) {
	store := keyStore([][]byte{[]byte("one"), []byte("two")})
	require.True(t, bytes.HasPrefix(store, []byte{0xfe, 0xed, 0xfe, 0xed, 0, 0, 0, 2, 0, 0, 0, 2, 0, 0, 0, 2, 0, 6}))
	require.Equal(t, 2, bytes.Count(store, []byte("X.509\x00\x00\x00\x03")))
}
