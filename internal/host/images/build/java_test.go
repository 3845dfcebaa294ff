package build

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReadJava(t *testing.T) {
	const starter = `<project>
		<parent><artifactId>spring-boot-starter-parent</artifactId><version>3.1.2</version><relativePath/></parent>
		<properties><java.version>17</java.version></properties></project>`
	for name, test := range map[string]struct {
		files  map[string]string
		folder string
		want   javaProject
	}{
		"one module": {
			files: map[string]string{"pom.xml": starter},
			want:  javaProject{Module: ".", Java: 21, Options: "-Dlombok.version=1.18.42"},
		},
		"a module with a parent": {
			files: map[string]string{
				"pom.xml": `<project><modules><module>api</module></modules>` +
					`<properties><java.version>25</java.version></properties></project>`,
				"api/pom.xml": `<project><parent><artifactId>shop</artifactId></parent></project>`,
			},
			folder: "api",
			want:   javaProject{Module: "api", Java: 25},
		},
		"a module that its parent does not know": {
			files: map[string]string{
				"pom.xml": `<project><modules><module>other</module></modules></project>`, "api/pom.xml": starter,
			},
			folder: "api",
			want:   javaProject{Module: ".", Java: 21, Options: "-Dlombok.version=1.18.42"},
		},
		"Spring Boot 2": {
			files: map[string]string{"pom.xml": `<project><parent><artifactId>spring-boot-starter-parent</artifactId>` +
				`<version>2.7.5</version></parent><properties><java.version>11</java.version></properties></project>`},
			want: javaProject{Module: ".", Java: 17},
		},
		"an old Gradle": {
			files: map[string]string{
				"build.gradle": "", "gradle/wrapper/gradle-wrapper.properties": `distributionUrl=https\://x/gradle-8.4-bin.zip`,
			},
			want: javaProject{Module: ".", Java: 17, Gradle: true},
		},
		"a toolchain for all Gradle subprojects": {
			files: map[string]string{
				"settings.gradle":  "",
				"build.gradle":     "allprojects { java.toolchain.languageVersion = JavaLanguageVersion.of(17) }",
				"api/build.gradle": "",
			},
			folder: "api",
			want:   javaProject{Module: "api", Java: 17, Gradle: true},
		},
		"a Gradle subproject": {
			files: map[string]string{
				"settings.gradle.kts":     "",
				"apps/api/build.gradle":   "java { toolchain { languageVersion = JavaLanguageVersion.of(25) } }",
				"apps/other/build.gradle": "",
			},
			folder: "apps/api",
			want:   javaProject{Module: "apps/api", Java: 25, Gradle: true},
		},
	} {
		t.Run(name, func(t *testing.T) {
			root := folder(t, test.files)
			got, err := readJava(filepath.Join(root, test.folder))
			require.NoError(t, err)
			if got.Module == "." {
				require.Equal(t, filepath.Join(root, test.folder), got.Root)
			} else {
				require.Equal(t, root, got.Root)
			}
			got.Root = ""
			require.Equal(t, test.want, got)
		})
	}
}

func TestManifest_ListsWhatDependenciesNeed(t *testing.T) {
	names := []string{
		"pom.xml", "api/pom.xml", "gradlew", "gradle/wrapper/gradle-wrapper.jar", "api/build.gradle.kts", "src/App.java",
	}
	for gradle, want := range map[bool][]string{false: names[:2], true: names[2:5]} {
		p := javaProject{Gradle: gradle}
		got := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !p.manifest(name) })
		require.Equal(t, want, got)
	}
}

func TestWrapperURL(t *testing.T) {
	root := folder(t, map[string]string{
		"gradle/wrapper/gradle-wrapper.properties": "distributionPath=x\n" +
			"distributionUrl=https\\://example.org/gradle-8.10-bin.zip\n",
	})
	require.Equal(t, "https://example.org/gradle-8.10-bin.zip", wrapperURL(root))
	require.Empty(t, wrapperURL(t.TempDir()))
}
