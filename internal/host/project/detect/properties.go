package detect

import (
	"strings"

	"github.com/paws360/pawskind/internal/budget"
)

// SpringProperties returns the properties below a prefix, such as spring.flyway, of the Spring Boot application in a
// folder, for a container with these variables.
func SpringProperties(folder, prefix string, env map[string]string) (map[string]string, error) {
	defer budget.Watch(folder)()
	t, err := readTree(folder)
	if err != nil {
		return nil, err
	}
	c := t.readSpring(".", env)
	found := map[string]string{}
	for key := range c.settings {
		if name, below := strings.CutPrefix(key, prefix+"."); below {
			found[name] = c.get(key).value
		}
	}
	for variable, value := range env {
		name, below := strings.CutPrefix(variable, variableName(prefix)+"_")
		if !below || value == "" {
			continue
		}
		name = strings.ToLower(name)
		if of, key, isMap := strings.Cut(name, "placeholders_"); isMap && of == "" {
			found["placeholders."+key] = value
		} else {
			found[strings.ReplaceAll(name, "_", "")] = value
		}
	}
	return found, t.exceeded
}
