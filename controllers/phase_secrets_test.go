package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/rotation"
)

// TestReconcileRotation runs reconciles of a rotation of Redis' password in an environment without Redis
// servers, so that every action for Redis succeeds, and without a PostgreSQL leader.
func TestReconcileRotation(t *testing.T) {
	announced, started := rotation.NewState(map[string][]byte{naming.KeyRedisPassword: []byte("old")}).
		Announce(map[string][]byte{naming.KeyRedisPassword: []byte("new")})
	require.True(t, started)
	for name, c := range map[string]struct {
		state    rotation.State
		want     rotation.Phase
		password string
		waiting  string
		event    string
	}{
		"switches once all servers accept the new secret": {
			state: announced, want: rotation.Switched, password: "new",
			event: "Normal SecretsSwitched Secret rotation: all servers accept the new secrets, and clients switch to them",
		},
		"stays in its phase until every action succeeded": {
			state: announced.Switch(), want: rotation.Switched, password: "new", waiting: "waiting for PostgreSQL's leader",
		},
		"does nothing without a rotation": {
			state: rotation.NewState(map[string][]byte{naming.KeyRedisPassword: []byte("old")}),
			want:  rotation.InForce, password: "old",
		},
	} {
		t.Run(name, func(t *testing.T) {
			env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360", UID: "a"}}
			stored := &corev1.Secret{
				ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: naming.Credentials}, Data: c.state.Data(),
			}
			api, recorder := fakeClient(t, env, stored).Build(), events.NewFakeRecorder(5)
			require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(stored), stored))
			r := &Reconciler{
				Client: api, Direct: api, Recorder: recorder, Observer: observer.New(nil, nil), Watcher: observer.NewWatcher(nil),
			}
			s := &scope{env: env, result: result{secrets: c.state, credentials: stored, snapshot: &observer.Snapshot{}}}
			found, err := r.reconcileRotation(t.Context(), s)
			require.NoError(t, err)
			require.Equal(t, c.waiting, found.waiting)
			require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(stored), stored))
			after := rotation.Read(stored.Data)
			require.Equal(t, c.want, after.Phase)
			require.Equal(t, c.password, after.Password(naming.KeyRedisPassword))
			close(recorder.Events)
			require.Equal(t, c.event, <-recorder.Events)
		})
	}
}

func TestWithGenerated(t *testing.T) {
	data, generated := withGenerated(
		map[string][]byte{naming.KeyRedisPassword: []byte("mine"), naming.KeyPostgresPassword: nil},
		map[string][]byte{naming.KeyRedisPassword: []byte("old"), naming.KeyPostgresPassword: []byte("in use")},
	)
	require.Equal(t, "mine", string(data[naming.KeyRedisPassword]), "the user's value wins")
	require.Equal(t, "in use", string(data[naming.KeyPostgresPassword]), "a missing value does not start a rotation")
	require.Len(t, generated, len(naming.RequiredKeys())-2)
	for _, key := range generated {
		require.GreaterOrEqual(t, len(data[key]), 26, key)
	}
	data, generated = withGenerated(nil, nil)
	require.Len(t, data, len(naming.RequiredKeys()))
	require.Len(t, generated, len(naming.RequiredKeys()))
}
