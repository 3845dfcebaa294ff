package toolchain

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// jdk creates a folder with the files of a JDK.
func jdk(t *testing.T, home, version string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Join(home, "bin"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(home, "bin/javac"), []byte("#!/bin/sh\n"), 0o755))
	require.NoError(
		t, os.WriteFile(filepath.Join(home, "release"), []byte("IMPLEMENTOR=\"X\"\nJAVA_VERSION=\""+version+"\"\n"), 0o644),
	)
}

func TestFind(t *testing.T) {
	home := t.TempDir()
	named := filepath.Join(home, "named")
	sdkman := filepath.Join(home, ".sdkman/candidates/java/21.0.3-tem")
	maven := filepath.Join(home, "maven")
	runtime := filepath.Join(home, ".jdks/jre")
	jdk(t, named, "11.0.2")
	jdk(t, sdkman, "21.0.3")
	jdk(t, maven, "25.0.1")
	jdk(t, runtime, "23")
	require.NoError(t, os.Remove(filepath.Join(runtime, "bin/javac")))
	require.NoError(t, os.MkdirAll(filepath.Join(home, ".m2"), 0o755))
	require.NoError(
		t,
		os.WriteFile(
			filepath.Join(home, ".m2/toolchains.xml"),
			[]byte(
				"<toolchains><toolchain><configuration>\n<jdkHome>"+maven+"</jdkHome></configuration></toolchain></toolchains>",
			),
			0o644,
		),
	)
	found := Find("java", []string{"HOME=" + home, "JAVA_HOME_11_X64=" + named, "JAVA_HOME=" + named})
	for _, want := range []Installed{{"11.0.2", named}, {"21.0.3", sdkman}, {"25.0.1", maven}} {
		require.Contains(t, found, want)
	}
	for _, i := range found {
		require.NotEqual(t, runtime, i.Home, "a folder without javac is not a JDK")
	}

	node := filepath.Join(home, ".nvm/versions/node/v20.11.1")
	require.NoError(t, os.MkdirAll(filepath.Join(node, "bin"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(node, "bin/node"), nil, 0o755))
	require.Contains(t, Find("node", []string{"HOME=" + home}), Installed{"20.11.1", node})
	require.Empty(t, Find("cobol", nil))
}

func TestChoose(t *testing.T) {
	all := []Installed{{"17.0.15", "/17"}, {"21.0.1", "/21.0.1"}, {"21.0.3", "/21.0.3"}, {"25.0.3", "/25"}, {"24", "/24"}}
	for _, c := range []struct{ requested, have, want string }{
		{"21", "17.0.15", "/21.0.3"},
		{"22", "17.0.15", "/24"}, // an older one is not sufficient
		{"22", "23.1", ""},       // the version on the PATH is the closest newer one
		{"22", "", "/24"},
		{"26", "17.0.15", ""},
		{">=24", "17.0.15", "/25"},
	} {
		chosen, found := Choose(all, c.requested, c.have)
		require.Equal(t, c.want, chosen.Home, "asked for %s, the PATH has %s", c.requested, c.have)
		require.Equal(t, c.want != "", found)
	}
}

func TestSatisfies(t *testing.T) {
	for requested, want := range map[string][2]string{ // a version that satisfies it, and one that does not
		"1.26": {"1.26.3", "1.25.0"}, "21": {"21.0.2+13", "17.0.15"}, "3.x": {"3.12.4", "4.0"},
		"1.8": {"1.8.0_292", "11.0.2"}, "^20.1": {"20.11.1", "21.0.0"}, ">=18 <21": {"20.11.1", "21.0.0"},
		"18 || 20": {"18.1.0", "19.0.0"}, "v20": {"20.1.0", "2.0.0"}, "lts/20": {"20.1.0", "18.0.0"},
		">17": {"21.0.1", "17.0.15"},
	} {
		require.True(t, Satisfies(want[0], requested), "%s %s", requested, want[0])
		require.False(t, Satisfies(want[1], requested), "%s %s", requested, want[1])
	}
	for _, word := range []string{"stable", "lts/*", "any"} {
		require.True(t, Satisfies("1.2.3", word))
	}
	require.True(t, Newer("1.26.3", "1.26.0"))
	require.False(t, Newer("1.27.0", "1.26.0"))
}
