package images

import (
	"archive/tar"
	"bytes"
	"errors"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func write(t *testing.T, path, content string, mode os.FileMode) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(t, os.WriteFile(path, []byte(content), mode))
	require.NoError(t, os.Chmod(path, mode))
}

// checkout creates a folder outside of git with one image to build.
func checkout(t *testing.T) (root string, image Image) {
	t.Helper()
	root = t.TempDir()
	t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(root))
	write(t, filepath.Join(root, "images/demo/Dockerfile"), "FROM scratch\nCOPY .ca-bundle.crt conf /\n", 0o644)
	write(t, filepath.Join(root, "images/demo/start.sh"), "#!/bin/sh\n", 0o755)
	write(t, filepath.Join(root, "images/demo/conf/demo.conf"), "a=1\n", 0o644)
	return root, Image{Name: "demo", Context: "images/demo", Args: map[string]string{"SUITE": "trixie", "MAJOR": "17"}}
}

func ref(t *testing.T, root string, image Image) string {
	t.Helper()
	r, err := Ref(root, image)
	require.NoError(t, err)
	require.Regexp(t, `^pawskind\.invalid/demo:[0-9a-f]{12}$`, r)
	return r
}

func TestRef_ChangesWithSources(t *testing.T) {
	for name, change := range map[string]func(t *testing.T, folder string, image *Image){
		"a file's content": func(t *testing.T, folder string, _ *Image) {
			write(t, filepath.Join(folder, "conf/demo.conf"), "a=2\n", 0o644)
		},
		"a file's name": func(t *testing.T, folder string, _ *Image) {
			require.NoError(t, os.Rename(filepath.Join(folder, "conf/demo.conf"), filepath.Join(folder, "conf/other.conf")))
		},
		"a file more": func(t *testing.T, folder string, _ *Image) {
			write(t, filepath.Join(folder, "empty"), "", 0o644)
		},
		"the bit to execute": func(t *testing.T, folder string, _ *Image) {
			require.NoError(t, os.Chmod(filepath.Join(folder, "start.sh"), 0o644))
		},
		"the Dockerfile": func(t *testing.T, folder string, _ *Image) {
			write(t, filepath.Join(folder, "Dockerfile"), "FROM scratch\n", 0o644)
		},
		"an argument":      func(_ *testing.T, _ string, image *Image) { image.Args["MAJOR"] = "15" },
		"an argument less": func(_ *testing.T, _ string, image *Image) { delete(image.Args, "MAJOR") },
	} {
		t.Run(name, func(t *testing.T) {
			root, image := checkout(t)
			before := ref(t, root, image)
			change(t, filepath.Join(root, image.Context), &image)
			require.NotEqual(t, before, ref(t, root, image))
		})
	}
}

func TestRef_IgnoresEverythingElse(t *testing.T) {
	for name, change := range map[string]func(t *testing.T, folder string){
		"the time of a file": func(t *testing.T, folder string) {
			old := time.Date(2001, 2, 3, 4, 5, 6, 0, time.UTC)
			require.NoError(t, os.Chtimes(filepath.Join(folder, "start.sh"), old, old))
		},
		"who else may read it": func(t *testing.T, folder string) {
			require.NoError(t, os.Chmod(filepath.Join(folder, "conf/demo.conf"), 0o600))
		},
		"the CA bundle of this machine": func(t *testing.T, folder string) {
			write(t, filepath.Join(folder, bundleFile), "a certificate", 0o644)
			bundle := filepath.Join(t.TempDir(), "ca.crt")
			write(t, bundle, "another certificate", 0o644)
			t.Setenv("SSL_CERT_FILE", bundle)
		},
		"what builds leave behind": func(t *testing.T, folder string) {
			write(t, filepath.Join(folder, "target/classes/A.class"), "x", 0o644)
			write(t, filepath.Join(folder, "node_modules/a/index.js"), "x", 0o644)
		},
	} {
		t.Run(name, func(t *testing.T) {
			root, image := checkout(t)
			before := ref(t, root, image)
			change(t, filepath.Join(root, image.Context))
			require.Equal(t, before, ref(t, root, image))
		})
	}
}

func TestRef_IsEqualInOtherCheckouts(t *testing.T) {
	here, image := checkout(t)
	elsewhere, _ := checkout(t)
	require.Equal(t, ref(t, here, image), ref(t, elsewhere, image))
}

