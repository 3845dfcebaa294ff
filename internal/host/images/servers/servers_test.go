package servers

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/member/serverimage"
)

// maker answers with the project's image, if that has a version, and has all packages but the missing ones.
type maker struct {
	own     render.Server
	missing string
	notes   []string
}

func (m *maker) Own(context.Context, render.ServerPlan) (render.Server, error) {
	if m.own.Facts.Version == "" {
		return render.Server{}, errors.New("no registry answers")
	}
	return m.own, nil
}

func (m *maker) Again(_ context.Context, _ render.ServerPlan, saved render.Server) (render.Server, error) {
	return saved, nil
}

func (m *maker) Packages(_ context.Context, _ render.ServerPlan, p images.Packages) (render.Server, error) {
	if p.Name() == m.missing {
		return render.Server{}, errors.New("conda-forge does not answer")
	}
	return render.Server{Packages: p.Name(), Facts: serverimage.Facts{Product: p.Product, Version: p.Version}}, nil
}

func (m *maker) Note(format string, args ...any) {
	m.notes = append(m.notes, fmt.Sprintf(format, args...))
}

func own(version, libc string) render.Server {
	return render.Server{
		Source: "postgres", Ref: version + libc,
		Facts: serverimage.Facts{
			Product: serverimage.PostgreSQL, Version: version, Libc: libc, Libraries: []string{"pg_cron"},
		},
	}
}

func TestEnsure_NeverChangesTheVersionOrTheSortOrderOfData(t *testing.T) {
	saved := own("16.4", "glibc 2.36")
	for name, test := range map[string]struct {
		maker  maker
		change func(*render.ServerPlan)
		// want is the server or the error, and note a part of what the user reads.
		want, note string
	}{
		"new data": {maker: maker{own: saved}, want: "PostgreSQL 16.4 of postgres"},
		"no registry": {
			want: "PostgreSQL 16 of pawskind's packages", note: "postgres cannot be used: no registry answers",
		},
		"no registry and no packages": {
			maker: maker{missing: "patroni-16"}, change: func(p *render.ServerPlan) { p.Flexible = true },
			want: "PostgreSQL 17 of pawskind's packages", note: "PostgreSQL 16 cannot be provided",
		},
		"no packages for a version that was asked for": {maker: maker{missing: "patroni-16"}, want: "conda-forge does not"},
		"nothing stands in for an extension": {
			change: func(p *render.ServerPlan) { p.Asked.Needs = "TimescaleDB" },
			want:   "db needs TimescaleDB, and postgres cannot be used: no registry answers",
		},
		"a version that is not supported": {
			maker: maker{own: own("19.0", "musl")}, change: func(p *render.ServerPlan) { p.Version = "" },
			want: "pawskind's packages", note: "it has PostgreSQL 19.0, which cannot be highly available",
		},
		"a newer minor version": {
			maker: maker{own: own("16.9", "glibc 2.36")}, change: func(p *render.ServerPlan) { p.Saved = &saved }, want: "16.9",
		},
		"another C library": {
			maker: maker{own: own("16.9", "glibc 2.41")}, change: func(p *render.ServerPlan) { p.Saved = &saved },
			want: "16.4", note: "(glibc 2.41) now. To change it: pawskind upgrade postgres --image",
		},
		"the tag has moved to another version": {
			maker: maker{own: own("18.0", "glibc 2.36")}, change: func(p *render.ServerPlan) { p.Saved = &saved },
			want: "16.4", note: "pawskind upgrade postgres 18",
		},
		"the image is gone": {
			change: func(p *render.ServerPlan) { p.Saved = &saved }, want: "16.4", note: "WARNING: db stays PostgreSQL 16.4",
		},
		"a library that the image lacks": {
			maker:  maker{own: saved},
			change: func(p *render.ServerPlan) { p.Settings = map[string]string{render.Preload: "pg_cron.so, citus"} },
			want:   "db loads the library citus, which PostgreSQL 16.4 of postgres lacks",
		},
	} {
		t.Run(name, func(t *testing.T) {
			plan := render.ServerPlan{
				Service: "db", Asked: project.Server{Source: "postgres"}, Own: &project.App{}, Version: "16",
				Packages: images.PostgresPackages("16", false),
			}
			if test.change != nil {
				test.change(&plan)
			}
			server, err := Ensure(t.Context(), &test.maker, plan)
			got := server.String()
			if err != nil {
				got = err.Error()
			}
			require.Contains(t, got, test.want)
			require.Contains(t, strings.Join(test.maker.notes, "\n"), test.note)
			require.Equal(t, test.note == "", len(test.maker.notes) == 0, test.maker.notes)
		})
	}
}
