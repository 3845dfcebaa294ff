package build

import (
	"encoding/xml"
	"io"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/noregistry"
)

// javaProject is how a Spring Boot application is built.
type javaProject struct {
	// Root is the folder with the whole project, Module the application in it: a path, or a dot.
	Root, Module string
	// Gradle projects are built with their wrapper.
	Gradle bool
	// Java is the version of the JDK.
	Java int
	// Options are more options for Maven.
	Options string
}

// Java versions of Debian.
const (
	oldestJava  = noregistry.OldestJava
	defaultJava = noregistry.DefaultJava
	newestJava  = noregistry.NewestJava
)

// pom is the part of a pom.xml that matters for a build.
type pom struct {
	Parent *struct {
		Artifact string  `xml:"artifactId"`
		Version  string  `xml:"version"`
		Path     *string `xml:"relativePath"`
	} `xml:"parent"`
	Modules    []string `xml:"modules>module"`
	Properties struct {
		All []struct {
			XMLName xml.Name
			Value   string `xml:",chardata"`
		} `xml:",any"`
	} `xml:"properties"`
}

func (p pom) property(names ...string) string {
	for _, name := range names {
		for _, one := range p.Properties.All {
			if one.XMLName.Local == name {
				return strings.TrimSpace(one.Value)
			}
		}
	}
	return ""
}

func readPom(folder string) (pom, error) {
	var p pom
	text, err := confined.ReadFile(filepath.Join(folder, "pom.xml"))
	if err != nil {
		return p, err
	}
	decoder := xml.NewDecoder(strings.NewReader(string(text)))
	// Names and versions are ASCII in every encoding.
	decoder.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil }
	return p, decoder.Decode(&p)
}

// readJava finds the whole project of an application, which can be a module of it.
func readJava(folder string) (javaProject, error) {
	if !confined.Exists(filepath.Join(folder, "pom.xml")) {
		return readGradle(folder)
	}
	project := javaProject{Root: folder, Java: defaultJava}
	java, boot := "", ""
	for {
		p, err := readPom(project.Root)
		if err != nil {
			return project, err
		}
		if java == "" {
			java = p.property("java.version", "maven.compiler.release", "maven.compiler.target")
		}
		if p.Parent != nil && p.Parent.Artifact == "spring-boot-starter-parent" {
			boot = p.Parent.Version
		}
		above := p.above(project.Root)
		if above == "" {
			break
		}
		project.Root = above
	}
	module, err := filepath.Rel(project.Root, folder)
	project.Module = filepath.ToSlash(module)
	switch version, _ := strconv.Atoi(java); {
	case version > defaultJava:
		project.Java = newestJava
	case version <= oldestJava && strings.HasPrefix(boot, "2."):
		project.Java = oldestJava // its versions of Lombok and Byte Buddy do not know newer ones
	}
	if oldLombok.MatchString(boot) {
		project.Options = "-Dlombok.version=" + lombok
	}
	return project, err
}

// above returns the folder of the project that this one is a module of, or nothing.
func (p pom) above(folder string) string {
	parent := filepath.Dir(folder)
	if p.Parent != nil {
		relative := "../pom.xml"
		if p.Parent.Path != nil {
			relative = strings.TrimSpace(*p.Parent.Path)
		}
		if file := filepath.Join(folder, relative); relative != "" && confined.Exists(file) {
			if !strings.HasSuffix(file, ".xml") {
				return file
			}
			parent = filepath.Dir(file)
		}
	}
	outer, err := readPom(parent)
	if err != nil {
		return ""
	}
	for _, module := range outer.Modules {
		if filepath.Join(parent, module) == folder {
			return parent
		}
	}
	return ""
}

// lombok works with Java 21. The versions that Spring Boot 3.0.0 to 3.1.4 bring do not.
const lombok = "1.18.42"

var oldLombok = regexp.MustCompile(`^3\.(0\.([0-9]|1[01])|1\.[0-4])$`)

// gradleJava matches the Java version of a Gradle build: a toolchain or a compatibility.
var gradleJava = regexp.MustCompile(
	`(?:JavaLanguageVersion\.of\(|jvmToolchain\(|VERSION_|(?:source|target)Compatibility\s*=\s*['"]?)(\d+)`)

func readGradle(folder string) (javaProject, error) {
	project := javaProject{Root: folder, Module: ".", Gradle: true, Java: defaultJava}
	for root := folder; ; root = filepath.Dir(root) {
		if confined.Exists(filepath.Join(root, "settings.gradle")) ||
			confined.Exists(filepath.Join(root, "settings.gradle.kts")) {
			project.Root = root
			break
		}
		if root == filepath.Dir(root) || confined.Exists(filepath.Join(root, ".git")) {
			break
		}
	}
	module, err := filepath.Rel(project.Root, folder)
	project.Module = filepath.ToSlash(module)
	if oldGradle.MatchString(wrapperURL(project.Root)) {
		project.Java = oldestJava
	}
	for _, file := range []string{
		filepath.Join(project.Root, "build.gradle"), filepath.Join(project.Root, "build.gradle.kts"),
		filepath.Join(folder, "build.gradle"), filepath.Join(folder, "build.gradle.kts"),
	} {
		text, _ := confined.ReadFile(file)
		if match := gradleJava.FindStringSubmatch(string(text)); match != nil {
			project.Java, _ = strconv.Atoi(match[1])
		}
	}
	return project, err
}

// oldGradle matches the wrapper's URL for versions before 8.5, which do not run on Java 21.
var oldGradle = regexp.MustCompile(`/gradle-([1-7]\.|8\.[0-4]\b)`)

// wrapperURL returns from where the project's wrapper gets Gradle, or nothing if there is no wrapper.
func wrapperURL(root string) string {
	text, _ := confined.ReadFile(filepath.Join(root, "gradle/wrapper/gradle-wrapper.properties"))
	for line := range strings.Lines(string(text)) {
		if url, found := strings.CutPrefix(strings.TrimSpace(line), "distributionUrl="); found {
			return strings.ReplaceAll(url, `\:`, ":")
		}
	}
	return ""
}

var gradleFile = regexp.MustCompile(`\.gradle(\.kts)?$|(^|/)gradle\.properties$`)

// manifest reports whether a file says what a Java build depends on.
func (p javaProject) manifest(name string) bool {
	if p.Gradle {
		return name == "gradlew" || strings.HasPrefix(name, "gradle/") || strings.HasPrefix(name, "buildSrc/") ||
			gradleFile.MatchString(name)
	}
	return path.Base(name) == "pom.xml" || strings.HasPrefix(name, ".mvn/")
}
