package java

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/dev/jvm"
	"github.com/paws360/pawskind/test/need"
)

const cart = `package shop;
import java.util.List;
class Cart {
  private final int limit = 10;
  Cart() { load(); }
  void load() { System.out.println("load"); }
  List<String> items() { return List.of("a"); }
  static class Price { int of(String item) { return 1; } }
}
`

// start starts the compiler of an empty module.
func start(t *testing.T) (Module, *Compiler) {
	home := jvm.Home()
	if home == "" {
		need.Missing(t, "there is no JDK 18 or newer")
	}
	m := Module{Folder: t.TempDir(), home: home}
	require.NoError(t, os.MkdirAll(m.Sources(), 0o755))
	require.NoError(t, os.MkdirAll(m.Classes(), 0o755))
	compiler, err := m.StartCompiler(context.Background(), t.TempDir())
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, compiler.Close()) })
	return m, compiler
}

func TestCompile_ReplacesClassesIfOnlyBodiesOfMethodsChanged(t *testing.T) {
	m, compiler := start(t)
	file := filepath.Join(m.Sources(), "Cart.java")
	require.NoError(t, os.WriteFile(file, []byte(cart), 0o644))
	_, err := compiler.Compile()
	require.NoError(t, err)
	application, err := net.Dial("tcp", "127.0.0.1:"+compiler.port)
	require.NoError(t, err)
	defer func() { require.NoError(t, application.Close()) }()
	sent := make(chan string, 1)
	go func() {
		for lines := bufio.NewScanner(application); lines.Scan(); {
			sent <- strings.ReplaceAll(lines.Text(), "\t", " ")
			_, _ = fmt.Fprintln(application, "replaced")
		}
	}()

	for _, test := range []struct {
		name string
		// texts are pairs: an old one and the new one.
		texts []string
		// replaced are the names that the application gets. If empty, it restarts.
		replaced string
	}{
		{"a method", []string{`"a"`, `"b"`}, "shop/Cart.class shop/Cart.items"},
		{"a method of an inner class", []string{"return 1", "return 2"}, "shop/Cart$Price.class shop/Cart$Price.of"},
		{
			"a method that needs an import",
			[]string{"import java.util.List;", "import java.util.List; import java.util.Set;", `"b"`, `Set.of("b").toString()`},
			"shop/Cart.class shop/Cart.items",
		},
		{
			"a comment above methods", []string{"  void load", "  // reads\n  void load"},
			"shop/Cart$Price.class shop/Cart.class",
		},
		{"documentation", []string{"  void load", "  /** Reads. */\n  void load"}, "shop/Cart$Price.class shop/Cart.class"},
		{"a constructor", []string{"{ load(); }", "{ load(); load(); }"}, ""},
		{"a field", []string{"limit = 10", "limit = 11"}, ""},
		{"a new method", []string{"  void load", "  void more() {}\n  void load"}, ""},
		{"an annotation", []string{"void load", "@Deprecated void load"}, ""},
		{"a removed import", []string{"import java.util.Set;", "", `Set.of("b").toString()`, `"b"`}, ""},
		{"nothing", nil, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			content, err := os.ReadFile(file)
			require.NoError(t, err)
			saved := strings.NewReplacer(test.texts...).Replace(string(content))
			require.NoError(t, os.WriteFile(file, []byte(saved), 0o644))
			result, err := compiler.Compile(file)
			require.NoError(t, err)
			require.Equal(t, test.replaced != "", result.Replaced)
			if result.Replaced {
				require.Equal(t, test.replaced, <-sent)
			}
		})
	}
}

func TestCompile_IncludesFilesOfFailedSaves(t *testing.T) {
	m, compiler := start(t)
	write := func(name, text string) string {
		file := filepath.Join(m.Sources(), name)
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		return file
	}
	price := write("Price.java", "class Price { int of() { return 1; } }")
	cart := write("Cart.java", "class Cart { int sum() { return new Price().of(); } }")
	_, err := compiler.Compile()
	require.NoError(t, err)

	write("Price.java", "class Price { long of() { return 2; } }")
	_, err = compiler.Compile(price)
	require.ErrorContains(t, err, "Cart.java:1: ", "it depends on the changed method")
	write("Cart.java", "class Cart { long sum() { return new Price().of(); } }")
	_, err = compiler.Compile(cart)
	require.NoError(t, err)
}

func TestCompile_KeepsClassesOfGeneratedSources(t *testing.T) {
	m, compiler := start(t)
	for _, name := range []string{"Deleted.class", "api/Client.class", "api/Client$Builder.class"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(m.Classes(), name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(m.Classes(), name), nil, 0o644))
	}
	generated := filepath.Join(m.Folder, "target/generated-sources/openapi/api")
	require.NoError(t, os.MkdirAll(generated, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(generated, "Client.java"), nil, 0o644))
	require.NoError(t, os.WriteFile(filepath.Join(m.Sources(), "Cart.java"), []byte("class Cart {}"), 0o644))
	_, err := compiler.Compile()
	require.NoError(t, err)
	require.NoFileExists(t, filepath.Join(m.Classes(), "Deleted.class"))
	require.FileExists(t, filepath.Join(m.Classes(), "api/Client.class"))
	require.FileExists(t, filepath.Join(m.Classes(), "api/Client$Builder.class"))
}
