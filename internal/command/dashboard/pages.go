package dashboard

import (
	"html/template"
	"net/http"
)

// policy is the Content-Security-Policy of all answers but reports: the page loads only its own files.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
	"frame-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'"

// protect sets the headers that keep other web sites out, and the page's data in.
func protect(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		for name, value := range map[string]string{
			"Content-Security-Policy":      policy,
			"X-Content-Type-Options":       "nosniff",
			"Referrer-Policy":              "no-referrer",
			"Cross-Origin-Opener-Policy":   "same-origin",
			"Cross-Origin-Resource-Policy": "same-origin",
			"Cache-Control":                "no-store",
		} {
			w.Header().Set(name, value)
		}
		next.ServeHTTP(w, request)
	})
}

// small is a page without a script.
var small = template.Must(template.New("small").Parse(`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
{{with .Next}}<meta http-equiv="refresh" content="0; url={{.}}">{{end}}
<title>pawskind</title>
<link rel="stylesheet" href="/assets/page.css">
<main class="notice">
  <h1>pawskind</h1>
  <p>{{.Text}}</p>
</main>
</html>
`))

type smallPage struct{ Next, Text string }

// reload sends the browser to a path of this server. In contrast to a redirect, the request comes from this site, so
// that the browser sends the cookie.
func reload(w http.ResponseWriter, path string) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_ = small.Execute(w, smallPage{Next: path, Text: "Loading…"})
}

func refuse(w http.ResponseWriter, text string) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(http.StatusUnauthorized)
	_ = small.Execute(w, smallPage{Text: text})
}
