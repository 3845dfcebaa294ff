package compose

import (
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
)

func TestReplaceHost(t *testing.T) {
	for value, want := range map[string]string{
		"my_db":                              "my-db",
		"my_db:5432":                         "my-db:5432",
		"jdbc:postgresql://my_db:5432/my_db": "jdbc:postgresql://my-db:5432/my_db",
		"postgres://my_db:my_db@my_db/my_db?a=my_db": "postgres://my_db:my_db@my-db/my_db?a=my_db",
		"redis://my_db":                        "redis://my-db",
		"a:1,my_db:2":                          "a:1,my-db:2",
		"host=my_db dbname=my_db user=my_db":   "host=my-db dbname=my_db user=my_db",
		"Server=my_db;Database=my_db":          "Server=my-db;Database=my_db",
		"my_db_test my_dbs xmy_db my_db.com":   "my_db_test my_dbs xmy_db my_db.com",
		"'my_db:2379','other:2379'":            "'my-db:2379','other:2379'",
		"/data/my_db and http://x/my_db/y":     "/data/my_db and http://x/my_db/y",
		"wait-for my_db:5432 -- npm run start": "wait-for my-db:5432 -- npm run start",
	} {
		require.Equal(t, want, replaceHost(value, "my_db", "my-db"), value)
	}
}

func TestNamesHost(t *testing.T) {
	for _, key := range []string{"DB_HOST", "REDIS_HOSTNAME", "KAFKA_BROKER", "SERVER"} {
		require.True(t, namesHost(key), key)
	}
	for _, key := range []string{"DB_NAME", "POSTGRES_DB", "DB_USER", "DB_PASSWORD", "PGDATABASE"} {
		require.False(t, namesHost(key), key)
	}
}

func TestHTTPCheck(t *testing.T) {
	for test, want := range map[string]struct {
		port int
		path string
	}{
		"curl -f http://localhost:8080/health || exit 1":      {8080, "/health"},
		"wget -q --spider http://127.0.0.1/":                  {80, "/"},
		`sh -c 'curl -fs "http://api:$PORT/ready?full=1"'`:    {3000, "/ready?full=1"},
		"curl -I http://localhost:8888":                       {8888, ""},
		"curl --fail https://localhost":                       {443, "/"},
		"curl -f http://other:8080/health":                    {},
		"pg_isready -U postgres":                              {},
		`node -e "fetch('http://localhost:3000/api/health')"`: {3000, "/api/health"},
	} {
		port := "3000"
		service := types.ServiceConfig{Name: "api"}
		service.Environment = types.MappingWithEquals{"PORT": &port}
		service.HealthCheck = &types.HealthCheckConfig{Test: types.HealthCheckTest{"CMD-SHELL", test}}
		gotPort, gotPath := httpCheck(service)
		require.Equal(t, want.port, gotPort, test)
		require.Equal(t, want.path, gotPath, test)
	}
}

func TestMajorVersion(t *testing.T) {
	for image, want := range map[string]string{
		"postgres:16.4-alpine": "16", "postgres": "", "postgres:latest": "", "postgres:alpine": "",
		"pgvector/pgvector:pg17": "17", "timescale/timescaledb:latest-pg16": "16", "quay.io/coreos/etcd:v3.5.9": "3",
		"postgis/postgis:15-3.4": "15", "localhost:5000/redis:7": "7", "localhost:5000/redis": "",
	} {
		require.Equal(t, want, majorVersion(image), image)
	}
}

func TestRole(t *testing.T) {
	for name, test := range map[string]struct {
		image, command, label, want string
	}{
		"registry":           {image: "ghcr.io/acme/postgres:16", want: postgres},
		"version in name":    {image: "ghcr.io/zalando/spilo-17:4.0", want: postgres},
		"digest":             {image: "valkey/valkey@sha256:00", want: redis},
		"other image":        {image: "acme/postgres-backup:1"},
		"client":             {image: "postgres:16", command: "pg_dump -h db shop"},
		"arguments":          {image: "postgres:16", command: "-c wal_level=logical", want: postgres},
		"server in an image": {image: "acme/tools", command: "redis-server --port 6379", want: redis},
		"label":              {image: "acme/db:1", label: "postgres", want: postgres},
	} {
		service := types.ServiceConfig{}
		service.Image, service.Labels = test.image, types.Labels{"org.springframework.boot.service-connection": test.label}
		if test.command != "" {
			require.NoError(t, service.Command.DecodeMapstructure(test.command))
		}
		require.Equal(t, test.want, role(service), name)
	}
}

func TestLimits(t *testing.T) {
	service := types.ServiceConfig{Deploy: &types.DeployConfig{}}
	service.Deploy.Resources.Limits = &types.Resource{NanoCPUs: 1.5, MemoryBytes: 1536 << 20}
	cpu, memory := Limits(service)
	require.Equal(t, "1500m", cpu)
	require.Equal(t, "1536Mi", memory)
	require.Equal(t, "2Gi", quantity(2<<30))
	require.Equal(t, "1000", quantity(1000))
}

func TestRestartPolicy(t *testing.T) {
	for restart, want := range map[string]string{
		"": "on-failure", "no": "never", "always": "always", "unless-stopped": "always", "on-failure:3": "on-failure",
	} {
		require.Equal(t, want, restartPolicy(types.ServiceConfig{Restart: restart}), restart)
	}
	deploy := &types.DeployConfig{RestartPolicy: &types.RestartPolicy{Condition: "any"}}
	require.Equal(t, "always", restartPolicy(types.ServiceConfig{Deploy: deploy}))
}
