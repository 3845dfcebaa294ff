package workspace

import (
	"fmt"
	"maps"
	"strings"
)

// exemptions are the keys that need neither an effect nor a note, with their inner keys. Without kinds, that holds for
// apps and databases.
var exemptions = []struct{ kinds, keys, reason string }{
	{
		keys: "annotations labels label_file build.labels build.provenance build.sbom volumes.volume.labels ports.name " +
			"ports.app_protocol",
		reason: "They describe a service. Its programs do not see them.",
	},
	{keys: "attach logging", reason: "They say where Docker puts the output."},
	{
		keys: "cpu_shares mem_reservation mem_swappiness deploy.resources.reservations.memory build.cache_from " +
			"build.cache_to volumes.consistency",
		reason: "They change only speed, and neither limit nor guarantee anything.",
	},
	{
		keys: "deploy.mode deploy.labels deploy.update_config deploy.rollback_config deploy.placement ports.mode " +
			"deploy.endpoint_mode deploy.resources.reservations.cpus deploy.restart_policy.delay " +
			"deploy.restart_policy.window build.secrets.uid build.secrets.gid build.secrets.mode isolation build.isolation",
		reason: "Docker Compose ignores them, too: they are for Swarm or Windows.",
	},
	{
		keys: "healthcheck.start_period healthcheck.start_interval develop.watch.initial_sync volumes.bind.selinux",
		reason: "Their purpose is always met: a start may take any time and is checked every 3 s, a mount has the " +
			"current files, and the nodes may read it.",
	},
	{
		kinds:  "postgres redis",
		keys:   "restart deploy.restart_policy healthcheck init stop_signal stop_grace_period tty stdin_open working_dir",
		reason: "The operator starts, checks, restarts and stops the members.",
	},
	{
		kinds:  "postgres redis",
		keys:   "user group_add read_only cap_drop security_opt",
		reason: "The operator confines the members, and gives them their files. Clients do not see that.",
	},
	{
		kinds: "postgres redis",
		keys: "volumes.read_only volumes.bind volumes.volume volumes.tmpfs volumes.image volumes.source configs.uid " +
			"configs.gid configs.mode secrets.uid secrets.gid secrets.mode depends_on.condition depends_on.required " +
			"depends_on.restart develop.watch",
		reason: "They are details of the data volume, which the operator provides, or of a mount, a dependency or a " +
			"rule that has a note as a whole.",
	},
	{kinds: "postgres redis", keys: "expose", reason: "With Docker Compose, it only documents the port."},
	{kinds: "redis", keys: "shm_size", reason: "Redis uses no shared memory."},
}

// sample has the keys of a service without and with the key that is tested. IMAGE and PORT stand for those of the
// service. If whole is set, the sample also stands for the inner keys.
type sample struct {
	without, with string
	whole         bool
}

// sampleFiles and sampleRest are what the samples refer to.
var sampleFiles = map[string]string{
	"pawskind.yaml": "compose: compose.yaml\n",
	"own.env":       "REDIS_ARGS=--maxclients 5\n",
	"base.yaml":     "services: {base: {hostname: base}}",
	"one.txt":       "1",
	"src/main.py":   "",
}

const sampleRest = `  other: {image: other, volumes: ["one:/one"], networks: [default, back]}
  tagged: {image: "tagged:1"}
volumes: {one: {}, two: {}}
networks: {back: {}}
secrets: {one: {file: one.txt}, two: {environment: HOME}}
configs: {one: {file: one.txt}, two: {content: "2"}}
models: {llm: {model: ai/small}}
`

