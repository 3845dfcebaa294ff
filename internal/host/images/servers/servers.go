// Package servers provides the images of an environment's PostgreSQL and Redis: the project's own, made highly
// available, or else one of pawskind's packages. Existing data keeps its server.
package servers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/member/serverimage"
	"github.com/paws360/pawskind/internal/problem"
)

// Maker makes the images of servers.
type Maker interface {
	// Own pulls or builds the project's image, and makes it highly available.
	Own(ctx context.Context, plan render.ServerPlan) (render.Server, error)
	// Again makes the image of a server from the one that it was made from before.
	Again(ctx context.Context, plan render.ServerPlan, saved render.Server) (render.Server, error)
	// Packages pulls or builds one of pawskind's own images.
	Packages(ctx context.Context, plan render.ServerPlan, packages images.Packages) (render.Server, error)
	// Note shows a sentence to the user.
	Note(format string, args ...any)
}

// EnsureAll returns the servers of a project, and gives the environment the version of its PostgreSQL.
func EnsureAll(ctx context.Context, m Maker, c *project.Config, env *v1alpha1.PawsEnvironment) (render.Servers, error) {
	postgresPlan, redisPlan := render.PlanServers(c, env, c.ClusterData())
	postgres, err := Ensure(ctx, m, postgresPlan)
	if err != nil {
		return render.Servers{}, err
	}
	version := strconv.Itoa(postgres.Facts.Major())
	if free := postgresPlan.Version == "" || postgresPlan.Flexible; free &&
		version != cmp.Or(env.Spec.Postgres.Version, images.DefaultPostgres) {
		env.Spec.Postgres.Version = version
	}
	redis, err := Ensure(ctx, m, redisPlan)
	return render.Servers{Postgres: &postgres, Redis: &redis}, err
}

// Ensure returns the server of a plan. It says where that is not the one that the project names.
func Ensure(ctx context.Context, m Maker, plan render.ServerPlan) (render.Server, error) {
	server, err := choose(ctx, m, plan)
	if ctx.Err() != nil {
		return server, ctx.Err()
	}
	if err != nil {
		return server, err
	}
	if why := server.Facts.NotStarted; why != "" && (plan.Saved == nil || plan.Saved.Ref != server.Ref) {
		m.Note("WARNING: %s runs without the libraries and modules that the command of %s loads, if any: %s",
			plan.Service, server.Source, why)
	}
	return server, checkLibraries(plan, server)
}

func choose(ctx context.Context, m Maker, plan render.ServerPlan) (render.Server, error) {
	saved := plan.Saved
	var own render.Server
	var failed error
	if plan.Own != nil {
		own, failed = Own(ctx, m, plan)
	}
	switch {
	case ctx.Err() != nil:
		return own, ctx.Err()
	case plan.Own != nil && failed == nil && (saved == nil || own.Continues(*saved)):
		return own, nil
	case saved != nil && saved.Packages == "":
		if own.Ref != "" {
			m.Note("%s stays %s, because its data needs that. The project names %s now. To change it: %s",
				plan.Service, Describe(*saved), Describe(own), render.ChangeCommand(*saved, own.Facts.Major()))
		} else if failed != nil {
			m.Note("WARNING: %s stays %s. Its new image cannot be used: %s", plan.Service, saved, reason(failed))
		}
		return m.Again(ctx, plan, *saved)
	case saved == nil && plan.Asked.Needs != "":
		return own, needsImage(plan, failed)
	}
	server, err := packages(ctx, m, plan)
	if err == nil && failed != nil {
		m.Note("%s is %s%s, and its data will keep that. %s cannot be used: %s",
			plan.Service, server, extras(plan, server), plan.Asked.Source, reason(failed))
	}
	return server, err
}

// Own returns the server of the project's image. With an error about its version, the server is there, too.
func Own(ctx context.Context, m Maker, plan render.ServerPlan) (render.Server, error) {
	own, err := m.Own(ctx, plan)
	if err != nil {
		return own, err
	}
	return own, checkVersion(plan, own)
}

