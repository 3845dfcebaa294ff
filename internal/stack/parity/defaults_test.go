package parity

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLook_DefaultsAreThoseOfTheVersion(t *testing.T) {
	rules := BuiltIn()
	for _, c := range []struct {
		version, key, want string
		state              state
	}{
		{"17.6", "postgres.setting.password_encryption", "scram-sha-256", known},
		{"13", "postgres.setting.password_encryption", "md5", known},
		{"13.11", "postgres.setting.checkpoint_completion_target", "0.5", known},
		{"13", "postgres.setting.hash_mem_multiplier", "1", known},
		{"15", "postgres.setting.hash_mem_multiplier", "2", known},
		{"12", "postgres.setting.wal_keep_size", "", absent},
		{"9.6", "postgres.setting.max_wal_senders", "0", known},
		{"", "postgres.setting.password_encryption", "", silent},
		{"", "postgres.setting.max_connections", "100", known},
		{"17", "postgres.encoding", "", silent},
		{"17", "postgres.memory", "", absent},
	} {
		f := facts(nil, "postgres")
		if c.version != "" {
			f.Add("postgres.version", c.version, "")
		}
		rule, found := rules.Find(c.key)
		require.True(t, found, c.key)
		fact, s := f.look(rule)
		require.Equal(t, c.state, s, "%s in version %s", c.key, c.version)
		require.Equal(t, c.want, fact.Value, "%s in version %s", c.key, c.version)
	}
}

// etcd's quota 0 is 2 GiB (etcd documentation, "System limits").
func TestEqual_ZeroStandsForTheLimit(t *testing.T) {
	rule, _ := BuiltIn().Find("etcd.setting.quota-backend-bytes")
	require.True(t, rule.equal("0", "2147483648"))
	require.False(t, rule.equal("0", "8589934592"))
}

func TestEqual_CollationsOfTheSameOrder(t *testing.T) {
	rule, _ := BuiltIn().Find("postgres.collation")
	require.True(t, rule.equal("en_US.utf8", "en_US.UTF-8"))
	require.True(t, rule.equal("C", "C.UTF-8"))
	require.False(t, rule.equal("C.UTF-8", "en_US.UTF-8"))
}
