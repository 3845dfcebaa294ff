package clock

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func skew(hardware, engine float64) Skew { return Skew{Hardware: &hardware, Engine: &engine} }

func TestCorrect_SetsTheClockFromTheHardware(t *testing.T) {
	bin := t.TempDir()
	t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
	program := func(text string) {
		require.NoError(t, os.WriteFile(filepath.Join(bin, "hwclock"), []byte("#!/bin/sh\n"+text), 0o755))
	}
	program("exit 0")
	for name, test := range map[string]struct {
		skew    Skew
		changed bool
		problem string
	}{
		"they agree":                    {skew(0.4, -0.1), false, ""},
		"unknown clocks":                {Skew{}, false, ""},
		"after a sleep":                 {skew(3700, 0), true, ""},
		"Windows has local time":        {skew(7200.3, 0), false, ""},
		"the engine's machine was away": {skew(0, -30), false, "the clock of the container engine is off by 30 s"},
	} {
		t.Run(name, func(t *testing.T) {
			changed, err := test.skew.Correct(t.Context())
			require.Equal(t, test.changed, changed)
			if test.problem == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, test.problem)
			}
		})
	}
	program("echo 'Permission denied'; exit 1")
	_, err := skew(3700, 0).Correct(t.Context())
	require.ErrorContains(t, err, "Permission denied")
	require.ErrorContains(t, err, "Run: sudo hwclock --hctosys")
}

func TestBehind(t *testing.T) {
	require.InDelta(t, 2.5, *behind(1002.5, time.Unix(1000, 0)), 0.001)
}