func TestRef_IgnoresWhatGitIgnores(t *testing.T) {
	root, image := checkout(t)
	folder := filepath.Join(root, image.Context)
	write(t, filepath.Join(root, ".gitignore"), "*.log\n", 0o644)
	require.NoError(t, exec.Command("git", "-C", root, "init", "-q").Run())
	require.NoError(t, exec.Command("git", "-C", root, "add", ".").Run())
	before := ref(t, root, image)

	write(t, filepath.Join(folder, "build.log"), "noise", 0o644)
	require.Equal(t, before, ref(t, root, image), "what git ignores")
	write(t, filepath.Join(folder, "new.conf"), "b=1\n", 0o644)
	require.NotEqual(t, before, ref(t, root, image), "what git would track")
	require.NoError(t, os.Remove(filepath.Join(folder, "new.conf")))
	require.NoError(t, os.Remove(filepath.Join(folder, "conf/demo.conf")))
	require.NotEqual(t, before, ref(t, root, image), "a file that is deleted")
}

func TestRef_OnlyLimitsContext(t *testing.T) {
	root, image := checkout(t)
	image.Context, image.Dockerfile, image.Only = ".", "images/demo/Dockerfile", []string{"bin/manager"}
	_, err := Ref(root, image)
	require.ErrorContains(t, err, "image demo needs bin/manager")

	write(t, filepath.Join(root, "bin/manager"), "program", 0o755)
	before := ref(t, root, image)
	write(t, filepath.Join(root, "README.md"), "hello", 0o644)
	require.Equal(t, before, ref(t, root, image))
	require.Equal(
		t,
		[]string{bundleFile, "Dockerfile", "bin/manager"},
		slices.Sorted(maps.Keys(stream(t, root, image, nil))),
	)
}

type entry struct {
	content string
	mode    int64
}

// stream returns the entries of the build context.
func stream(t *testing.T, root string, image Image, bundle []byte) map[string]entry {
	t.Helper()
	var buffer bytes.Buffer
	require.NoError(t, writeContext(&buffer, root, image, bundle))
	entries := map[string]entry{}
	archive := tar.NewReader(&buffer)
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return entries
		}
		require.NoError(t, err)
		content, err := io.ReadAll(archive)
		require.NoError(t, err)
		if header.Linkname != "" {
			content = []byte("-> " + header.Linkname)
		}
		require.NotContains(t, entries, header.Name, "twice in the context")
		require.True(t, header.ModTime.Equal(buildTime), header.Name)
		require.Zero(t, header.Uid, header.Name)
		entries[header.Name] = entry{string(content), header.Mode}
	}
}

func TestWriteContext_IncludesHostBundle(t *testing.T) {
	root, image := checkout(t)
	write(t, filepath.Join(root, image.Context, bundleFile), "a bundle left behind", 0o644)
	require.Equal(t, map[string]entry{
		"Dockerfile":     {"FROM scratch\nCOPY .ca-bundle.crt conf /\n", 0o644},
		bundleFile:       {"a certificate", 0o644},
		"start.sh":       {"#!/bin/sh\n", 0o755},
		"conf/demo.conf": {"a=1\n", 0o644},
	}, stream(t, root, image, []byte("a certificate")))
	require.Equal(
		t,
		entry{"", 0o644},
		stream(t, root, image, nil)[bundleFile],
		"there also when empty: the Dockerfile copies it",
	)
	image.Recipe = []byte("FROM scratch\nCOPY . /\n")
	require.NotContains(t, stream(t, root, image, []byte("a certificate")), bundleFile)
}

