package app

import "fmt"

// loginRules recognize logins that a database or a broker refuses.
var loginRules = []logRule{
	{
		patterns(
			`password authentication failed for user \\?"(?P<user>[^"\\\n]+)`,
			`role \\?"(?P<user>[^"\\\n]+)\\?" does not exist`,
			"provided database credentials for `(?P<user>[^`\n]+)` are not valid", // Prisma
		),
		func(s subject, facts map[string]string) advice {
			a := advice{
				cause:  fmt.Sprintf("PostgreSQL does not accept the login of %s", facts["user"]),
				remedy: "use the user and password of the Compose file, or the variables PGUSER and PGPASSWORD",
			}
			if at := s.place("environment", facts["user"], ""); at != "" {
				a.remedy = fmt.Sprintf("use the user and password of the database's service in %s", at)
			}
			return a
		},
	},
	{
		patterns(
			`fe_sendauth: no password supplied`,
			`client password must be a string`,                                  // node-postgres
			`SCRAM-based authentication, but (?:no|the) password`,               // JDBC
			`No password has been provided but the backend requires one`,        // Npgsql
			`password authentication is required, but no password was provided`, // JDBC
		),
		func(s subject, _ map[string]string) advice {
			return advice{
				cause:  "it connects to PostgreSQL without a password",
				remedy: "set the password of the database in " + s.setting("PASS"),
			}
		},
	},
	{
		patterns(`no pg_hba\.conf entry[^\n]*no encryption`),
		func(subject, map[string]string) advice {
			return advice{cause: "PostgreSQL accepts only TLS", remedy: "set sslmode=require in the connection string"}
		},
	},
	{
		patterns(
			`NOAUTH (?:Authentication required|HELLO must be called)`, `WRONGPASS`, `ERR invalid password`,
			`ERR AUTH <password> called without any password`,
			`not possible to connect to the redis server\(s\)\. There was an authentication failure`, // StackExchange.Redis
		),
		func(s subject, _ map[string]string) advice {
			a := advice{
				cause:  "Redis requires another login",
				remedy: "use the variables REDIS_USERNAME and REDIS_PASSWORD",
			}
			if at := s.place("environment", "redis", ""); at != "" {
				a.remedy = "use the password of the Redis service in " + at
			}
			return a
		},
	},
	{
		patterns(`Access denied for user '(?P<user>[^'\n]*)'@`),
		func(s subject, facts map[string]string) advice { return s.refusedLogin("MySQL", facts["user"]) },
	},
	{
		patterns(
			`Mongo\w*(?:Error|Exception)\b[^\n]*(?i:authentication failed|requires authentication|exception authenticating)`,
			`OperationFailure: [^\n]*(?i:authentication failed|requires authentication)`, // PyMongo
			`codeName: 'AuthenticationFailed'`,
		),
		func(s subject, _ map[string]string) advice { return s.refusedLogin("MongoDB", "mongo") },
	},
	{
		patterns(`ACCESS_REFUSED - Login was refused`, `Handshake terminated by server: 403`),
		func(s subject, _ map[string]string) advice { return s.refusedLogin("RabbitMQ", "amqp") },
	},
}

// refusedLogin explains a refused login to a server that runs as an app. Its image sets the password only for new data.
func (s subject) refusedLogin(server, text string) advice {
	return advice{
		cause: fmt.Sprintf("%s does not accept the app's login", server),
		remedy: fmt.Sprintf("use the user and password of the %s service in %s. A password that was changed later "+
			"has no effect on existing data", server, s.setting(text)),
	}
}
