package detect

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCompare_NamesOnlyCallsThatStopWithoutDotEnv(t *testing.T) {
	const fatal = "if err := godotenv.Load(); err != nil { panic(err) }"
	image := files{"Dockerfile": "FROM a\nCOPY . .\nCMD a\n", "src/a": ""}
	for _, test := range []struct {
		app        files
		file, code string
		notes      int
	}{
		{goApp, "a.go", fatal, 1},
		{goApp, "a.go", "err := godotenv.Load(\".env\")\nif err != nil {\nreturn nil, err\n}", 1},
		{goApp, "a.go", "_ = godotenv.Load()", 0},
		{goApp, "a.go", "if err := godotenv.Load(); err != nil {\nlog.Print(err)\n}\nreturn err", 0},
		{goApp, "a.go", `if _, err := os.Stat(".env"); err == nil {` + fatal + "}", 0},
		{goApp, "a.go", `if os.Getenv("STAGE") == "dev" {` + fatal + "}", 0},
		{goApp, "cmd/import/main.go", "package main\n" + fatal, 0},
		{image, "src/main.rs", `dotenvy::dotenv().expect("a");`, 1},
		{image, "src/main.rs", `dotenvy::dotenv().ok();`, 0},
		{image, "src/a.php", "$env = Dotenv::createImmutable(__DIR__);\n$env->load();", 1},
		{image, "src/a.php", "Dotenv::createImmutable(__DIR__)->safeLoad();", 0},
	} {
		require.Len(t, beside(t, test.app, files{test.file: test.code}).Notes, test.notes, test.code)
	}
}
