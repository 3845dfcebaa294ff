package engine

import "regexp"

// clientVariable matches variables that affect the engine's command or the dynamic loader.
var clientVariable = regexp.MustCompile(
	`^(LD_|DYLD_|GLIBC|GO|DOCKER|BUILD|CONTAINER|PODMAN|REGISTRY|STORAGE|XDG_|SSL_|TMPDIR|HOME$|PATH$|.*_(PROXY|proxy)$)`,
)

// AffectsClient reports whether a variable in the environment of the engine's command could run a program on this
// machine or lead to another engine. Values from a project's files must not be passed under such a name.
func AffectsClient(name string) bool { return clientVariable.MatchString(name) }
