package compose

import (
	"reflect"
	"runtime"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/project"
)

// This file keeps the account of the keys of a service. A key that no list has gets a note. Inner keys are written
// with dots, and a key in a list stands for its inner keys. A test of package workspace compares the lists with what is
// applied.

// translatedKeys have their effect in an app, or a note of their own.
var translatedKeys = strings.Fields(`name image command entrypoint environment env_file extends profiles provider
	cap_add cap_drop container_name cpus expose extra_hosts group_add hostname init links mem_limit network_mode
	privileged read_only restart scale security_opt shm_size stdin_open stop_grace_period sysctls tmpfs tty user
	volumes_from working_dir
	build.context build.dockerfile build.dockerfile_inline build.args build.target build.additional_contexts
	build.secrets build.tags
	configs.source configs.target secrets.source secrets.target
	depends_on.condition depends_on.required
	deploy.replicas deploy.resources.limits.cpus deploy.resources.limits.memory deploy.restart_policy.condition
	develop.watch.path develop.watch.action develop.watch.target develop.watch.include develop.watch.ignore
	healthcheck.test healthcheck.interval healthcheck.timeout healthcheck.retries healthcheck.disable
	networks.aliases
	ports.target ports.published ports.protocol ports.host_ip
	volumes.type volumes.source volumes.target volumes.read_only volumes.image volumes.bind.create_host_path
	volumes.tmpfs.size volumes.volume.subpath`)

// harmlessKeys change nothing that a program can observe with Docker Compose, or only its speed.
var harmlessKeys = strings.Fields(`annotations attach labels label_file logging isolation
	cpu_shares mem_reservation mem_swappiness
	build.labels build.cache_from build.cache_to build.provenance build.sbom build.isolation
	deploy.mode deploy.labels deploy.update_config deploy.rollback_config deploy.placement deploy.endpoint_mode
	deploy.resources.reservations.cpus deploy.resources.reservations.memory
	deploy.restart_policy.delay deploy.restart_policy.window
	develop.watch.initial_sync healthcheck.start_period healthcheck.start_interval
	ports.name ports.mode ports.app_protocol
	volumes.consistency volumes.bind.selinux volumes.volume.labels`)

// unusedKeys returns the keys of a service that none of the known ones stands for, each once.
func (r *reader) unusedKeys(s types.ServiceConfig, known []string) (keys []string) {
	var visit func(prefix string, parent reflect.Value)
	visit = func(prefix string, parent reflect.Value) {
		eachField(parent, func(name string, value reflect.Value) {
			key := prefix + name
			switch {
			case !isSet(value), slices.Contains(known, key):
			case slices.ContainsFunc(known, func(other string) bool { return strings.HasPrefix(other, key+".") }):
				for _, inner := range structures(value) {
					visit(key+".", inner)
				}
			case !r.holdsAnyway(s, key, parent.Interface()):
				keys = appendNew(keys, key)
			}
		})
	}
	visit("", reflect.ValueOf(s))
	slices.Sort(keys)
	return keys
}

// holdsAnyway reports whether a key that is not translated asks for what happens here anyway. parent is the structure
// that has the key.
func (r *reader) holdsAnyway(s types.ServiceConfig, key string, parent any) bool {
	switch p := parent.(type) {
	case types.ServiceDependency: // a replaced database stays reachable while it is updated
		return !slices.ContainsFunc(sortedKeys(s.DependsOn), func(name string) bool {
			return s.DependsOn[name].Restart && r.roles[name] == "" && !isImplied(s, name)
		})
	case types.ServiceSecretConfig: // a file keeps its owner and mode with Docker Compose, too
		return r.project.Secrets[p.Source].File != ""
	case types.ServiceConfigObjConfig:
		return r.project.Configs[p.Source].File != ""
	case types.ServiceVolumeBind:
		return key == "volumes.bind.propagation" && strings.HasSuffix(p.Propagation, "private")
	case types.ServiceVolumeTmpfs:
		return p.Mode&0o777 == 0o777
	case types.ServiceNetworkConfig:
		return key == "networks.ipv4_address" && r.renamed[p.Ipv4Address]
	}
	switch key {
	case "platform":
		return slices.Contains(strings.Split(s.Platform, "/"), runtime.GOARCH)
	case "pull_policy":
		return s.PullPolicy == types.PullPolicyMissing || s.PullPolicy == types.PullPolicyIfNotPresent ||
			r.builderOf(s) != nil && (s.PullPolicy == types.PullPolicyBuild || s.PullPolicy == types.PullPolicyNever)
	}
	return false
}

