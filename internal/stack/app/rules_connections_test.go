package app

import "testing"

func TestConnectionRules_OnLocalhost(t *testing.T) {
	const postgres = "it expects a database on localhost: set the host from the variable PGHOST, " +
		"or name it in env of shop in pawskind.yaml"
	checkRules(t, Symptoms{}, map[string]ruleCase{
		"Redis": {
			"Error: connect ECONNREFUSED 127.0.0.1:6379",
			"it expects a database on localhost: set the host from the variable REDIS_HOST, " +
				"or name it in env of shop in pawskind.yaml",
		},
		"proxy": {
			"Failed to proxy http://localhost:8086/api [AggregateError: ] { code: 'ECONNREFUSED' }",
			"it expects another app at localhost:8086: use the app's name as the host, such as http://backend:8086. " +
				"Next.js takes such addresses when it is built, so set them in env",
		},
		"JDBC": {"Connection to localhost:5432 refused. Check that the hostname and port are correct", postgres},
		"Node with IPv6": {
			"Error connecting to PostgreSQL database AggregateError [ECONNREFUSED]: \n" +
				"    at internalConnectMultiple (node:net:1116:18) {\n  code: 'ECONNREFUSED',\n  [errors]: [\n" +
				"    Error: connect ECONNREFUSED ::1:5432\n",
			postgres,
		},
		"Npgsql": {
			"Npgsql.NpgsqlException (0x80004005): Failed to connect to 127.0.0.1:5432\n" +
				" ---> System.Net.Sockets.SocketException (111): Connection refused",
			postgres,
		},
		"old libpq": {
			"PG::ConnectionBad: could not connect to server: Connection refused\n" +
				"\tIs the server running on host \"localhost\" (127.0.0.1) and accepting\n\tTCP/IP connections on port 5432?",
			postgres,
		},
		"MySQL": {
			"dial tcp 127.0.0.1:3306: connect: connection refused",
			"it expects MySQL on localhost: " +
				"use the name of its service as the host in env of shop in pawskind.yaml",
		},
	})
	own := Symptoms{Listening: []int{8080}, Loopback: []int{9000}}
	checkRules(t, own, map[string]ruleCase{"the app's own process has started since": {
		`connect() failed (111: Connection refused) while connecting to upstream, upstream: "fastcgi://127.0.0.1:9000"`, "",
	}})
}

func TestConnectionRules_WithUnknownNames(t *testing.T) {
	s := Symptoms{
		Hosts: []Host{{"db", 5432}, {"redis", 6379}},
		Project: Project{
			Place:    places(map[string]string{"reids": "compose.yml:12", "5430": "compose.yml:13"}),
			Services: []string{"db", "redis", "minio"},
		},
	}
	const reids = "no service has the name reids: use one of db, redis in compose.yml:12"
	cases := map[string]ruleCase{
		"a known name": {
			"getaddrinfo EAI_AGAIN redis", "the host name redis has no address: see whether the service runs: pawskind health",
		},
		"a service that was left out": {
			"getaddrinfo ENOTFOUND minio",
			"it needs minio, which is not in the environment: run pawskind up, which starts it or says why it is left out",
		},
		"a name of the internet": {
			"getaddrinfo ENOTFOUND api.example.com",
			"the host name api.example.com has no address: check the name and the connection to the internet",
		},
		"a wrong port": {
			`connection to server at "db" (10.96.0.7), port 5430 failed: Connection refused`,
			"db listens on port 5432, not on 5430: use port 5432 in compose.yml:13",
		},
	}
	for name, log := range map[string]string{
		"ioredis":  "[ioredis] Unhandled error event: Error: getaddrinfo ENOTFOUND reids",
		"psycopg2": `could not translate host name "reids" to address: Temporary failure in name resolution`,
		"psycopg":  "failed to resolve host 'reids': [Errno -2] Name or service not known",
		"PDO":      `SQLSTATE[08006] [7] could not translate host name \"reids\" to address: Name or service not known`,
		"pgx":      "hostname resolving error (lookup reids on 192.168.65.1:53: no such host)",
		"Java":     "Caused by: java.net.UnknownHostException: reids: Temporary failure in name resolution",
		"Netty":    "java.net.UnknownHostException: Failed to resolve 'reids' [A(1)] after 2 queries",
		"Lettuce":  "io.lettuce.core.RedisConnectionException: Unable to connect to reids/<unresolved>:6379",
		"redis-py": "Error -2 connecting to reids:6379. Name or service not known.",
		"Predis":   "php_network_getaddresses: getaddrinfo failed: Name or service not known [tcp://reids:6379]",
		"PHP 8":    "php_network_getaddresses: getaddrinfo for reids failed: Temporary failure in name resolution",
		"Ruby":     "Failed to open TCP connection to reids:80 (getaddrinfo: Name or service not known)",
		".NET":     "System.Net.Http.HttpRequestException: Name or service not known (reids:80)",
	} {
		cases[name] = ruleCase{log, reids}
	}
	checkRules(t, s, cases)
}

func TestConnectionRules_WithRefusals(t *testing.T) {
	const stopped = "db:5432 does not accept connections: see whether it runs: pawskind health"
	cases := map[string]ruleCase{
		"an address": {
			"connect ECONNREFUSED 10.96.0.7:6379",
			"Redis does not accept connections: see whether it runs: pawskind health",
		},
		"after a failover": {
			"ERROR: cannot execute INSERT in a read-only transaction",
			"it still uses a connection to the database leader before a failover: pawskind restart shop. " +
				"To find the setting to change: pawskind drill app",
		},
		"PostgreSQL starts": {
			"FATAL: the database system is starting up",
			"PostgreSQL does not accept connections: see whether it runs: pawskind health",
		},
	}
	for name, log := range map[string]string{
		"JDBC":     "Connection to db:5432 refused. Check that the hostname and port are correct",
		"libpq":    `connection to server at "db" (10.96.0.7), port 5432 failed: Connection refused`,
		"Go":       "dial tcp db:5432: connect: connection refused",
		"Prisma":   "Can't reach database server at `db:5432`",
		"Prisma 4": "Error: P1001: Can't reach database server at `db`:`5432`",
		"Predis":   "Connection refused [tcp://db:5432]",
		".NET":     "System.Net.Http.HttpRequestException: Connection refused (db:5432)",
		"urllib3": "HTTPConnectionPool(host='db', port=5432): Max retries exceeded with url: / (Caused by " +
			"NewConnectionError('Failed to establish a new connection: [Errno 111] Connection refused'))",
	} {
		cases[name] = ruleCase{log, stopped}
	}
	checkRules(t, Symptoms{}, cases)
}
