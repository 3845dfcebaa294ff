package usage

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The answer of a kubelet, without the parts that are not used.
const summary = `{
 "node": {"nodeName": "pawskind-control-plane", "cpu": {"usageNanoCores": 541870620},
  "memory": {"availableBytes": 6442450944, "workingSetBytes": 2147483648},
  "fs": {"availableBytes": 4294967296, "usedBytes": 210453397504, "capacityBytes": 300000000000}},
 "pods": [
  {"podRef": {"name": "patroni-1", "namespace": "paws360"}, "cpu": {"usageNanoCores": 7634095},
   "memory": {"availableBytes": 73741824, "workingSetBytes": 1000000000}},
  {"podRef": {"name": "coredns", "namespace": "kube-system"}, "memory": {"workingSetBytes": 20971520}}
 ]}`

func TestRead(t *testing.T) {
	node, err := Read([]byte(summary))
	require.NoError(t, err)
	require.Equal(t, Node{
		Name: "pawskind-control-plane", CPU: Use{Used: 541}, Memory: Use{2 << 30, 8 << 30}, Disk: Use{196 << 30, 200 << 30},
		Pods: []Pod{
			{Namespace: "kube-system", Name: "coredns", Memory: Use{Used: 20 << 20}},
			{Namespace: "paws360", Name: "patroni-1", CPU: Use{Used: 7}, Memory: Use{1000000000, 1 << 30}},
		},
	}, node)
	var texts []string
	for _, w := range node.Warnings() {
		texts = append(texts, w.String())
	}
	require.Equal(t, []string{
		"pawskind-control-plane uses 98 % of its disk (200 GiB)",
		"patroni-1 uses 93 % of its memory (1.0 GiB)",
	}, texts)
}

func TestWarnings_OfDisksDependOnTheFreeRoom(t *testing.T) {
	require.Empty(t, Node{Disk: Use{1900 << 30, 2000 << 30}}.Warnings(), "100 GiB are free")
	require.Len(t, Node{Disk: Use{6 << 30, 10 << 30}}.Warnings(), 1)
}

func TestLasting_IgnoresPeaks(t *testing.T) {
	var l Lasting
	start := time.Now()
	high, other := Warning{Object: "patroni-1", Resource: "memory"}, Warning{Object: "etcd-1", Resource: "memory"}
	require.Empty(t, l.Filter(start, []Warning{high}))
	require.Empty(t, l.Filter(start.Add(40*time.Second), nil), "the use was normal in between")
	require.Empty(t, l.Filter(start.Add(80*time.Second), []Warning{high}))
	require.Equal(t, []Warning{high}, l.Filter(start.Add(140*time.Second), []Warning{high, other}))
}