// isImplied reports whether links or a shared namespace make a service depend on another one. compose-go sets restart
// for these, which the user has not written.
func isImplied(s types.ServiceConfig, other string) bool {
	return slices.Contains([]string{s.NetworkMode, s.Ipc, s.Pid, s.Uts, s.Cgroup}, types.ServicePrefix+other) ||
		slices.ContainsFunc(s.Links, func(link string) bool { return link == other || strings.HasPrefix(link, other+":") })
}

// noteUnusedKeys notes the keys of apps that have no effect here, each once with all its services.
func (r *reader) noteUnusedKeys(apps []project.App) {
	services := map[string][]string{}
	for _, app := range apps {
		s := r.project.Services[r.serviceOf(app.Name)]
		for _, key := range r.unusedKeys(s, slices.Concat(translatedKeys, harmlessKeys)) {
			services[key] = append(services[key], s.Name)
		}
		r.noteUnusedValues(s)
	}
	for _, key := range sortedKeys(services) {
		r.note(r.lines.findInner(services[key][0], key), "%s of %s has no effect here", key, shorten(services[key]))
	}
}

var restartPolicies = []string{"", "no", "always", "on-failure", "unless-stopped"}

// noteUnusedValues notes the values of translated keys that have no effect here.
func (r *reader) noteUnusedValues(s types.ServiceConfig) {
	at := func(key string) place { return r.lines.find(s.Name, key, "") }
	if s.NetworkMode == "host" {
		r.note(at("network_mode"), "%s runs in the network of the environment, not in the one of this machine", s.Name)
	} else if s.NetworkMode != "" {
		r.note(at("network_mode"), "%s runs in the network of the environment, not with network_mode %s",
			s.Name, s.NetworkMode)
	}
	for _, option := range s.SecurityOpt {
		if !strings.HasPrefix(option, "no-new-privileges") {
			r.note(r.lines.find(s.Name, "security_opt", option), "%s runs without the option %s", s.Name, option)
		}
	}
	if policy, attempts, _ := strings.Cut(s.Restart, ":"); !slices.Contains(restartPolicies, policy) {
		r.note(at("restart"), "restart of %s must be one of %s; on-failure is used", s.Name,
			strings.Join(restartPolicies[1:], ", "))
	} else if attempts != "" {
		r.note(at("restart"), "%s starts again after each failure, not only %s times", s.Name, attempts)
	}
	if s.Hostname != "" && !label.MatchString(s.Hostname) {
		r.note(at("hostname"), "hostname in %s returns the name of its pod, not %s. To set it, use only lower-case "+
			"letters, digits and dashes", s.Name, s.Hostname)
	}
}

func isSet(value reflect.Value) bool {
	return !value.IsZero() && (value.Kind() != reflect.Slice && value.Kind() != reflect.Map || value.Len() > 0)
}

// structures returns the structure that a value is or points to, or those of a list or a map.
func structures(value reflect.Value) (list []reflect.Value) {
	switch value.Kind() {
	case reflect.Struct:
		return append(list, value)
	case reflect.Pointer:
		return structures(value.Elem())
	case reflect.Slice, reflect.Map:
		for _, item := range value.Seq2() {
			list = append(list, structures(item)...)
		}
	}
	return list
}

// eachField visits the keys of a structure with their values, also those of embedded structures.
func eachField(service reflect.Value, visit func(key string, value reflect.Value)) {
	for i := range service.NumField() {
		field := service.Type().Field(i)
		key, options, _ := strings.Cut(field.Tag.Get("yaml"), ",")
		switch {
		case field.Anonymous:
			eachField(service.Field(i), visit)
		case key == "-" || strings.HasPrefix(key, "#") || strings.Contains(options, "inline"):
		default:
			visit(key, service.Field(i))
		}
	}
}
