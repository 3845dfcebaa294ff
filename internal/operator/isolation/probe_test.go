package isolation

import (
	"context"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/health"
)

func TestJudge(t *testing.T) {
	dropped := Facts{TimedOut, TimedOut}
	for name, c := range map[string]struct {
		members []Facts
		want    health.Isolation
	}{
		"the forbidden port drops":    {[]Facts{dropped, {Connected, TimedOut}}, enforced},
		"the forbidden port refuses":  {[]Facts{{Connected, Failed}}, enforced},
		"the forbidden port is open":  {[]Facts{{Connected, TimedOut}, {Connected, Connected}}, notEnforced},
		"all allowed ports drop":      {[]Facts{dropped, dropped}, blocked},
		"a member does not listen":    {[]Facts{dropped, {Failed, TimedOut}}, unknown},
		"there is no member to probe": {nil, unknown},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, c.want, judge(c.members)) })
	}
}

// If a policy allowed this connection, the probe would prove nothing.
func TestFlows_DoNotOpenTheForbiddenPort(t *testing.T) {
	for _, f := range flows(environment()) {
		if f.from.kind != operator || f.to != etcd {
			continue
		}
		for _, p := range f.ports {
			require.NotEqual(t, int32(ForbiddenPort), p.number)
		}
	}
}

func TestDial(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	address := listener.Addr().String()
	require.Equal(t, Connected, dial(t.Context(), address))
	late, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	require.Equal(t, TimedOut, dial(late, address))
	require.NoError(t, listener.Close())
	require.Equal(t, Failed, dial(t.Context(), address))
}

func TestVerdict_ReportsOnlyWhatLasts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var network Facts
		now, p := time.Now(), NewProber()
		p.now = func() time.Time { return now }
		p.dial = func(_ context.Context, address string) Outcome {
			if strings.HasSuffix(address, ":2379") {
				return network.Allowed
			}
			return network.Forbidden
		}
		after := func(passed time.Duration, f Facts) health.Isolation {
			now, network = now.Add(passed), f
			p.Verdict(t.Context(), "ns", []string{"10.0.0.1"})
			synctest.Wait()
			defer synctest.Wait()
			return p.Verdict(t.Context(), "ns", []string{"10.0.0.1"})
		}
		open, dropped := Facts{Connected, Connected}, Facts{TimedOut, TimedOut}
		require.Equal(t, unknown, after(0, open), "the network does not know the new pod yet")
		require.Equal(t, enforced, after(time.Second, Facts{Connected, TimedOut}))
		require.Equal(t, enforced, after(cacheTime, dropped))
		require.Equal(t, blocked, after(15*time.Second, dropped))
		require.Equal(t, blocked, after(time.Second, open))
		require.Equal(t, notEnforced, after(5*time.Second, open))
		require.Equal(t, notEnforced, after(time.Second, Facts{Connected, TimedOut}), "the verdict is cached")
	})
}
