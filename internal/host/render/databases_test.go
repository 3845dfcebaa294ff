package render

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
)

func TestPostgresParameters_RaisesWhatPatroniIgnores(t *testing.T) {
	wanted := map[string]string{"max_connections": "20", "work_mem": "8MB", "fsync": "off"}
	require.Equal(t, map[string]string{"max_connections": "25", "work_mem": "8MB"}, postgresParameters(wanted))
	notes := Notes(project.Stack{Postgres: &project.Database{Version: "17", Service: "db", Parameters: wanted}})
	require.Contains(t, notes[0].Text, "max_connections = 25 in the environment, not 20")
}

func TestLogins_KeepEveryDatabaseOfAUser(t *testing.T) {
	list := logins(&project.Database{User: "shop", Password: "secret", Name: "orders", Others: []project.Login{
		{User: "shop", Password: "other", Name: "stock"}, {User: "reports", Name: "reports"},
	}})
	require.Len(t, list, 2)
	require.Equal(t, []string{"stock"}, list[0].more)
	require.Equal(t, naming.KeyPostgresPassword, list[1].key, "PostgreSQL lets nobody in without a password")
}
