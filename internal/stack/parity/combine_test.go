package parity

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCombine_NamesServersWithOtherValues(t *testing.T) {
	cache := facts(map[string]string{"redis.version": "8", "redis.setting.maxmemory-policy": "allkeys-lru"}, "redis")
	queue := facts(map[string]string{"redis.version": "8.0", "redis.setting.appendonly": "yes"}, "redis")
	combined := Combine(BuiltIn(), []Server{{"cache", *cache}, {"queue", *queue}})
	for key, want := range map[string]Fact{
		"redis.version":                  {Value: "8"},
		"redis.setting.maxmemory-policy": {Value: "allkeys-lru", Others: []string{`queue: "noeviction"`}},
		"redis.setting.appendonly":       {Value: "no", Others: []string{`queue: "yes"`}},
	} {
		got, found := combined.Get(key)
		require.True(t, found, key)
		require.Equal(t, want.Value, got.Value, key)
		require.Equal(t, want.Others, got.Others, key)
	}
	require.Equal(t, []string{"redis"}, combined.Complete)
}

func TestCombine_UnknownForOneIsUnknown(t *testing.T) {
	read := facts(map[string]string{"postgres.setting.work_mem": "8MB", "postgres.version": "17"}, "postgres")
	other := facts(map[string]string{"postgres.version": "17"})
	combined := Combine(BuiltIn(), []Server{{"a", *read}, {"b", *other}})
	fact, _ := combined.Get("postgres.setting.work_mem")
	require.NotEmpty(t, fact.Unread)
	require.Empty(t, combined.Complete)
}
