package cache

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestNameOf(t *testing.T) {
	for key, want := range map[string]string{
		"courses::42": "courses", "courses::SimpleKey [a, b:c]": "courses",
		"api:cache:courses:0af3": "api:cache:courses", "greeting": "greeting",
	} {
		require.Equal(t, want, NameOf(key), key)
	}
}

func TestAdd_MergesTimesToLive(t *testing.T) {
	found := map[string]*Cache{}
	add(found, "a::1", time.Minute, 10)
	add(found, "a::2", time.Second, 5)
	add(found, "a::3", gone, 5)
	require.Equal(t, Cache{Name: "a", Entries: 2, Bytes: 15, Shortest: 1, Longest: 60}, *found["a"])
	add(found, "a::4", forever, 1)
	require.EqualValues(t, -1, found["a"].Longest)
}

func TestDecode(t *testing.T) {
	require.Equal(t, map[string]any{"id": 1.0}, decode([]byte(`{"id":1}`)))
	require.Equal(t, "plain text", decode([]byte("plain text")))
	require.Equal(t, "a serialized Java object of 6 bytes", decode([]byte("\xac\xed\x00\x05sr")))
}

func TestCount_MissesAreNoHits(t *testing.T) {
	uses := map[string]Use{}
	count(uses, parse(`1339518083.107412 [0 127.0.0.1:60866] "GET" "courses::1"`))
	count(uses, parse(`1339518083.107412 [0 127.0.0.1:60866] "get" "courses::2"`))
	count(uses, event{"keymiss", []string{"courses::2"}})
	count(uses, parse(`1339518083.107412 [0 127.0.0.1:60866] "set" "courses::2" "x" "ex" "60"`))
	count(uses, parse(`1339518083.107412 [0 127.0.0.1:60866] "ping"`))
	require.Equal(t, map[string]Use{"courses": {Hits: 1, Misses: 1, Writes: 1}}, uses)
}
