package files

import "os"

func Save() error { return os.WriteFile(".local/lock", nil, 0o600) }
