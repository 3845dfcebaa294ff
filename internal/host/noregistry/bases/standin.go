package bases

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// StandIn is a Debian image that can take the place of a well-known base image, because it has the same software.
type StandIn struct {
	// Name is the image's name here, such as base-java.
	Name string
	// Context is the folder with its files, relative to the checkout, and Files are those that it needs.
	Context string
	Files   []string
	// Dockerfile is relative to the checkout.
	Dockerfile string
	// Suite is the Debian release.
	Suite string
	Args  map[string]string
	// Version is the number at the beginning of the replaced image's tag. It can be empty.
	Version string
	// Instruction makes a Dockerfile with the stand-in behave like one with the replaced image. It can be empty.
	Instruction string
	// Takes is the duration of a build on a machine with two cores.
	Takes time.Duration
}

// folder has the files of all stand-ins.
const folder = "internal/host/noregistry/bases"

// Find returns the stand-in for a base image, if there is one.
func Find(ref string) (StandIn, bool) {
	ref, _, _ = strings.Cut(ref, "@")
	name, tag, _ := strings.Cut(path.Base(ref), ":")
	i := slices.IndexFunc(families, func(f family) bool { return slices.Contains(f.names, name) })
	if i < 0 {
		return StandIn{}, false
	}
	image := families[i].image(tag)
	if match := firstNumber.FindStringSubmatch(tag); match != nil {
		image.Version = match[1]
	}
	if name == "node" {
		image.Instruction = olderNode(image.Version)
	}
	return image, image.Name != ""
}

var firstNumber = regexp.MustCompile(`^v?(\d+)`)

// olderNode returns an instruction that makes a newer Node.js behave like an older version: before 15, an unhandled
// rejection was a warning, and before 17, OpenSSL had the hash functions that webpack 4 uses.
func olderNode(version string) string {
	number, err := strconv.Atoi(version)
	switch {
	case err != nil || number >= 17:
		return ""
	case number >= 15:
		return "ENV NODE_OPTIONS=--openssl-legacy-provider"
	default:
		return `ENV NODE_OPTIONS="--openssl-legacy-provider --unhandled-rejections=warn"`
	}
}

// family are base images of one kind, for which Debian has the same software.
type family struct {
	// names are the images without registry, owner and tag.
	names []string
	image func(tag string) StandIn
}

var families = []family{
	{
		names: []string{"eclipse-temurin", "openjdk", "amazoncorretto", "zulu-openjdk", "sapmachine", "ibm-semeru-runtimes",
			"liberica-openjdk-debian", "liberica-openjdk-alpine"},
		image: func(tag string) StandIn {
			part := "jdk"
			if strings.Contains(tag, "jre") {
				part = "jre"
			}
			return debianWith("java", "openjdk-"+javaOf(tag)+"-"+part+"-headless")
		},
	},
	{names: []string{"maven"}, image: func(tag string) StandIn {
		_, java, _ := strings.Cut(tag, "-") // 3.9-eclipse-temurin-21
		return debianWith("maven", "openjdk-"+javaOf(java)+"-jdk-headless", "maven", "git")
	}},
	{names: []string{"node"}, image: func(string) StandIn {
		return debianWith("node", "nodejs", "node-corepack", "openssl", "curl", "wget")
	}},
	{names: []string{"python"}, image: func(tag string) StandIn {
		image := debianWith("python", "python3", "python3-pip", "python3-venv", "python3-dev", "build-essential", "libpq-dev")
		image.Args["PYTHON"] = regexp.MustCompile(`^3\.\d+`).FindString(tag)
		return image
	}},
	// The recipes run servers on the images whose names end with -run.
	{names: []string{"python-run"}, image: func(string) StandIn {
		return debianWith("python-run", "python3", "media-types", "tzdata")
	}},
	{names: []string{"ruby"}, image: func(string) StandIn {
		return debianWith("ruby", "ruby", "ruby-dev", "bundler", "build-essential", "git", "pkg-config", "libpq-dev",
			"libsqlite3-dev", "libyaml-dev", "libffi-dev")
	}},
	{names: []string{"ruby-run"}, image: func(string) StandIn {
		return debianWith("ruby-run", "ruby", "bundler", "puma", "libpq5", "libsqlite3-0", "libyaml-0-2", "tzdata")
	}},
	{names: []string{"php"}, image: func(tag string) StandIn {
		if strings.Contains(tag, "apache") || strings.Contains(tag, "fpm") {
			return StandIn{} // Debian's servers have other settings
		}
		return debianWith("php", append([]string{"php-cli", "composer", "unzip", "git"}, phpExtensions...)...)
	}},
	{names: []string{"php-run"}, image: func(string) StandIn {
		return debianWith("php-run", append([]string{"apache2", "libapache2-mod-php", "php-cli"}, phpExtensions...)...)
	}},
	{names: []string{"golang"}, image: func(string) StandIn {
		return debianWith("golang", "golang", "git")
	}},
	{names: []string{"debian", "ubuntu", "alpine", "buildpack-deps"}, image: func(string) StandIn {
		return debianWith("debian", "curl", "wget")
	}},
	{names: []string{"nginx", "nginx-unprivileged"}, image: func(string) StandIn {
		return StandIn{
			Name: "base-nginx", Context: folder, Dockerfile: folder + "/nginx/Dockerfile", Suite: "trixie",
			Files: []string{"base/commands", "base/setup", "nginx/default.conf", "nginx/start"},
			Takes: 20 * time.Second,
		}
	}},
}

// phpExtensions are the extensions that frameworks and clients of databases need.
var phpExtensions = []string{
	"php-apcu", "php-bcmath", "php-curl", "php-gd", "php-intl", "php-mbstring", "php-mysql", "php-pgsql", "php-redis",
	"php-sqlite3", "php-xml", "php-zip",
}

// Java versions of Debian.
const (
	OldestJava  = 17
	DefaultJava = 21
	NewestJava  = 25
)

// javaOf returns the version of Debian's Java for a tag such as 17-jre-alpine: the first one that is not older. Tools
// such as Gradle 7 and Lombok do not work with a much newer one.
func javaOf(tag string) string {
	number, err := strconv.Atoi(regexp.MustCompile(`\d+`).FindString(tag))
	switch {
	case err != nil:
		return strconv.Itoa(DefaultJava)
	case number <= OldestJava:
		return strconv.Itoa(OldestJava)
	case number <= DefaultJava:
		return strconv.Itoa(DefaultJava)
	}
	return strconv.Itoa(NewestJava)
}

func debianWith(name string, packages ...string) StandIn {
	args := map[string]string{"PACKAGES": strings.Join(packages, " ")}
	if strings.Contains(args["PACKAGES"], "openjdk-") {
		args["JAVA_FOLDER"] = "/opt/java/openjdk"
	}
	if slices.Contains(packages, "nodejs") {
		args["NODE_FOLDER"] = "/usr/local/lib/pawskind/node"
	}
	return StandIn{
		Name: "base-" + name, Context: folder + "/base", Dockerfile: folder + "/base/Dockerfile", Suite: "trixie",
		Args:  args,
		Files: []string{"commands", "languages", "setup"},
		Takes: time.Minute,
	}
}
