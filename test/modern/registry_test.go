package modern

import (
	"archive/tar"
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/random"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/images/bake"
	"github.com/paws360/pawskind/internal/host/noregistry"
	"github.com/paws360/pawskind/test/built"
)

// registry is the address of the machine's registry, which is also its mirror of Docker Hub. Nodes cannot reach it.
const registry = "localhost:5000"

// Images of the registry, by the names that users write.
const (
	nodeImage = "kindest/node:modern"
	// pulledImage has an index of several platforms, and foreignImage runs only on another CPU.
	pulledImage  = "example/hello:1"
	foreignImage = "example/foreign:1"
	// extendedImage is a PostgreSQL with extensions that pawskind does not know, and moduleImage a Valkey with a module.
	extendedImage = "example/postgres:17"
	moduleImage   = "valkey/valkey:8"
	// limitedImage is refused because of a rate limit.
	limitedImage = "example/limited:1"
)

// nameAnnotation has the repository and the tag of an entry in the registry's folder.
const nameAnnotation = "org.opencontainers.image.ref.name"

// otherCPU is the architecture that this machine cannot run.
var otherCPU = map[string]string{"amd64": "arm64", "arm64": "amd64"}[runtime.GOARCH]

// fillRegistry writes the registry's images to a folder, and returns the file that lists pawskind's published images.
// The manager's is not among them, so the user's engine builds it.
func fillRegistry(t *testing.T, b *images.Builder, folder string) (published string) {
	t.Helper()
	store, err := layout.Write(folder, empty.Index)
	require.NoError(t, err)
	named := func(name string) layout.Option {
		return layout.WithAnnotations(map[string]string{nameAnnotation: name})
	}
	read := func(ref string) v1.Image {
		b.Progress.Show(-1, "publishing %s", ref)
		file := filepath.Join(t.TempDir(), "image.tar")
		require.NoError(t, bake.Save(t.Context(), b.Engine, file, ref))
		return must(tarball.ImageFromPath(file, nil))
	}
	base := noregistry.Base(b.Engine, b.Progress)
	require.NoError(t, base.Provide(t.Context()))
	debian := read(base.Ref())
	hello := must(mutate.Config(withFile(t, debian, "server.pl", server), v1.Config{
		Cmd: []string{"perl", "/server.pl"}, Env: []string{"GREETING=pulled", "PATH=/usr/bin"},
	}))
	require.NoError(t, store.AppendIndex(likeOfficial(debian), named("library/debian:trixie-slim")))
	require.NoError(t, store.AppendIndex(likeOfficial(hello), named(pulledImage)))
	require.NoError(t, store.AppendImage(stub(otherCPU), named(foreignImage)))
	require.NoError(t, store.AppendImage(read(nodeLikeKinds(t, b)), named(nodeImage)))

	for name, official := range map[string]string{
		"library/postgres:17": built.OfficialPostgres, extendedImage: built.ExtendedPostgres,
		moduleImage: built.ValkeyWithModule,
	} {
		require.NoError(t, store.AppendIndex(likeOfficial(read(built.Official(t, official))), named(name)))
	}

	names := []string{images.Patroni, images.Etcd, images.Postgres(images.DefaultPostgres, false), images.Redis,
		images.Logs}
	refs, err := b.Ensure(t.Context(), names, false)
	require.NoError(t, err)
	var list struct{ Images []images.Status }
	for _, name := range names {
		image := read(refs[name])
		if name == images.Redis { // on Debian's official image, its Dockerfile deletes files of the base
			image = withFile(t, image, "usr/share/.wh.common-licenses", "")
		}
		require.NoError(t, store.AppendImage(image, named("pawskind/"+name+":modern")))
		list.Images = append(list.Images, images.Status{
			Ref: refs[name], Published: fmt.Sprintf("%s/pawskind/%s@%s", registry, name, must(image.Digest())),
		})
	}
	published = filepath.Join(t.TempDir(), "published.json")
	write(t, published, string(must(json.Marshal(list))))
	return published
}

// must ends the test binary after an error in making an image, which no input of the test can cause.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func withFile(t *testing.T, image v1.Image, name, content string) v1.Image {
	t.Helper()
	var layer bytes.Buffer
	archive := tar.NewWriter(&layer)
	require.NoError(t, archive.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: int64(len(content))}))
	must(archive.Write([]byte(content)))
	require.NoError(t, archive.Close())
	file := filepath.Join(t.TempDir(), "layer.tar")
	write(t, file, layer.String())
	return must(mutate.AppendLayers(image, must(tarball.LayerFromFile(file))))
}

// stub returns a small image for a CPU.
func stub(architecture string) v1.Image {
	image := must(random.Image(1024, 1))
	config := must(image.ConfigFile())
	config.OS, config.Architecture, config.Config.Cmd = "linux", architecture, []string{"/server"}
	return must(mutate.ConfigFile(image, config))
}

// likeOfficial returns an index as official images have it: with other platforms, of which one is compatible, and an
// attestation.
func likeOfficial(image v1.Image) v1.ImageIndex {
	entry := func(image v1.Image, system, architecture string) mutate.IndexAddendum {
		platform := &v1.Platform{OS: system, Architecture: architecture}
		return mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: platform}}
	}
	statement := static.NewLayer([]byte("{}"), "application/vnd.in-toto+json")
	attestation := entry(must(mutate.AppendLayers(mutate.MediaType(empty.Image, types.OCIManifestSchema1), statement)),
		"unknown", "unknown")
	attestation.Annotations = map[string]string{
		"vnd.docker.reference.type": "attestation-manifest", "vnd.docker.reference.digest": must(image.Digest()).String(),
	}
	return mutate.AppendManifests(empty.Index, entry(stub("386"), "linux", "386"), entry(stub("arm"), "linux", "arm"),
		entry(image, "linux", runtime.GOARCH), entry(stub(otherCPU), "linux", otherCPU), attestation)
}

var registryPath = regexp.MustCompile(`^/v2/(.+)/(manifests|blobs)/([^/]+)$`)

// serveRegistry serves the images of a folder for pulls.
func serveRegistry(t *testing.T, folder string) {
	t.Helper()
	tags := map[string]string{}
	for _, entry := range must(must(layout.ImageIndexFromPath(folder)).IndexManifest()).Manifests {
		tags[entry.Annotations[nameAnnotation]] = entry.Digest.String()
	}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Docker-Distribution-API-Version", "registry/2.0")
		match := registryPath.FindStringSubmatch(r.URL.Path)
		if match == nil {
			return
		}
		name, wanted := match[1]+":"+match[3], match[3]
		if name == limitedImage {
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(http.StatusTooManyRequests)
			fmt.Fprint(w, `{"errors": [{"code": "TOOMANYREQUESTS", "message": "You have reached your pull rate limit"}]}`)
			return
		}
		if tags[name] != "" {
			wanted = tags[name]
		}
		digest, err := v1.NewHash(wanted)
		if err != nil {
			http.NotFound(w, r)
			return
		}
		file := filepath.Join(folder, "blobs", digest.Algorithm, digest.Hex)
		w.Header().Set("Docker-Content-Digest", wanted)
		if match[2] == "manifests" {
			var manifest struct{ MediaType string }
			content, _ := os.ReadFile(file) // ServeFile reports a missing one
			_ = json.Unmarshal(content, &manifest)
			w.Header().Set("Content-Type", manifest.MediaType)
		}
		http.ServeFile(w, r, file)
	})}
	listener, err := net.Listen("tcp", registry)
	require.NoError(t, err)
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(func() { _ = server.Close() })
}
