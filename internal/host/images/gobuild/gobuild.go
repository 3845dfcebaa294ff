// Package gobuild has the flags with which Go programs are compiled.
package gobuild

import (
	"os/exec"
	"sync"
)

// CompilerFlags are the flags of the Makefile. With others, Go would compile all packages again. A later version of Go
// may not know the second one.
var CompilerFlags = sync.OnceValue(func() string {
	const flags, start = "-dwarf=false", "-d=gcstart=1000"
	if exec.Command("go", "tool", "compile", start, "-V").Run() != nil {
		return flags
	}
	return flags + " " + start
})
