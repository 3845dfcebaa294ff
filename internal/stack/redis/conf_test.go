package redis

import (
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/member/redispod/conf"
	"github.com/paws360/pawskind/internal/naming"
)

// passwords returns a password with special characters for each key, and others that are valid during a rotation.
func passwords(key string) []string {
	list := []string{strings.ToLower(key) + `"\'`}
	switch key {
	case naming.KeyRedisPassword:
		list = append(list, "soon")
	case naming.KeyRedisMonitor:
		list = append(list, "before")
	}
	return list
}

func current(key string) []string { return passwords(key)[:1] }

// The members read these files, so a change of them can change a running environment.
func TestConfigurationFiles(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{}
	rich := &v1alpha1.PawsEnvironment{}
	rich.Spec.Redis.DefaultUser = &v1alpha1.RedisDefaultUserSpec{}
	rich.Spec.Redis.Parameters = v1alpha1.RedisParametersSpec{
		Databases: 20, NotifyKeyspaceEvents: "Ex", MaxmemoryPolicy: "noeviction",
	}
	const earlier = "requirepass old\nsentinel myid 0123\n" +
		"sentinel monitor mymaster \"redis-2.redis.paws.svc\" 6379 9\nsentinel auth-pass mymaster old\n" +
		"sentinel config-epoch mymaster 7\nsentinel known-replica mymaster redis-1.redis.paws.svc 6379\n" +
		"sentinel current-epoch 7\nuser default on #abc\n"
	master, state := conf.State(earlier)
	server := conf.Server{
		Data: "/data", MinReplicas: 1, MaxMemory: "1000", Password: current(naming.KeyRedisReplication)[0],
	}
	first, replica := server, server
	first.Host, first.Users = "redis-1.redis.paws.svc", conf.Users(users(env, naming.Redis), current)
	replica.Host, replica.Users = "redis-2.redis.paws.svc", conf.Users(users(rich, naming.Redis), passwords)
	replica.TLS, replica.Parameters, replica.Master = "/tls", parameters(rich.Spec.Redis), "redis-3.redis.paws.svc"
	sentinel := conf.Sentinel{
		Data: "/data", Quorum: 2, DownAfterMilliseconds: 5000, Password: current(naming.KeyRedisMonitor)[0],
	}
	returning, secured := sentinel, sentinel
	returning.Host, returning.Master, returning.State = "sentinel-1.sentinel.paws.svc", master, state
	returning.Users = conf.Users(users(env, naming.Sentinel), current)
	secured.Host, secured.Master, secured.TLS = "sentinel-2.sentinel.paws.svc", "redis-3.redis.paws.svc", "/tls"
	secured.Users = conf.Users(users(rich, naming.Sentinel), passwords)
	for name, got := range map[string]string{
		"master": first.File(), "replica-tls": replica.File(),
		"sentinel-state": returning.File(), "sentinel-tls": secured.File(),
	} {
		want, err := os.ReadFile("testdata/conf/" + name + ".conf")
		require.NoError(t, err)
		require.Equal(t, strings.TrimSpace(string(want)), strings.TrimSpace(got), name)
	}
	require.Equal(t, "redis-3.redis.paws.svc", conf.Master(replica.File()))
	require.Empty(t, conf.Master(first.File()))
}

// No password can become another setting or user in the configuration of a server or a Sentinel.
func FuzzConfigurationFiles_QuotePasswords(f *testing.F) {
	for _, seed := range []string{
		"x", `"`, `\`, `\"`, "a b", "x\nprotected-mode no", "x\r\nuser default on nopass ~* +@all", "\" \nport 1\n\"",
		"%s%n", "*", "-e", "tab\t", "\u00e9\u2028", `\n`, "sentinel monitor mymaster evil 6379 1",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, password string) {
		if strings.ContainsRune(password, 0) || password == "" || !utf8.ValidString(password) {
			t.Skip("the operator accepts no such password")
		}
		for _, render := range []func(string) string{
			func(password string) string { return conf.Server{Password: password}.File() },
			func(password string) string { return conf.Sentinel{Password: password}.File() },
		} {
			before, after := strings.Split(render("plain"), "\n"), strings.Split(render(password), "\n")
			require.Len(t, after, len(before))
			for i, line := range after {
				if line == before[i] {
					continue
				}
				words, plain := arguments(t, line), arguments(t, before[i])
				require.Equal(t, password, words[len(words)-1])
				require.Equal(t, plain[:len(plain)-1], words[:len(words)-1])
			}
		}
	})
}

// arguments splits a line of a configuration file as Redis does.
// Source: Redis, sds.c, sdssplitargs.
func arguments(t *testing.T, line string) []string {
	t.Helper()
	var words []string
	for rest := strings.TrimLeft(line, " \t"); rest != ""; rest = strings.TrimLeft(rest, " \t") {
		if rest[0] != '"' {
			end := strings.IndexAny(rest+" ", " \t")
			words, rest = append(words, rest[:end]), rest[end:]
			continue
		}
		var word strings.Builder
		i := 1
		for ; rest[i] != '"'; i++ {
			require.Less(t, i, len(rest)-1, "a quote has no end: %s", line)
			if rest[i] == '\\' {
				i++
				word.WriteString(strings.NewReplacer("n", "\n", "r", "\r").Replace(rest[i : i+1]))
				continue
			}
			word.WriteByte(rest[i])
		}
		words, rest = append(words, word.String()), rest[i+1:]
		require.True(t, rest == "" || rest[0] == ' ', "nothing may stand beside a quote: %s", line)
	}
	return words
}

func TestSentinelFile_KeepsTheStateUnderANewName(t *testing.T) {
	master, state := conf.State("sentinel monitor mymaster redis-2 6379 2\nsentinel config-epoch mymaster 7\n" +
		"sentinel known-replica mymaster redis-1 6379\nsentinel current-epoch 7\n")
	file := conf.Sentinel{Name: "shopset", Master: master, Quorum: 2, State: state}.File()
	require.NotContains(t, file, "mymaster")
	require.Contains(t, file, "sentinel monitor shopset redis-2 6379 2\n")
	require.Contains(t, file,
		"sentinel config-epoch shopset 7\nsentinel known-replica shopset redis-1 6379\nsentinel current-epoch 7\n")
}

func TestSentinelState_ForAnotherMaster(t *testing.T) {
	const own = "sentinel myid abc\nsentinel current-epoch 9\nsentinel config-epoch mymaster 7\n"
	state := own + "sentinel known-replica mymaster redis-2 6379\n"
	require.Equal(t, int64(7), conf.Epoch(state))
	require.Equal(t, own, conf.WithoutReplicas(state))
}
