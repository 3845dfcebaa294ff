package git

import "os/exec"

func List() error { return exec.Command("git", "ls-files").Run() }