var samples = merge(map[string]sample{
	"blkio_config":        {with: "blkio_config: {weight: 300}", whole: true},
	"cap_add":             {with: "cap_add: [NET_ADMIN]"},
	"cap_drop":            {with: "cap_drop: [ALL]"},
	"cgroup":              {with: "cgroup: host"},
	"cgroup_parent":       {with: "cgroup_parent: shop"},
	"command":             {with: "command: [/own.sh]"},
	"container_name":      {with: "container_name: shop-it"},
	"cpu_count":           {with: "cpu_count: 2"},
	"cpu_percent":         {with: "cpu_percent: 50"},
	"cpu_period":          {with: "cpu_period: 1000"},
	"cpu_quota":           {with: "cpu_quota: 1000"},
	"cpu_rt_period":       {with: "cpu_rt_period: 1000"},
	"cpu_rt_runtime":      {with: "cpu_rt_runtime: 1000"},
	"cpus":                {with: "cpus: 2"},
	"cpuset":              {with: "cpuset: '0'"},
	"credential_spec":     {with: "credential_spec: {file: a.json}", whole: true},
	"device_cgroup_rules": {with: "device_cgroup_rules: ['c 1:3 mr']"},
	"devices":             {with: "devices: [/dev/kvm]", whole: true},
	"dns":                 {with: "dns: 10.0.0.1"},
	"dns_opt":             {with: "dns_opt: [use-vc]"},
	"dns_search":          {with: "dns_search: example.com"},
	"domainname":          {with: "domainname: example.com"},
	"entrypoint":          {with: "entrypoint: [/own.sh]"},
	"env_file":            {with: "env_file: own.env", whole: true},
	"environment":         {with: "environment: {OWN: a}"},
	"expose":              {with: "expose: [81]"},
	"extends":             {with: "extends: {file: base.yaml, service: base}", whole: true},
	"external_links":      {with: "external_links: [foreign]"},
	"extra_hosts":         {with: "extra_hosts: ['a:10.0.0.1']"},
	"gpus":                {with: "gpus: all", whole: true},
	"group_add":           {with: "group_add: ['4321']"},
	"hostname":            {with: "hostname: own"},
	"image":               {with: "image: 'IMAGE.1'"},
	"init":                {with: "init: true"},
	"ipc":                 {with: "ipc: host"},
	"links":               {with: "links: ['other:second']"},
	"mac_address":         {with: "mac_address: '02:42:ac:11:00:02'"},
	"mem_limit":           {with: "mem_limit: 1g"},
	"memswap_limit":       {with: "memswap_limit: 1g"},
	"models":              {with: "models: [llm]", whole: true},
	"network_mode":        {with: "network_mode: none"},
	"oom_kill_disable":    {with: "oom_kill_disable: true"},
	"oom_score_adj":       {with: "oom_score_adj: 500"},
	"pid":                 {with: "pid: host"},
	"pids_limit":          {with: "pids_limit: 100"},
	"platform":            {with: "platform: linux/s390x"},
	"post_start":          {with: "post_start: [{command: a}]", whole: true},
	"pre_start":           {with: "pre_start: [{command: a}]", whole: true},
	"pre_stop":            {with: "pre_stop: [{command: a}]", whole: true},
	"privileged":          {with: "privileged: true"},
	"profiles":            {with: "profiles: [extra]"},
	"provider":            {with: "provider: {type: foreign}", whole: true},
	"pull_policy":         {with: "pull_policy: always"},
	"pull_refresh_after":  {with: "pull_refresh_after: 1h"},
	"read_only":           {with: "read_only: true"},
	"restart":             {with: "restart: always"},
	"runtime":             {with: "runtime: runsc"},
	"scale":               {with: "scale: 2"},
	"security_opt":        {with: "security_opt: [no-new-privileges]"},
	"shm_size":            {with: "shm_size: 1g"},
	"stdin_open":          {with: "stdin_open: true"},
	"stop_grace_period":   {with: "stop_grace_period: 1m"},
	"stop_signal":         {with: "stop_signal: SIGINT"},
	"storage_opt":         {with: "storage_opt: {size: 1G}"},
	"sysctls":             {with: "sysctls: {net.core.somaxconn: 1024}"},
	"tmpfs":               {with: "tmpfs: [/data]"},
	"tty":                 {with: "tty: true"},
	"ulimits":             {with: "ulimits: {nofile: 1024}", whole: true},
	"umask":               {with: "umask: '0077'"},
	"use_api_socket":      {with: "use_api_socket: true"},
	"user":                {with: "user: '1000'"},
	"userns_mode":         {with: "userns_mode: host"},
	"uts":                 {with: "uts: host"},
	"volumes_from":        {with: "volumes_from: [other]"},
	"working_dir":         {with: "working_dir: /own"},
},
	inner("build", "build: {%s}", "context: .", "context: sub", "dockerfile: Other", "dockerfile_inline: 'FROM IMAGE'",
		"args: {A: b}", "target: first", "additional_contexts: {more: src}", "secrets: [one]", "tags: ['tagged:1']",
		"entitlements: [network.host]", "extra_hosts: ['a:10.0.0.1']", "network: host", "no_cache: true",
		"no_cache_filter: [first]", "platforms: [linux/s390x]", "privileged: true", "pull: true", "shm_size: 1g",
		"ssh: [default]", "ulimits: {nofile: 1024}"),
	inner("configs", "configs: [{%s}]", "source: two", "source: one", "target: /own", "uid: '1'", "gid: '1'",
		"mode: 0500"),
	inner("secrets", "secrets: [{%s}]", "source: two", "source: one", "target: /own", "uid: '1'", "gid: '1'",
		"mode: 0500"),
	map[string]sample{
		"depends_on": {with: "depends_on: [other]"},
		"networks":   {with: "networks: [back]"},
		"develop":    {with: "develop: {watch: [{path: src, action: sync, target: /src}]}"},
	},
	inner("depends_on", "depends_on: {other: {%s}}", "condition: service_healthy", "condition: service_started",
		"required: false", "restart: true"),
	inner("deploy", "deploy: {%s}", "", "replicas: 2"),
	inner("deploy.resources.limits", "deploy: {resources: {limits: {%s}}}", "", "cpus: 2", "memory: 1g", "pids: 100"),
	inner("deploy.resources.reservations", "deploy: {resources: {reservations: {%s}}}", "",
		"devices: [{capabilities: [gpu]}]", "generic_resources: [{discrete_resource_spec: {kind: a, value: 1}}]"),
	inner("deploy.restart_policy", "deploy: {restart_policy: {%s}}", "condition: any", "condition: none",
		"max_attempts: 3"),
	inner("develop.watch", "build: ., develop: {watch: [{%s}]}", "path: src, action: sync, target: /src", "path: sub",
		"action: sync+restart", "target: /own", "ignore: [a]", "include: [a]", "exec: {command: a}"),
	inner("healthcheck", "healthcheck: {%s}", "test: a", "test: b", "interval: 5s", "timeout: 5s",
		"retries: 9", "disable: true"),
	inner("networks", "networks: {default: {%s}}", "", "aliases: [own]", "driver_opts: {a: b}", "gw_priority: 1",
		"interface_name: own", "ipv4_address: 10.0.0.2", "ipv6_address: 'fd00::2'", "link_local_ips: [169.254.0.2]",
		"mac_address: '02:42:ac:11:00:02'", "priority: 1", "use_service_name_alias: false"),
	inner("ports", "ports: [{%s}]", "target: PORT, published: 7000", "target: 81", "published: 7001", "protocol: udp",
		"host_ip: 10.0.0.1"),
	inner("volumes", "volumes: [{%s}]", "type: volume, source: one, target: /data", "source: two", "target: /own",
		"read_only: true"),
	map[string]sample{
		"volumes.type": {
			without: "volumes: [{type: volume, target: /data}]", with: "volumes: [{type: tmpfs, target: /data}]",
		},
		"volumes.image": {with: "volumes: [{type: image, source: a, target: /own, image: {subpath: a}}]", whole: true},
	},
	inner("volumes.bind", "volumes: [{type: bind, source: missing, target: /own, bind: {%s}}]", "",
		"create_host_path: false", "propagation: rshared", "recursive: disabled"),
	inner("volumes.tmpfs", "volumes: [{type: tmpfs, target: /own, tmpfs: {%s}}]", "", "size: 1m", "mode: 0700"),
	inner("volumes.volume", "volumes: [{type: volume, source: one, target: /own, volume: {%s}}]", "", "nocopy: true",
		"subpath: a"),
)

// inner returns samples for the keys inside another one. frame has a verb for them. Each of the entries is added to
// those of base, or replaces the one with its key.
func inner(outer, frame, base string, entries ...string) map[string]sample {
	all := map[string]sample{}
	for _, entry := range entries {
		key, _, _ := strings.Cut(entry, ":")
		with := entry
		for other := range strings.SplitSeq(base, ", ") {
			if other != "" && !strings.HasPrefix(other, key+":") {
				with += ", " + other
			}
		}
		all[outer+"."+key] = sample{without: fmt.Sprintf(frame, base), with: fmt.Sprintf(frame, with), whole: true}
	}
	return all
}

func merge(parts ...map[string]sample) map[string]sample {
	all := map[string]sample{}
	for _, part := range parts {
		maps.Copy(all, part)
	}
	return all
}
