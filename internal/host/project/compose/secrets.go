package compose

import (
	"os"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/mask"
)

// maxSecret is the size up to which the file of a secret counts as a value that a log could quote.
const maxSecret = 16 << 10

// secrets returns the secret values of the Compose file: of its variables, of those of all services with their
// env_file, and of the secrets that these services mount.
func (r *reader) secrets(services []string) (values []string) {
	for name, value := range r.project.Environment {
		values = append(values, mask.SecretsIn(name, value)...)
	}
	for _, s := range r.project.AllServices() {
		for name, value := range s.Environment.ToMapping() {
			values = append(values, mask.SecretsIn(name, value)...)
		}
	}
	for _, name := range services {
		for _, secret := range r.project.Services[name].Secrets {
			object := types.FileObjectConfig(r.project.Secrets[secret.Source])
			if info, err := os.Stat(object.File); err == nil && (!info.Mode().IsRegular() || info.Size() > maxSecret) {
				continue
			}
			content, _ := r.content(object) // the service's start reports a missing file
			values = append(values, mask.SecretsInFile(string(content))...)
		}
	}
	return values
}