// packages returns the plan's packages, or the default ones if these cannot be built and any will do.
func packages(ctx context.Context, m Maker, plan render.ServerPlan) (render.Server, error) {
	server, err := m.Packages(ctx, plan, plan.Packages)
	usual := images.DefaultRedis
	if plan.IsPostgres() {
		usual = images.PostgresPackages(images.DefaultPostgres, plan.Packages.PostGIS)
	}
	if err != nil && ctx.Err() == nil && plan.Flexible && usual != plan.Packages {
		m.Note("%s %s cannot be provided, so %s %s runs: %s", plan.Packages.Product, plan.Packages.Version,
			usual.Product, usual.Version, reason(err))
		server, err = m.Packages(ctx, plan, usual)
	}
	if err != nil {
		return server, problem.New(problem.ImageUnavailable, "cannot pull or build an image").Because(err)
	}
	return server, nil
}

// checkVersion returns an error if the version in an image, which its tag need not show, cannot run.
func checkVersion(plan render.ServerPlan, s render.Server) error {
	major := strconv.Itoa(s.Facts.Major())
	switch {
	case plan.IsPostgres() && !slices.Contains(images.PostgresVersions(), major),
		!plan.IsPostgres() && s.Facts.Major() < serverimage.OldestRedis:
		return fmt.Errorf("it has %s, which cannot be highly available", s.Facts.Name())
	case plan.Version != "" && plan.Version != major:
		return fmt.Errorf("it has %s, not %s", s.Facts.Name(), plan.Version)
	}
	return nil
}

// checkLibraries returns an error for a library without which PostgreSQL would not start.
func checkLibraries(plan render.ServerPlan, s render.Server) error {
	_, missing := s.Loadable(plan.Settings)
	if len(missing) == 0 {
		return nil
	}
	next := "Name an image that has it in the Compose file, or take it out of shared_preload_libraries"
	if s.Source != plan.Asked.Source && plan.Asked.Image != nil && plan.Saved != nil {
		next = "Move the data to the project's image: pawskind upgrade postgres --image"
	}
	return problem.New(problem.ImageUnavailable, "%s loads the library %s, which %s lacks", plan.Service, missing[0], s).
		Do("%s", next)
}

// needsImage returns the error of a server that nothing can stand in for.
func needsImage(plan render.ServerPlan, failed error) error {
	p := problem.New(problem.ImageUnavailable, "%s needs %s, and %s cannot be used", plan.Service, plan.Asked.Needs,
		plan.Asked.Source)
	if failed == nil {
		return p.Because(errors.New("it has another version")).
			Do("Name version %s in the tag of the image", plan.Packages.Version)
	}
	return p.Because(errors.New(reason(failed))).
		Do("Correct that, or run it as one server: databases: {%s: image} in %s", plan.Service, project.File)
}

// Unusable returns the error for a project's image that was not pulled, built or made highly available.
func Unusable(plan render.ServerPlan, err error) error {
	return problem.New(problem.ImageUnavailable, "%s of %s cannot be used: %s", plan.Asked.Source, plan.Service,
		reason(err)).Do("Correct that, and run the command again. Nothing was changed")
}

// Describe returns a server with what decides its sort order.
func Describe(s render.Server) string {
	if s.Facts.Libc == "" {
		return s.String()
	}
	return fmt.Sprintf("%s (%s)", s, s.Facts.Libc)
}

func component(plan render.ServerPlan) string {
	if plan.IsPostgres() {
		return "postgres"
	}
	return "redis"
}

// extras says what packages have or lack of that for which the project has chosen its image.
func extras(plan render.ServerPlan, s render.Server) string {
	switch {
	case plan.Asked.Vector:
		return ", with pgvector " + s.Facts.Extensions["vector"]
	case plan.Packages.PostGIS:
		return ", with PostGIS " + s.Facts.Extensions["postgis"]
	case plan.Asked.Bundled:
		return ", without modules such as JSON and search"
	}
	return ""
}

// reason returns the cause of an error in one line.
func reason(err error) string {
	var known *problem.Problem
	switch {
	case errors.Is(err, engine.ErrNoAnswer):
		return "its registry does not answer"
	case !errors.As(err, &known):
		return images.Reason(err)
	case known.Cause != nil:
		return images.Reason(known.Cause)
	}
	_, cause, _ := strings.Cut(known.What, ": ") // the part before it speaks of an app
	return cmp.Or(cause, known.What)
}
