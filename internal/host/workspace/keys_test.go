package workspace

import (
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/schema"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images/build"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/stack/app"
)

// Each key that the Compose specification has for a service changes what is applied, or brings a note. That holds for
// an app and for both replaced databases. A new key of the specification needs a sample or an exemption.
func TestRead_EachKeyHasAnEffectOrANote(t *testing.T) {
	root, keys := newFolder(t), serviceKeys(t)
	writeFiles(t, root, sampleFiles)
	for key := range samples {
		require.Contains(t, keys, key)
	}
	for kind, image := range map[string]string{"app": "acme/web:1", "postgres": "postgres:17", "redis": "redis:7"} {
		exempt := exemptKeys(t, kind, keys)
		for _, key := range keys {
			if covered(key, func(above string) bool { return exempt[above] || above != key && samples[above].whole }) {
				continue
			}
			sample, found := samples[key]
			hasInner := slices.ContainsFunc(keys, func(other string) bool { return strings.HasPrefix(other, key+".") })
			if !found && hasInner {
				continue
			}
			t.Run(kind+"/"+key, func(t *testing.T) {
				require.True(t, found, "the key has neither a sample nor an exemption")
				before := readSample(t, root, image, sample.without)
				require.Equal(t, kind == "postgres", before.Stack.Postgres != nil)
				require.Equal(t, kind == "redis", before.Stack.Redis != nil)
				after := readSample(t, root, image, sample.with)
				isNew := func(text string) bool { return !slices.Contains(noteTexts(before), text) }
				require.Equal(t, applied(t, before), applied(t, before), "the comparison needs a stable result")
				require.True(t, slices.ContainsFunc(noteTexts(after), isNew) || applied(t, before) != applied(t, after),
					"%s changes nothing, and there is no note", sample.with)
			})
		}
	}
}

// exemptKeys returns the keys that need neither an effect nor a note in a kind of service.
func exemptKeys(t *testing.T, kind string, keys []string) map[string]bool {
	exempt := map[string]bool{}
	for _, e := range exemptions {
		require.Subset(t, keys, strings.Fields(e.keys))
		for key := range strings.FieldsSeq(e.keys) {
			exempt[key] = exempt[key] || e.kinds == "" || strings.Contains(e.kinds, kind)
		}
	}
	return exempt
}

// covered reports whether a key or one above it meets a condition.
func covered(key string, meets func(string) bool) bool {
	i := strings.LastIndex(key, ".")
	return meets(key) || i > 0 && covered(key[:i], meets)
}

// schemaNode is a part of a JSON schema.
type schemaNode struct {
	Ref                           string                `json:"$ref"`
	Definitions                   map[string]schemaNode `json:"$defs"`
	Properties, PatternProperties map[string]schemaNode
	OneOf, AllOf, AnyOf           []schemaNode
	Items                         *schemaNode
}

// serviceKeys returns the keys of a service in the Compose specification. Inner keys are written with dots.
func serviceKeys(t *testing.T) []string {
	var root schemaNode
	require.NoError(t, json.Unmarshal([]byte(schema.Schema), &root))
	keys := map[string]bool{}
	var visit func(prefix string, n schemaNode)
	visit = func(prefix string, n schemaNode) {
		same := slices.Concat(n.OneOf, n.AllOf, n.AnyOf, slices.Collect(maps.Values(n.PatternProperties)))
		if n.Ref != "" {
			same = append(same, root.Definitions[path.Base(n.Ref)])
		}
		if n.Items != nil {
			same = append(same, *n.Items)
		}
		for _, other := range same {
			visit(prefix, other)
		}
		for name, inner := range n.Properties {
			keys[prefix+name] = true
			visit(prefix+name+".", inner)
		}
	}
	visit("", root.Definitions["service"])
	require.Contains(t, keys, "deploy.resources.limits.pids")
	return slices.Sorted(maps.Keys(keys))
}

// readSample reads a project whose service "it" has these keys, which are in YAML's flow style.
func readSample(t *testing.T, root, image, keys string) *project.Config {
	t.Helper()
	if !strings.HasPrefix(keys, "image:") {
		keys = "image: 'IMAGE', " + keys
	}
	port := map[string]string{"acme/web:1": "80", "postgres:17": "5432", "redis:7": "6379"}[image]
	fill := strings.NewReplacer("IMAGE", image, "PORT", port)
	dockerfile := fill.Replace("FROM IMAGE AS first\nFROM IMAGE\n")
	writeFiles(t, root, map[string]string{
		"compose.yaml": fill.Replace("services:\n  it: {"+keys+"}\n") + sampleRest,
		"Dockerfile":   dockerfile, "Other": dockerfile, "sub/Dockerfile": dockerfile,
	})
	return readProject(t, root, nil)
}

// applied returns all that a start makes of a project: the objects of the cluster, with the pods and Services of apps
// in place of their specs, what is built, and the scripts that run.
func applied(t *testing.T, c *project.Config) string {
	t.Helper()
	env, err := render.Environment(c, c.ClusterData())
	require.NoError(t, err)
	var all []any
	for i, a := range c.Stack.Apps {
		spec := &env.Spec.Apps[i]
		image := build.Image{Ref: a.Name, User: -1}
		if user, err := strconv.ParseInt(a.Container.User, 10, 64); err == nil {
			image.User = user
		}
		render.CompleteContainer(spec, a, image)
		all = append(all, app.Objects(env, *spec, app.StartConfig{}), app.Network(env, *spec, false),
			spec.Aliases, spec.DependsOn, spec.Container.Started)
	}
	all = append(all, render.NewVolumes(env), c.HostPorts())
	for _, a := range c.Stack.Built() {
		all = append(all, a.Image, a.Path, a.Dockerfile, a.DockerfileText, a.Target, a.BuildArgs, a.Uses, a.BuildSecrets)
	}
	if db := c.Stack.Postgres; db != nil {
		all = append(all, db.InitScripts, db.InlineScripts)
	}
	env.Spec.Apps = nil
	objects, err := render.Objects(env, c.Stack, nil, nil)
	require.NoError(t, err)
	text, err := json.Marshal(append(all, objects))
	require.NoError(t, err)
	return string(text)
}
