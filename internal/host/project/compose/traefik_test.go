package compose

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTraefik_GetsTheRoutesOfLabelsAsAFile(t *testing.T) {
	_, stack := appsOf(t, map[string]string{"compose.yaml": `
services:
  proxy:
    image: traefik:v3
    command: [--providers.docker=true, --providers.docker.exposedbydefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
  api:
    image: api
    labels:
      traefik.enable: true
      traefik.http.routers.Api.rule: PathPrefix("/api")
      traefik.http.routers.Api.entryPoints: web
      traefik.http.routers.Api.middlewares: strip@docker
      traefik.http.middlewares.strip.stripPrefix.prefixes: /api,/v1
      traefik.http.services.backend.loadbalancer.server.port: 8000
  site:
    image: site
    expose: [3000]
    labels: {traefik.enable: true, traefik.http.routers.site.rule: Host("site.localhost")}
  hidden:
    image: hidden
    labels: {traefik.http.routers.hidden.rule: Host("hidden.localhost")}
`})
	proxy := app(t, stack, "proxy")
	require.Equal(t, []string{"--entrypoints.web.address=:80", "--providers.file.filename=" + routesFile}, proxy.Command)
	require.Len(t, proxy.Mounts, 1)
	require.Len(t, proxy.Mounts[0].Files, 1)
	require.YAMLEq(t, `
http:
  routers:
    Api: {rule: PathPrefix("/api"), entrypoints: [web], middlewares: [strip], service: backend}
    site: {rule: Host("site.localhost"), service: site}
  middlewares: {strip: {stripprefix: {prefixes: [/api, /v1]}}}
  services:
    backend: {loadbalancer: {servers: [{url: "http://api:8000"}]}}
    site: {loadbalancer: {servers: [{url: "http://site:3000"}]}}
`, string(proxy.Mounts[0].Files[0].Content))
	require.NotContains(t, textOf(stack.Notes), "docker.sock")
}
