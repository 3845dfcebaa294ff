package mask

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestText_MasksWhatStandsInThePlaceOfASecret(t *testing.T) {
	for _, want := range []string{
		"postgres://shop:«postgres»@db/shop", "redis://:«p@ss»@cache:6379/0", "amqp://u:«a/b+c»@mq, amqp://u:«x»@mq2",
		"root:«app»@tcp(db:3306)/shop", "error: password=«app» user=app", "jdbc:postgresql://db/x?password=«app»&ssl=true",
		`{"user":"ann","password":"«a \"b\" c»","n":1}`, `body="{\"api_key\":\"«abc»\"}"`, "{ password: '«it''s»', port: 1 }",
		`{"password"=>"«app»"}`, "{Host:db Password:«hunter2» Port:1}", "password: «postgres»", "token: «abc123»",
		"Authorization: Bearer «abc»", "authorization: «a1b2c3»", "sent Bearer «a1b2c3d4e5» twice", "X-Api-Key: «k-1»",
		"Cookie: «a=1; session=2»", "GET /x?sig=«abc»&v=1", "run --password «hunter4» -v", "run --api-key=«abc» x",
		"curl -s -u ann:«app» http://x", "redis-cli -h cache -a «app» ping", "mysql -uroot -p«app» shop",
		"invalid «ghp_0123456789abcdefghij»", "«eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln» expired",
		"first line\nCS2_RCONPW=«a-b»\nlast line",
		// These have no secret.
		"(redis://cache:6379/0)", "http://localhost:8080/users/a@b.org", `{"url":"redis://cache:6379","by":"a@b"}`,
		"invalid token: signature is invalid", "--password is required", "(using password: YES)", "read password: EOF",
		`password authentication failed for user "app"`, "UPDATE users SET password = $1 WHERE token=?",
		"SET session:token:*", "token.go:12: error", "Token::parse", "if token == other", "Basic authentication failed",
		"docker login --password-stdin registry1", "psql --no-password shop1", "PASSWORD= HOST=db", "PWD=/home/ann/shop",
		"TOKEN_TTL=60 PASSWORD_FILE=/run/secrets/db", "npm_config_global_prefix", "password: ${DB_PASSWORD}",
		"automountServiceAccountToken: false", "secretKeyRef:\n  name: db", "cache-key=linux-1", "docker run -u 1000:1000",
		"secrets: [JWT_SECRET]", "ALLOW_EMPTY_PASSWORD=yes MAX_TOKENS=1000 PASSWORD_SCHEME=SHA512-CRYPT",
	} {
		text, masked := strings.NewReplacer("«", "", "»", "").Replace(want), ""
		for i, part := range strings.Split(strings.ReplaceAll(want, "»", "«"), "«") {
			masked += []string{part, Stars}[i%2]
		}
		t.Run(text, func(t *testing.T) {
			require.Equal(t, masked, New().Text(text))
			require.Equal(t, masked, New().Text(masked), "a second pass changes nothing")
		})
	}
}

func TestKnown_MasksASecretThatWasCut(t *testing.T) {
	s := New("marker-of-a-secret")
	require.Equal(t, "a ***… and mark… b", s.Known("a marker-of… and mark… b"))
	require.Equal(t, "marker-of", s.Known("marker-of"))
}

func TestCommand_MasksWholeArguments(t *testing.T) {
	for command, want := range map[string]string{
		"k6|run|-e|TOKEN=marker one,two|-e|VUS=10|a.js":  "k6|run|-e|TOKEN=***|-e|VUS=10|a.js",
		"newman|--env-var=apiKey=marker-1|--bail":        "newman|--env-var=apiKey=***|--bail",
		"load|--password|marker's \"x\" y|--private|a":   "load|--password|***|--private|a",
		"hey|-H|Authorization: Bearer marker-1|http://a": "hey|-H|Authorization: Bearer ***|http://a",
		"sh|-c|TOKEN=marker-1 npm test":                  "sh|-c|TOKEN=*** npm test",
		"pgbench|postgres://a:marker%401@db/a":           "pgbench|postgres://a:***@db/a",
		"psql|password=marker-1 host=db":                 "psql|password=*** host=db",
		`curl|-d|{"user":"ann","password":"marker-1"}`:   `curl|-d|{"user":"ann","password":"***"}`,
		"load|q8Zr1xV0pL7tYw3K9sBn5Hc2Mf6Jd4Ga":          "load|***",
		"go|test|-run|TestOrders|./...|--token|-v":       "go|test|-run|TestOrders|./...|--token|-v",
	} {
		require.Equal(t, want, strings.Join(New().Command(strings.Split(command, "|")), "|"))
	}
}

func FuzzText(f *testing.F) {
	f.Add(`postgres://a:b@c password="x" --token y Cookie: z …`, "secret-1")
	f.Fuzz(func(t *testing.T, text, secret string) {
		s := New()
		s.Learn(secret)
		s.LearnVariable(secret, text)
		s.LearnCommand([]string{text, secret})
		require.Len(t, s.Command([]string{secret, text}), 2)
		s.Text(text)
	})
}

func TestServiceCommand_HidesWholeSecretsAndNothingElse(t *testing.T) {
	s := New()
	s.Keep("zammad")
	s.Learn("ab,cd9XyZ77q", "monkey", "48151623", "zammad", "caf\xe9")
	for script, want := range map[string]string{
		"x --password ab,cd9XyZ77q; y":       "x --password ***; y",
		"x -pmonkey monkey monkey 48151623":  "x -p*** *** *** ***",
		"zammad monkey-init /var/monkey/x":   "zammad monkey-init /var/monkey/x",
		"wait auth:9999 http://auth:80/live": "wait auth:9999 http://auth:80/live",
		"get http://token:1234@host":         "get http://token:***", // no port
	} {
		require.Equal(t, []string{"sh", "-c", want}, s.ServiceCommand([]string{"sh", "-c", script}))
	}
}
