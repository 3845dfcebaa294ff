package observer

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/health"
)

func TestFindGap(t *testing.T) {
	for name, test := range map[string]struct {
		passed, clock time.Duration
		kind          string
		seconds       float64
	}{
		"a usual loop":               {2 * time.Second, 2 * time.Second, "", 0},
		"a slow loop":                {10 * time.Second, 11 * time.Second, "", 0},
		"the stack was paused":       {time.Hour, time.Hour, health.WasPaused, 3600},
		"the machine slept":          {2 * time.Second, 62 * time.Second, health.Slept, 60},
		"the clock was set back":     {2 * time.Second, -28 * time.Second, health.ClockSetBack, 30},
		"the clock is corrected":     {2 * time.Second, 3 * time.Second, "", 0},
		"paused, then a step back":   {time.Minute, 30 * time.Second, health.ClockSetBack, 30},
		"a virtual machine was away": {20 * time.Second, time.Hour, health.Slept, 3580},
	} {
		t.Run(name, func(t *testing.T) {
			gap := findGap(test.passed, test.clock)
			if test.kind == "" {
				require.Nil(t, gap)
				return
			}
			require.Equal(t, &health.Gap{Kind: test.kind, Seconds: test.seconds}, gap)
		})
	}
}

func TestLastGap_IsThatOfTheEnvironment(t *testing.T) {
	named := func(name string) *v1alpha1.PawsEnvironment {
		return &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: name}}
	}
	o := New(nil, nil)
	gap := &health.Gap{Kind: health.Slept, Until: time.Now()}
	o.gaps.Store(client.ObjectKeyFromObject(named("shop")), gap)
	require.Equal(t, gap, o.lastGap(named("shop")))
	require.Nil(t, o.lastGap(named("other")))
	o.now = func() time.Time { return time.Now().Add(2 * time.Hour) }
	require.Nil(t, o.lastGap(named("shop")))
}
