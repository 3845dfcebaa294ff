package compose

import (
	"reflect"
	"runtime"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// effect is what becomes of a key of a service.
type effect string

const (
	// translated keys have the same effect as with Docker Compose.
	translated effect = "translated"
	// withoutEffect are keys that change nothing for the programs of a service here.
	withoutEffect effect = "without effect"
	// noted keys change something with Docker Compose and nothing here. The user reads a note.
	noted effect = "noted"
	// refused keys mean that the service does not run. The user reads why.
	refused effect = "refused"
)

// fields has all keys of a service. A test fails if the library knows another one.
var fields = map[string]effect{
	"annotations": withoutEffect, "attach": withoutEffect, "blkio_config": noted, "build": translated,
	"cap_add": translated, "cap_drop": translated, "cgroup": noted, "cgroup_parent": withoutEffect,
	"command": translated, "configs": translated, "container_name": translated, "cpu_count": noted,
	"cpu_percent": noted, "cpu_period": noted, "cpu_quota": noted, "cpu_rt_period": noted, "cpu_rt_runtime": noted,
	"cpu_shares": withoutEffect, "cpus": translated, "cpuset": noted, "credential_spec": noted,
	"depends_on": translated, "deploy": translated, "develop": translated, "device_cgroup_rules": noted,
	"devices": noted, "dns": noted, "dns_opt": noted, "dns_search": noted, "dockerfile": withoutEffect,
	"domainname": noted, "entrypoint": translated, "env_file": translated, "environment": translated,
	"expose": translated, "extends": translated, "external_links": noted, "extra_hosts": translated, "gpus": noted,
	"group_add": translated, "healthcheck": translated, "hostname": translated, "image": translated,
	"init": translated, "ipc": noted, "isolation": withoutEffect, "label_file": withoutEffect,
	"labels": withoutEffect, "links": translated, "log_driver": withoutEffect, "log_opt": withoutEffect,
	"logging": withoutEffect, "mac_address": noted, "mem_limit": translated, "mem_reservation": withoutEffect,
	"mem_swappiness": withoutEffect, "memswap_limit": withoutEffect, "models": noted, "name": translated,
	"net": withoutEffect, "network_mode": translated, "networks": translated, "oom_kill_disable": withoutEffect,
	"oom_score_adj": withoutEffect, "pid": noted, "pids_limit": withoutEffect, "platform": noted, "ports": translated,
	"post_start": noted, "pre_start": noted, "pre_stop": noted, "privileged": translated, "profiles": translated,
	"provider": refused, "pull_policy": withoutEffect, "pull_refresh_after": withoutEffect, "read_only": translated,
	"restart": translated, "runtime": noted, "scale": translated, "secrets": translated, "security_opt": translated,
	"shm_size": translated, "stdin_open": translated, "stop_grace_period": translated, "stop_signal": noted,
	"storage_opt": withoutEffect, "sysctls": translated, "tmpfs": translated, "tty": translated,
	"ulimits": withoutEffect, "umask": noted, "use_api_socket": noted, "user": translated, "userns_mode": noted,
	"uts": noted, "volume_driver": withoutEffect, "volumes": translated, "volumes_from": translated,
	"working_dir": translated,
}

// noteFields notes the keys of a service that have no effect here but would with Docker Compose.
func (r *reader) noteFields(s types.ServiceConfig) {
	eachField(reflect.ValueOf(s), func(key string, value reflect.Value) {
		if key == "platform" && strings.HasSuffix(value.String(), runtime.GOARCH) {
			return
		}
		if fields[key] == noted && isSet(value) {
			r.note(r.lines.find(s.Name, key, ""), "%s of %s has no effect here", key, s.Name)
		}
	})
	r.noteInnerFields(s)
	if s.NetworkMode == "host" {
		r.note(r.lines.find(s.Name, "network_mode", ""),
			"%s runs in the network of the environment, not in the one of this machine", s.Name)
	}
}

// innerFields are the keys below build and deploy that are translated, or change only speed, names and Swarm's placing.
var innerFields = map[string]string{
	"build": "context dockerfile dockerfile_inline args target additional_contexts secrets labels tags cache_from " +
		"cache_to no_cache no_cache_filter pull provenance sbom ulimits isolation",
	"deploy": "replicas resources restart_policy mode labels update_config rollback_config placement endpoint_mode",
}

// noteInnerFields notes the keys and values below those of a service that have no effect here.
func (r *reader) noteInnerFields(s types.ServiceConfig) {
	for key, part := range map[string]any{"build": s.Build, "deploy": s.Deploy} {
		inner := reflect.ValueOf(part)
		if inner.IsNil() {
			continue
		}
		eachField(inner.Elem(), func(name string, value reflect.Value) {
			if isSet(value) && !slices.Contains(strings.Fields(innerFields[key]), name) {
				r.note(r.lines.find(s.Name, key, name), "%s.%s of %s has no effect here", key, name, s.Name)
			}
		})
	}
	if s.Deploy != nil && s.Deploy.Resources.Reservations != nil && len(s.Deploy.Resources.Reservations.Devices) > 0 {
		r.note(r.lines.find(s.Name, "deploy", "devices"), "%s runs without the devices that it reserves", s.Name)
	}
	for _, option := range s.SecurityOpt {
		if !strings.HasPrefix(option, "no-new-privileges") {
			r.note(r.lines.find(s.Name, "security_opt", option), "%s runs without the option %s", s.Name, option)
		}
	}
	if policy, _, _ := strings.Cut(s.Restart, ":"); !slices.Contains(restartPolicies, policy) {
		r.note(r.lines.find(s.Name, "restart", ""), "restart of %s must be one of %s; on-failure is used", s.Name,
			strings.Join(restartPolicies[1:], ", "))
	}
}

var restartPolicies = []string{"", "no", "always", "on-failure", "unless-stopped"}

func isSet(value reflect.Value) bool {
	return !value.IsZero() && (value.Kind() != reflect.Slice && value.Kind() != reflect.Map || value.Len() > 0)
}

// eachField visits the keys of a service with their values, also those of embedded structures.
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
