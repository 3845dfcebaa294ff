package read

import "github.com/paws360/pawskind/internal/host/confined"

func Named(file string) ([]byte, error) { return confined.ReadOwn(file) }
