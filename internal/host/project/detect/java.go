package detect

import (
	"encoding/xml"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// buildFile is what a pom.xml or build.gradle says.
type buildFile struct {
	name string // path of the file
	// artifact is the name of the Maven artifact or Gradle project.
	artifact string
	// parent is the artifact of the parent POM.
	parent string
	// dependencies are artifacts of other projects or of this one.
	dependencies []string
	// boot is the major version of Spring Boot, or 0.
	boot int
	// shared is set if a build.gradle configures its subprojects.
	shared bool
}

type pom struct {
	Parent struct {
		ArtifactID string `xml:"artifactId"`
		Version    string `xml:"version"`
	} `xml:"parent"`
	ArtifactID   string `xml:"artifactId"`
	Dependencies []struct {
		ArtifactID string `xml:"artifactId"`
		Scope      string `xml:"scope"`
	} `xml:"dependencies>dependency"`
}

var majorNumber = regexp.MustCompile(`^\d+`)

func major(version string) int {
	number, _ := strconv.Atoi(majorNumber.FindString(version))
	return number
}

func parsePOM(name, content string) buildFile {
	b := buildFile{name: name}
	var p pom
	if err := xml.Unmarshal([]byte(content), &p); err != nil {
		return b
	}
	b.artifact, b.parent = p.ArtifactID, p.Parent.ArtifactID
	if b.parent == "spring-boot-starter-parent" {
		b.boot = major(p.Parent.Version)
	}
	for _, d := range p.Dependencies {
		if d.Scope != "test" {
			b.dependencies = append(b.dependencies, d.ArtifactID)
		}
	}
	return b
}

var (
	gradleArtifact = regexp.MustCompile(`["'][\w.-]+:([\w.-]+)(?::[^"']*)?["']`)
	gradleCatalog  = regexp.MustCompile(`\blibs\.([\w.]+)`)
	gradleProject  = regexp.MustCompile(`\bproject\(\s*(?:path\s*[:=]\s*)?["']:([\w:.-]+)["']`)
	gradleBoot     = regexp.MustCompile(`org\.springframework\.boot["')\s]+version\s*[("']+(\d+)`)
	lineComment    = regexp.MustCompile(`(?m)(^|\s)//.*$`)
)

func parseGradle(name, content string) buildFile {
	b := buildFile{name: name, artifact: path.Base(path.Dir(name))}
	content = lineComment.ReplaceAllString(content, "")
	if match := gradleBoot.FindStringSubmatch(content); match != nil {
		b.boot = major(match[1])
	}
	b.shared = strings.Contains(content, "subprojects") || strings.Contains(content, "allprojects")
	for _, line := range strings.Split(content, "\n") {
		if strings.HasPrefix(strings.TrimSpace(line), "test") {
			continue
		}
		for _, match := range gradleArtifact.FindAllStringSubmatch(line, -1) {
			b.dependencies = append(b.dependencies, match[1])
		}
		for _, match := range gradleCatalog.FindAllStringSubmatch(line, -1) {
			b.dependencies = append(b.dependencies, strings.ReplaceAll(match[1], ".", "-"))
		}
		for _, match := range gradleProject.FindAllStringSubmatch(line, -1) {
			b.dependencies = append(b.dependencies, match[1][strings.LastIndex(match[1], ":")+1:])
		}
	}
	return b
}

// buildFiles reads all build files of the tree, by folder.
func (t *tree) buildFiles() map[string]buildFile {
	files := map[string]buildFile{}
	for folder := range t.folders {
		for _, name := range []string{"pom.xml", "build.gradle", "build.gradle.kts"} {
			if !t.has(folder, name) {
				continue
			}
			file := path.Join(folder, name)
			if name == "pom.xml" {
				files[folder] = parsePOM(file, t.read(file))
			} else {
				files[folder] = parseGradle(file, t.read(file))
			}
			break
		}
	}
	return files
}

// java describes the dependencies of a Java application, including those from other modules of the repository.
type java struct {
	dependencies []string
	// boot is the major version of Spring Boot, or 0 if it is not known.
	boot int
}

// resolve follows the parents and modules of a build file.
func resolve(folder string, files map[string]buildFile) java {
	var j java
	var seen []string
	var visit func(folder string)
	visit = func(folder string) {
		b, found := files[folder]
		if !found || slices.Contains(seen, folder) {
			return
		}
		seen = append(seen, folder)
		j.boot = max(j.boot, b.boot)
		j.dependencies = append(j.dependencies, b.dependencies...)
		for other, f := range files {
			isParent := f.artifact == b.parent || f.shared && (other == "." || strings.HasPrefix(folder, other+"/"))
			if f.artifact != "" && (isParent || slices.Contains(b.dependencies, f.artifact)) {
				visit(other)
			}
		}
	}
	visit(folder)
	return j
}

// needs reports whether one of the dependencies contains one of the words.
func (j java) needs(words ...string) bool {
	return slices.ContainsFunc(j.dependencies, func(d string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(d, word) })
	})
}

var springMain = regexp.MustCompile(`@SpringBootApplication|SpringApplication\.run\(|runApplication<`)

// springApplication returns the file with the main class of a Spring Boot application in a module, or an empty string.
func (t *tree) springApplication(folder string) string {
	var files []string
	for _, sources := range []string{"src/main/java", "src/main/kotlin"} {
		files = append(files, t.below(path.Join(folder, sources), ".java", ".kt")...)
	}
	// The main class mostly has this name. The others are read only if it has not.
	slices.SortStableFunc(files, func(a, b string) int {
		return strings.Count(path.Base(b), "Application") - strings.Count(path.Base(a), "Application")
	})
	for _, file := range files[:min(len(files), maxFiles)] {
		if springMain.MatchString(t.read(file)) {
			return file
		}
	}
	return ""
}

// maxFiles limits how many source files of a module are searched.
const maxFiles = 3000
