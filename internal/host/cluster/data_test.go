package cluster

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Docker Desktop reports the source of a mount by a path that names no project.
func TestDataFolder_IsThatOfTheProjectOnAnyEngine(t *testing.T) {
	const project = "/home/ada/my shop/.local/data/shop"
	var table strings.Builder
	for _, m := range (Config{DataDir: project}).dataMounts() {
		fmt.Fprintf(&table, "%s\t/run/desktop/mnt/host/wsl/docker-desktop-bind-mounts/Ubuntu/4f1c\n", m.ContainerPath)
	}
	require.Equal(t, project, dataFolder(table.String()))
	require.Equal(t, project, dataFolder("/var\t/volumes/1\n"+DataPath+"\t"+project+"\n"), "an earlier release")
}
