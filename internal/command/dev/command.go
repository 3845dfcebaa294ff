package dev

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/command/dev/names"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// NodeCommand returns the command that runs a Node.js project for development: its script dev or start.
func NodeCommand(folder string) ([]string, error) {
	content, err := confined.ReadFile(filepath.Join(folder, "package.json"))
	if err != nil {
		return nil, err
	}
	var project struct{ Scripts map[string]string }
	if err := json.Unmarshal(content, &project); err != nil {
		return nil, fmt.Errorf("read package.json: %w", err)
	}
	for _, script := range []string{"dev", "start"} {
		if project.Scripts[script] != "" {
			return []string{"npm", "run", "--silent", script}, nil
		}
	}
	return nil, fmt.Errorf("package.json in %s has neither a script dev nor start", folder)
}

// Programs whose processes learn the cluster's names from a hook.
var (
	javaPrograms = []string{"java", "mvn", "mvnw", "gradle", "gradlew"}
	nodePrograms = []string{"node", "npm", "npx", "yarn", "pnpm", "next"}
)

// knowsNames reports whether a command's runtime has a hook.
func knowsNames(command string, hooks names.Hooks) bool {
	program := filepath.Base(command)
	return slices.Contains(nodePrograms, program) || hooks.JavaOptions != "" && slices.Contains(javaPrograms, program)
}

// Environment returns the variables for a command that takes an app's place: those of the app, which keep their values
// if the command's runtime can learn the names of the cluster. It also returns the names that stay in the
// variables, although they may be hosts.
func Environment(
	app map[string]string,
	command string,
	port int,
	caFile string,
	hosts []names.Host,
	hooks names.Hooks,
) (env []string, unclear []names.Unclear) {
	own := map[string]string{}
	for name, value := range app {
		own[name] = strings.ReplaceAll(value, pods.TrustFile, caFile)
	}
	delete(own, "HOME") // these are the container's
	delete(own, "PATH")
	if !knowsNames(command, hooks) {
		own, unclear = names.Replace(own, hosts)
	}
	own["PORT"], own["SERVER_PORT"] = fmt.Sprint(port), fmt.Sprint(port)
	for name, option := range map[string]string{"NODE_OPTIONS": hooks.NodeOptions, "JDK_JAVA_OPTIONS": hooks.JavaOptions} {
		if option != "" {
			own[name] = strings.TrimSpace(own[name] + " " + os.Getenv(name) + " " + option)
		}
	}
	if hooks.JavaHome != "" { // an older JDK does not know the hook
		own["JAVA_HOME"] = hooks.JavaHome
		own["PATH"] = filepath.Join(hooks.JavaHome, "bin") + string(os.PathListSeparator) + os.Getenv("PATH")
	}
	env = os.Environ()
	for name, value := range own {
		env = append(env, name+"="+value)
	}
	return env, unclear
}

// FreePort returns a port that no program uses.
func FreePort() (int, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer func() { _ = listener.Close() }()
	return listener.Addr().(*net.TCPAddr).Port, nil
}