// An app's sources are outside of the checkout. Its recipe and some files are not on disk.
func TestWriteContext_AddsFilesAndLinks(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(folder))
	write(t, filepath.Join(folder, "a.txt"), "old", 0o644)
	require.NoError(t, os.Symlink("a.txt", filepath.Join(folder, "link")))
	image := Image{
		Name:    "shop/demo",
		Context: folder,
		Recipe:  []byte("FROM scratch\n"),
		Files:   map[string][]byte{"a.txt": []byte("new"), "more/b.txt": []byte("b")},
	}
	require.Equal(t, map[string]entry{
		"Dockerfile": {"FROM scratch\n", 0o644},
		"a.txt":      {"new", 0o644},
		"link":       {"-> a.txt", 0o777},
		"more/b.txt": {"b", 0o644},
	}, stream(t, "/nowhere", image, nil))

	before, err := Ref("/nowhere", image)
	require.NoError(t, err)
	for name, change := range map[string]func(){
		"a file":     func() { image.Files["more/b.txt"] = []byte("c") },
		"the target": func() { image.Target = "runtime" },
		"a link": func() {
			require.NoError(t, os.Remove(filepath.Join(folder, "link")))
			require.NoError(t, os.Symlink("more", filepath.Join(folder, "link")))
		},
	} {
		change()
		after, err := Ref("/nowhere", image)
		require.NoError(t, err)
		require.NotEqual(t, before, after, name)
		before = after
	}
}

func TestStepCounter_KnowsBuilders(t *testing.T) {
	for line, want := range map[string][2]int{
		"Step 2/5 : RUN make":           {2, 5},
		"[1/2] STEP 3/4: COPY . .":      {3, 4},
		"#7 [build  3/12] RUN npm ci":   {3, 12},
		"#5 [2/3] COPY a /":             {2, 3},
		"#5 [internal] load metadata":   {},
		"#7 12.3 downloaded 3/12 files": {},
	} {
		var got [2]int
		counter := &stepCounter{out: io.Discard, found: func(step, all int) { got = [2]int{step, all} }}
		_, err := counter.Write([]byte(line + "\n"))
		require.NoError(t, err)
		require.Equal(t, want, got, line)
	}
}

func TestCABundle_ReadsVariables(t *testing.T) {
	for _, variable := range []string{"SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS", "CURL_CA_BUNDLE"} {
		t.Setenv(variable, "")
	}
	bundle, err := CABundle()
	require.NoError(t, err)
	require.Empty(t, bundle)

	path := filepath.Join(t.TempDir(), "ca.crt")
	write(t, path, "a certificate", 0o644)
	t.Setenv("CURL_CA_BUNDLE", path)
	bundle, err = CABundle()
	require.NoError(t, err)
	require.Equal(t, "a certificate", string(bundle))

	t.Setenv("SSL_CERT_FILE", filepath.Join(t.TempDir(), "missing"))
	_, err = CABundle()
	require.ErrorContains(t, err, "read the CA bundle of SSL_CERT_FILE")
}

func TestCatalogue(t *testing.T) {
	require.Contains(t, PostgresVersions(), DefaultPostgres)
	for _, version := range PostgresVersions() {
		for _, name := range append(Default(version), Postgres(version, true)) {
			_, err := Find(name)
			require.NoError(t, err)
		}
	}
	for _, image := range Catalogue() {
		require.FileExists(t, image.dockerfile(filepath.Join("..", "..", "..")), image.Name)
	}
	_, err := Find("mysql")
	require.ErrorContains(t, err, `there is no image "mysql"`)
}

func TestBuildError_ShowsFailedStep(t *testing.T) {
	failed := &BuildError{Image: "a", Err: errors.New("exit status 1"), Log: "DEPRECATED\nStep 1/2 : FROM b\n ---> 1\n" +
		"Step 2/2 : RUN mvn package\n ---> Running in 2\n\x1b[91m[ERROR] A.java:[1,2] ';' expected\n\x1b[0mhelp\n" +
		"The command '/bin/sh -c mvn package' returned a non-zero code: 1\n"}
	require.Equal(t, "[ERROR] A.java:[1,2] ';' expected\nhelp", failed.Tail(5))
	require.Equal(t, "help", failed.Tail(1))
	require.Equal(t, "[ERROR] A.java:[1,2] ';' expected", failed.Reason())
	failed.Log = "Step 3/4 : RUN go build\n# shop/cmd/api\ncmd/api/main.go:5:2: undefined: x\n"
	require.Equal(t, "cmd/api/main.go:5:2: undefined: x", failed.Reason())
	failed.Log = "3:7 Warning: Use @ts-expect-error\nType error: missing semicolon\n"
	require.Equal(t, "Type error: missing semicolon", failed.Reason())
	require.Equal(t, "exit status 1", (&BuildError{Err: failed.Err}).Reason())
}
