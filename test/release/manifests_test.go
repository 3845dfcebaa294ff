package release

import (
	"archive/tar"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/test/need"
	"github.com/paws360/pawskind/test/slice"
)

const version = "v1.2.3"

var platforms = []string{"linux_amd64", "linux_arm64", "darwin_amd64", "darwin_arm64"}

// download is what a package manager downloads for a platform.
type download struct {
	URL    string `json:"url"`
	SHA256 string `json:"sha256"`
}

// release writes archives as hack/release/build.sh does, with a script as the program, and their manifests. It returns
// the folder and the downloads by platform.
func release(t *testing.T) (string, map[string]download) {
	t.Helper()
	folder, downloads := t.TempDir(), map[string]download{}
	for _, platform := range platforms {
		name := "pawskind_" + version + "_" + platform + ".tar.gz"
		file := filepath.Join(folder, name)
		pack(t, file, map[string]string{
			"pawskind": "#!/bin/sh\necho \"${0##*/} on " + platform + "\"\n",
			"LICENSE":  "Apache License\n",
		})
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		downloads[platform] = download{
			URL:    "https://github.com/paws360/pawskind/releases/download/" + version + "/" + name,
			SHA256: fmt.Sprintf("%x", sha256.Sum256(content)),
		}
	}
	t.Setenv("VERSION", version)
	run(t, "../..", "hack/release/manifests.sh", folder)
	return folder, downloads
}

func pack(t *testing.T, file string, contents map[string]string) {
	t.Helper()
	out, err := os.Create(file)
	require.NoError(t, err)
	compressed := gzip.NewWriter(out)
	archive := tar.NewWriter(compressed)
	for name, content := range contents {
		require.NoError(t, archive.WriteHeader(&tar.Header{Name: name, Mode: 0o755, Size: int64(len(content))}))
		_, err := archive.Write([]byte(content))
		require.NoError(t, err)
	}
	require.NoError(t, archive.Close())
	require.NoError(t, compressed.Close())
	require.NoError(t, out.Close())
}

func TestFormula_DownloadsTheArchiveOfEachPlatform(t *testing.T) {
	ruby, err := exec.LookPath("ruby")
	if err != nil {
		need.Missing(t, "needs ruby")
	}
	folder, downloads := release(t)
	formula := filepath.Join(folder, "pawskind.rb")
	require.Contains(t, run(t, folder, ruby, "-c", formula), "Syntax OK")
	for platform, want := range downloads {
		system, processor, _ := strings.Cut(platform, "_")
		var got struct {
			download
			Version, License string
			Installed        []string
			Test             string
		}
		require.NoError(t, json.Unmarshal([]byte(run(t, ".", ruby, "formula.rb", formula, system, processor)), &got))
		require.Equal(t, want, got.download, platform)
		require.Equal(t, "1.2.3", got.Version)
		require.Equal(t, "Apache-2.0", got.License)
		require.Equal(t, []string{"pawskind", "completion"}, got.Installed)
		require.Equal(t, "bin/pawskind version", got.Test)
	}
}

// The formula is also read without Ruby, which few machines have.
func TestFormula_NamesAllArchives(t *testing.T) {
	folder, downloads := release(t)
	formula, err := os.ReadFile(filepath.Join(folder, "pawskind.rb"))
	require.NoError(t, err)
	require.Contains(t, string(formula), `version "1.2.3"`)
	for platform, want := range downloads {
		require.Contains(t, string(formula), fmt.Sprintf("url %q\n      sha256 %q\n", want.URL, want.SHA256), platform)
	}
}

func TestKrewManifest_NamesAllArchives(t *testing.T) {
	folder, downloads := release(t)
	for _, name := range []string{"pawskind", "pawsenv"} {
		content, err := os.ReadFile(filepath.Join(folder, name+".yaml"))
		require.NoError(t, err)
		var manifest struct {
			Metadata struct{ Name string }
			Spec     struct {
				Version   string
				Platforms []struct {
					Selector         struct{ MatchLabels struct{ OS, Arch string } }
					URI, SHA256, Bin string
				}
			}
		}
		require.NoError(t, yaml.Unmarshal(content, &manifest))
		require.Equal(t, name, manifest.Metadata.Name, "krew wants the file's name")
		require.Equal(t, version, manifest.Spec.Version)
		found := map[string]download{}
		for _, p := range manifest.Spec.Platforms {
			found[p.Selector.MatchLabels.OS+"_"+p.Selector.MatchLabels.Arch] = download{p.URI, p.SHA256}
			require.Equal(t, "pawskind", p.Bin)
		}
		require.Equal(t, downloads, found)
	}
}

// krew itself checks the manifest, the archive's checksum and its contents.
func TestKrew_InstallsThePlugin(t *testing.T) {
	slice.Of(t, "release") // it compiles krew
	folder, downloads := release(t)
	krew := strings.TrimSpace(run(t, "../..", "go", "tool", "-modfile=hack/release/go.mod", "-n", "krew"))
	t.Setenv("KREW_NO_UPGRADE_CHECK", "1")
	for platform, from := range downloads {
		home := t.TempDir()
		system, processor, _ := strings.Cut(platform, "_")
		t.Setenv("KREW_ROOT", home)
		t.Setenv("KREW_OS", system)
		t.Setenv("KREW_ARCH", processor)
		run(t, folder, krew, "install", "--manifest=pawskind.yaml", "--archive="+filepath.Base(from.URL))
		if system == runtime.GOOS && processor == runtime.GOARCH {
			out := run(t, folder, filepath.Join(home, "bin/kubectl-pawskind"))
			require.Equal(t, "kubectl-pawskind on "+platform+"\n", out)
		}
	}
}
