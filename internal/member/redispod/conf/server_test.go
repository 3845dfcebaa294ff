package conf

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAdapted_FitsTheCommandsOfTheServer(t *testing.T) {
	users := []User{{Rules: "+@all -@admin -waitaof"}, {Rules: "+ping +client|setinfo"}}
	require.Equal(t, []User{{Rules: "+@all -@admin"}, {Rules: "+ping"}}, Adapted(users, true, nil))
	require.Equal(t, []User{{Rules: "+@all -@admin -waitaof +ft._list"}, users[1]},
		Adapted(users, false, []string{"ft._list"}), "only an app gets the commands of modules")
}
