package names

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var servers = []Host{
	{Names: []string{"postgres", "db", "patroni-1.patroni.shop.svc"}, Ports: []int32{5432}, Address: "127.77.0.1"},
	{Names: []string{"redis"}, Ports: []int32{6379}, Address: "127.77.0.2"},
	{Names: []string{"none"}, Address: "127.77.0.3"},
}

// Each line is a variable. <name> marks a host, which must become its address.
func TestReplace_ChangesOnlyHosts(t *testing.T) {
	plain := strings.NewReplacer("<", "", ">", "")
	addressed := strings.NewReplacer("<postgres>", "127.77.0.1", "<db>", "127.77.0.1",
		"<patroni-1.patroni.shop.svc>", "127.77.0.1", "<redis>", "127.77.0.2")
	for _, line := range []string{
		"DB_HOST=<postgres>", "PGHOST=<db>", "REDIS_SERVER=<redis>", "DB_HOST_READ=<db>", "REDIS_HOST_2=<redis>",
		"store__connection__host=<db>", "SEARCH_HOST_NAME=<db>", "CACHE=<redis>:6379", "DB_ADDR=<db>:6000",
		"NODES=<db>,other,<redis>", "WAIT_HOSTS=<db>:5432, <redis>", "WAIT_FOR=<db>:5432 <redis>:6379",
		`CACHE_SERVERS=["<redis>", "<db>"]`, "BACKENDS=0:<db>:5432,1:<postgres>:5432",

		"POSTGRES_USER=postgres", "POSTGRES_PASSWORD=postgres", "POSTGRES_DB=postgres", "PGDATABASE=db", "DB_NAME=db",
		"EMAIL_HOST_USER=db", "QUEUE_CONNECTION=redis", "CACHE_DRIVER=redis", "ALLOWED_HOSTS=localhost,db",
		"DB_PASSWORD=x@db/1", "BASE_IMAGE=postgres:17", "KIND=db-redis", "FOLDER=/usr/redis/bin", "SENDER=admin@db",

		"A=postgres://postgres:postgres@<postgres>:5432/postgres", "A=postgres://db:5432@<db>/db?user=db&password=db",
		"A=postgres://db:12!x@<db>", "A=postgres://db@<db>?dbname=db", "A=postgres:///db?host=<db>",
		"A=redis://:redis@<redis>", "A=redis://<redis>:1,redis://<redis>:2", "A=redis+sentinel://<db>,<redis>/redis",
		"A=//<redis>", "A=http://db.example.org/db", "A=sqlite://db/shop.db", "A=sqlite:///db", "A=s3://db/dumps",
		"A=jdbc:postgresql://<patroni-1.patroni.shop.svc>:5432,<db>:5432/db?user=postgres",
		"A=jdbc:sqlserver://<db>:1433;user=db;password=a@db", "A=db:db@tcp(<db>:3306)/db", "A=db:db@<db>/db",

		"A=host=<postgres> user=postgres password=postgres dbname=postgres", "A=user = db host = '<db>,<postgres>'",
		"A=Host=<postgres>;Username=postgres;Password=postgres;Database=postgres",
		"A=Server=tcp:<db>,1433;User Id=db;Initial Catalog=db", "A=Data Source=<db>;Uid=db;Pwd=db",
		"ConnectionStrings__Cache=<redis>,password=redis", "A=password=redis,<redis>:6379",
		"DSN=postgres:host=<db>;dbname=db", "OPTIONS=-Dcache.host=<redis> -Dcache.type=redis",
		`A={"host":"<db>","user":"db", "server": "<redis>"}`,
	} {
		variable, value, _ := strings.Cut(line, "=")
		got, unclear := Replace(map[string]string{variable: plain.Replace(value)}, servers)
		require.Equal(t, addressed.Replace(value), got[variable], line)
		require.Empty(t, unclear, line)
	}
}

func TestReplace_ReturnsNamesThatMayBeHosts(t *testing.T) {
	env := map[string]string{"FLAW": "none", "CACHE": "redis", "ARGUMENTS": "-h db -U db", "SOURCE": "db/shop"}
	got, unclear := Replace(env, servers)
	require.Equal(t, env, got)
	require.Equal(t, []Unclear{
		{"ARGUMENTS", "db", "127.77.0.1"}, {"CACHE", "redis", "127.77.0.2"}, {"FLAW", "none", "127.77.0.3"},
		{"SOURCE", "db", "127.77.0.1"},
	}, unclear)
}

func TestReplace_KeepsTheNameCheckOfOtherServers(t *testing.T) {
	got, _ := Replace(map[string]string{
		"OURS": "postgres://db/shop?sslmode=verify-full", "OTHER": "postgres://example.org/shop?sslmode=verify-full",
	}, servers)
	require.Equal(t, map[string]string{
		"OURS": "postgres://127.77.0.1/shop?sslmode=verify-ca", "OTHER": "postgres://example.org/shop?sslmode=verify-full",
	}, got)
}
