package compose

import (
	"strings"
	"testing"

	"github.com/paws360/pawskind/internal/fuzztest"
)

func FuzzParseHAProxy(f *testing.F) {
	fuzztest.Add(f, `defaults
  mode tcp
frontend a
  bind *:5000,[::]:5001
  default_backend b
backend b
  option httpchk GET /primary
  server one db1:5432 check port 8008
listen c
  bind :5002
  http-check send meth GET uri /replica
  server two ipv4@db2
`)
	f.Fuzz(func(_ *testing.T, config string) { parseHAProxy(config) })
}

func FuzzSetLabel(f *testing.F) {
	fuzztest.Add(f, "http.routers.a.tls=true\nhttp.routers.a.tls.domains[0].main=a\nhttp.routers.a.middlewares=a, b\n")
	f.Fuzz(func(_ *testing.T, labels string) {
		tree := map[string]any{}
		for label := range strings.SplitSeq(labels, "\n") {
			key, value, _ := strings.Cut(label, "=")
			setLabel(tree, strings.Split(key, "."), value)
		}
		asLists(tree)
	})
}
