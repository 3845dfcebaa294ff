package compose

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func TestRead_GivesPortsWithoutAHostPartFreeOnes(t *testing.T) {
	root := write(t, map[string]string{"compose.yaml": `services:
  one: {image: a, ports: ["80"]}
  two: {image: a, ports: ["80", "80/udp"]}
  fixed: {image: a, ports: ["8081:1"]}
  range: {image: a, ports: ["8081-8085:1"], scale: 2}
  db: {image: "postgres:17", ports: ["8082:5432"]}
`})
	settings := project.At(root)
	settings.Apps, settings.Ports.Redis = []project.App{{Name: "added", HostPort: 8085}}, 8086
	stack, err := Read(t.Context(), root, "compose.yaml", Databases{Settings: settings})
	require.NoError(t, err)
	got := map[string][]int{}
	for _, a := range stack.Apps {
		got[a.Name] = []int{a.HostPort}
		for _, p := range a.OtherPorts() {
			got[a.Name] = append(got[a.Name], p.HostPort)
		}
	}
	require.Equal(t, map[string][]int{"one": {8080}, "two": {8087, 8080}, "fixed": {8081}, "range": {8083, 8084}}, got)
}

func TestRead_PublishesAPortOfARangeForEachMember(t *testing.T) {
	_, stack := appsOf(t, map[string]string{"w.conf": "sentinel monitor shop main 6379 2", "compose.yaml": `services:
  main: {image: "redis:7", ports: ["6379"]}
  one: {image: "redis:7", command: redis-server --replicaof main 6379, ports: ["6390-6399:6379"]}
  two: {image: "redis:7", command: redis-server --replicaof main 6379, ports: ["6390-6399:6379"]}
  any: {image: "redis:7", command: redis-server --replicaof main 6379, ports: ["6379"]}
  watcher:
    image: redis:7
    command: redis-sentinel /w.conf
    volumes: ["./w.conf:/w.conf"]
    ports: ["26379-26381:26379"]
    deploy: {replicas: 3}
`})
	require.Equal(t, []string{
		"redis main", "one:6379 redis-replicas @6390", "two:6379 redis-replicas @6391", "any:6379 redis-replicas @6380",
		"watcher:26379 sentinels @26379", ":26379 sentinels @26380", ":26379 sentinels @26381",
	}, outline(stack))
}
