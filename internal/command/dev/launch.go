package dev

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Editors for which a launch configuration can be written.
const (
	VSCode   = "vscode"
	IntelliJ = "intellij"
)

// launchFiles have the path and the text of a configuration that attaches to an app's debugger port.
var launchFiles = map[string]struct{ path, text string }{
	VSCode: {".vscode/launch.json", `{
  "version": "0.2.0",
  "configurations": [
    {"type": "java", "name": "Attach to %[1]s", "request": "attach", "hostName": "localhost", "port": %[2]d}
  ]
}
`},
	IntelliJ: {".run/Attach to %[1]s.run.xml", `<component name="ProjectRunConfigurationManager">
  <configuration default="false" name="Attach to %[1]s" type="Remote">
    <option name="USE_SOCKET_TRANSPORT" value="true" />
    <option name="SERVER_MODE" value="false" />
    <option name="HOST" value="localhost" />
    <option name="PORT" value="%[2]d" />
    <method v="2" />
  </configuration>
</component>
`},
}

// WriteLaunch writes a launch configuration into a project, and returns its path. An existing file is kept, with the
// error fs.ErrExist.
func WriteLaunch(root, editor, app string, port int) (string, error) {
	file, known := launchFiles[editor]
	if !known {
		return "", fmt.Errorf("unknown editor %s: use %s or %s", editor, VSCode, IntelliJ)
	}
	path := filepath.Join(root, file.path)
	if editor == IntelliJ {
		path = filepath.Join(root, fmt.Sprintf(file.path, app))
	}
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return path, fs.ErrExist
	}
	if err := confined.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return path, err
	}
	return path, confined.WriteFile(path, fmt.Appendf(nil, file.text, app, port), 0o644)
}

// usualDebugPort is the port that Java's tools propose.
const usualDebugPort = 5005

// DebugPort returns the usual port for a debugger, so that a launch configuration stays valid, or a free one.
func DebugPort() (int, error) {
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", usualDebugPort))
	if err != nil {
		return FreePort()
	}
	return usualDebugPort, listener.Close()
}
