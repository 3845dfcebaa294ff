package images

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/member/serverimage"
)

// Packages is a database server that pawskind builds from packages, where the project has no image of it.
type Packages struct {
	// Product is one of package serverimage. Version is the major one, and for Redis 7 also the minor one.
	Product, Version string
	PostGIS          bool
	// Conda is set if it comes from conda-forge. Otherwise it comes from Debian.
	Conda bool
}

// DefaultPostgres is the major version of PostgreSQL in an environment that names none.
const DefaultPostgres = "17"

// DefaultRedis is the Redis of an environment that names none.
var DefaultRedis = Packages{Product: serverimage.Redis, Version: "8"}

// PostgresVersions returns the major versions of PostgreSQL that can be highly available.
func PostgresVersions() []string { return []string{"14", "15", "16", "17", "18"} }

// postgresSuites are the Debian releases with a major version of PostgreSQL. forky is not released, so only data that
// was created with it uses it.
var postgresSuites = map[string]string{"15": "bookworm", "17": "trixie", "18": "forky"}

// PostgresPackages returns the usual packages of a major version.
func PostgresPackages(version string, postgis bool) Packages {
	conda := version != "15" && version != DefaultPostgres
	return Packages{Product: serverimage.PostgreSQL, Version: version, PostGIS: postgis, Conda: conda}
}

// Postgres returns the name of the image with the usual packages of a major version.
func Postgres(version string, postgis bool) string { return PostgresPackages(version, postgis).Name() }

// HasVector reports whether PostgreSQL has pgvector.
func (p Packages) HasVector() bool { return p.Conda || p.Version != "15" }

// RedisPackages returns the packages of Redis or Valkey that are nearest to a release such as 7.2. It can be empty.
func RedisPackages(product, release string) Packages {
	major, _, _ := strings.Cut(release, ".")
	old := len(major) == 1 && major < "7"
	switch {
	case product == serverimage.Valkey && len(major) == 1 && major <= "8":
		return Packages{Product: product, Version: "8"}
	case product == serverimage.Valkey:
		return Packages{Product: product, Version: "9", Conda: true}
	case old:
		release = "7.0"
	case major != "7":
		return DefaultRedis
	case release != "7.0" && release != "7.2":
		release = "7.4"
	}
	return Packages{Product: serverimage.Redis, Version: release, Conda: true}
}

// Name returns the name of the highly available image.
func (p Packages) Name() string {
	switch {
	case p == DefaultRedis:
		return Redis
	case p.Product != serverimage.PostgreSQL:
		return strings.ToLower(p.Product) + "-" + p.Version
	}
	name := map[bool]string{false: "patroni-", true: "postgis-"}[p.PostGIS] + p.Version
	if p != PostgresPackages(p.Version, p.PostGIS) {
		name += map[bool]string{false: "-debian", true: "-conda"}[p.Conda]
	}
	return name
}

// allPackages returns all servers that can be built.
func allPackages() (list []Packages) {
	for _, postgis := range []bool{false, true} {
		for _, version := range PostgresVersions() {
			list = append(list, PostgresPackages(version, postgis))
		}
		list = append(list, Packages{serverimage.PostgreSQL, "15", postgis, true},
			Packages{serverimage.PostgreSQL, "18", postgis, false})
	}
	list = append(list, DefaultRedis)
	for _, release := range []string{"7.0", "7.2", "7.4"} {
		list = append(list, RedisPackages(serverimage.Redis, release))
	}
	return append(list, RedisPackages(serverimage.Valkey, "8"), RedisPackages(serverimage.Valkey, "9"))
}

// FindPackages returns the packages of an image by its name.
func FindPackages(name string) (Packages, bool) {
	all := allPackages()
	if i := slices.IndexFunc(all, func(p Packages) bool { return p.Name() == name }); i >= 0 {
		return all[i], true
	}
	return Packages{}, false
}

// names returns the packages of Debian and of conda-forge.
func (p Packages) names() (debian, conda []string) {
	server, prefix := strings.ToLower(p.Product)+"-server", "postgresql-"+p.Version
	if p.Product != serverimage.PostgreSQL && p.Conda {
		return nil, []string{server + "=" + p.Version}
	}
	if p.Product != serverimage.PostgreSQL {
		return []string{server}, nil
	}
	debian, conda = []string{"xz-utils", "zstd"}, []string{"postgresql=" + p.Version, "pgvector"} // for init scripts
	if p.Conda {
		if p.PostGIS {
			conda = append(conda, "postgis")
		}
		return append(debian, "locales", "tzdata"), conda
	}
	debian = append(debian, prefix)
	if p.HasVector() {
		debian = append(debian, prefix+"-pgvector")
	}
	if p.PostGIS {
		debian = append(debian, prefix+"-postgis-3")
	}
	return debian, nil
}

// image returns the highly available image, which is built on one with only the packages.
func (p Packages) image() Image {
	debian, conda := p.names()
	server := Image{
		Name: "packages/" + p.Name(), Context: "images/packages", Suite: "trixie", Target: "debian", Takes: 10 * time.Second,
	}
	postgres := p.Product == serverimage.PostgreSQL
	if postgres && !p.Conda {
		server.Suite, server.Takes = postgresSuites[p.Version], 25*time.Second
	}
	server.Args = map[string]string{"SUITE": server.Suite, "DEBIAN": strings.Join(debian, " ")}
	if p.Conda {
		server.Target, server.Args["CONDA"], server.Takes = "conda", strings.Join(conda, " "), 50*time.Second
	}
	if p.PostGIS {
		server.Takes += 30 * time.Second
	}
	image := HighlyAvailable(p.Name(), serverimage.Request{Postgres: postgres})
	image.Bases[ServerArgument] = server
	image.Rare = !slices.Contains(Default(DefaultPostgres), image.Name)
	return image
}

// ServerArgument is the build argument of HighlyAvailable that names the image with the server.
const ServerArgument = "SERVER"

// HighlyAvailable returns the image that adds the program member to a server, and to PostgreSQL also Patroni.
func HighlyAvailable(name string, request serverimage.Request) Image {
	text, _ := json.Marshal(request) // it has only texts
	image := Image{
		Name: name, Context: "images/server", Target: "redis", Member: true, Takes: 5 * time.Second,
		Files: map[string][]byte{"request.json": text}, Args: map[string]string{}, Bases: map[string]Image{},
	}
	if request.Postgres {
		image.Target, image.Bases["PATRONI"] = "postgres", patroni
	}
	if len(request.Entrypoint) > 0 {
		image.Takes *= 3
	}
	return image
}

var patroni = Image{Name: Patroni, Context: "images/patroni", Suite: "trixie", Takes: 25 * time.Second, Rare: true}

// arguments returns the build arguments, with the references of the bases.
func (i Image) arguments(root string) (map[string]string, error) {
	all := map[string]string{}
	maps.Copy(all, i.Args)
	for name, base := range i.Bases {
		ref, err := Ref(root, base)
		if err != nil {
			return nil, err
		}
		all[name] = ref
	}
	return all, nil
}
