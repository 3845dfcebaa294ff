package compose

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/docker/go-units"

	"github.com/paws360/pawskind/internal/host/project"
)

// volumes returns the volumes and mounts of a service. Files outside of the project are among its files, because only
// folders can be mounted into the nodes.
func (r *reader) volumes(s types.ServiceConfig, visited ...string) []project.Volume {
	r.budget.Steps(volumeSteps * (1 + len(s.Volumes)))
	list := r.watched(s)
	for _, v := range s.Volumes {
		volume := project.Volume{Target: v.Target, ReadOnly: v.ReadOnly}
		at := r.lines.find(s.Name, "volumes", v.Target)
		switch v.Type {
		case types.VolumeTypeBind:
			if !r.bind(&volume, v, at, s.Name) {
				continue
			}
		case types.VolumeTypeVolume:
			if !r.named(&volume, v, at, s.Name) {
				continue
			}
		case types.VolumeTypeTmpfs:
			volume.Memory = true
			if v.Tmpfs != nil {
				volume.Bytes = int64(v.Tmpfs.Size)
			}
		default:
			r.note(at, "%s runs without the %s volume at %s", s.Name, v.Type, v.Target)
			continue
		}
		list = append(list, volume)
	}
	for _, from := range s.VolumesFrom {
		service, mode, _ := strings.Cut(strings.TrimPrefix(from, types.ContainerPrefix), ":")
		if other, found := r.project.Services[service]; found && service != s.Name && !slices.Contains(visited, service) {
			for _, v := range r.volumes(other, append(visited, s.Name)...) {
				v.ReadOnly = v.ReadOnly || mode == "ro"
				list = append(list, v)
			}
		} else if !found {
			r.note(r.lines.find(s.Name, "volumes_from", from), "%s runs without the volumes of the container %s",
				s.Name, service)
		}
	}
	for _, word := range s.Tmpfs {
		target, options, _ := strings.Cut(word, ":")
		list = append(list, project.Volume{Target: target, Memory: true, Bytes: sizeOption(options)})
		if others := slices.DeleteFunc(strings.Split(options, ","), usualTmpfs.MatchString); len(others) > 0 {
			r.note(r.lines.find(s.Name, "tmpfs", target), "%s has %s without the options %s", s.Name, target,
				strings.Join(others, ","))
		}
	}
	if s.ShmSize > 0 {
		list = append(list, project.Volume{Target: "/dev/shm", Memory: true, Bytes: int64(s.ShmSize)})
	}
	return lastOfEachTarget(append(list, r.fileMounts(s)...))
}

// usualTmpfs matches the options of a tmpfs that are translated, or that a folder in memory has anyway.
var usualTmpfs = regexp.MustCompile(`^(|rw|exec|size=.*|mode=[01]*777)$`)

// bind fills in a folder or file of this machine. It returns false if the service does not get it.
func (r *reader) bind(volume *project.Volume, v types.ServiceVolumeConfig, at place, service string) bool {
	source := project.Resolve(v.Source)
	info, err := os.Stat(source)
	switch {
	case strings.HasSuffix(v.Source, ".sock") && readsLabels(r.project.Services[service]):
		return false // routeByLabels gives it the routes
	case strings.HasSuffix(v.Source, ".sock") || err == nil && info.Mode()&os.ModeSocket != 0:
		r.note(at, "%s runs without %s: programs in the cluster cannot control this machine", service, v.Source)
		r.noteBehindProxy(at, service)
		return false
	case !project.Within(r.real, source) && (project.IsHostFolder(v.Source) || project.IsHostFolder(source)):
		r.note(at, "%s runs without %s of this machine", service, v.Source)
		return false
	case err == nil && !info.IsDir() && !project.Within(r.real, source), err != nil && isTimeZone(v.Source):
		return false // files and fileMounts have it
	case err != nil && v.Bind != nil && !bool(v.Bind.CreateHostPath):
		r.note(at, "%s does not exist, so %s gets an empty folder. Docker Compose would refuse to start it",
			r.relative(v.Source), service)
	}
	volume.Source = source
	return true
}

// labelProxy matches the reverse proxies that ask the container engine for the labels of other services.
var labelProxy = regexp.MustCompile(`(^|/)(traefik|nginx-proxy|docker-gen|caddy-docker-proxy|dockergen)([:@]|$)`)

// proxyLabel matches the labels from which such a proxy reads a route.
var proxyLabel = regexp.MustCompile(`^(traefik\.(http|tcp|udp|frontend)\.|caddy)`)

// noteBehindProxy notes the services that only a reverse proxy would make reachable, if it could read labels.
func (r *reader) noteBehindProxy(at place, service string) {
	behind := slices.DeleteFunc(r.names(), func(name string) bool {
		s := r.project.Services[name]
		routed := s.Environment["VIRTUAL_HOST"] != nil || slices.ContainsFunc(sortedKeys(s.Labels), proxyLabel.MatchString)
		return !routed || len(s.Ports) > 0 || name == service
	})
	if len(behind) > 0 && labelProxy.MatchString(r.project.Services[service].Image) {
		r.note(at, "%s finds no routes in labels. To open these services directly, give them ports: %s", service,
			shorten(behind))
	}
}

// isTimeZone reports whether a mount only passes on the time zone of the host, which some hosts keep elsewhere.
func isTimeZone(source string) bool {
	return source == "/etc/localtime" || source == "/etc/timezone" || project.Within("/usr/share/zoneinfo", source)
}

// named fills in a volume that the Compose file names, or one without a name. It returns false if the service does not
// get it.
func (r *reader) named(volume *project.Volume, v types.ServiceVolumeConfig, at place, service string) bool {
	if v.Volume != nil {
		volume.SubPath, volume.Empty = v.Volume.Subpath, v.Volume.NoCopy
	}
	if v.Source == "." || v.Source == ".." || volume.SubPath != "" && !filepath.IsLocal(volume.SubPath) {
		r.note(at, "%s runs without the volume at %s: its name or its subpath leads out of it", service, v.Target)
		return false
	}
	config := r.project.Volumes[v.Source]
	switch device := config.DriverOpts["device"]; {
	case filepath.IsAbs(device) && strings.Contains(config.DriverOpts["o"], "bind"):
		v.Source = device
		return r.bind(volume, v, at, service)
	case device != "", config.Driver != "" && config.Driver != "local":
		r.note(at, "The volume %s is a folder on this machine, not the storage that its driver offers", v.Source)
	}
	volume.Name = v.Source
	return true
}

// fileMounts returns the secrets and configs that are files of the project. They are mounted, so that edits are seen.
func (r *reader) fileMounts(s types.ServiceConfig) []project.Volume {
	var list []project.Volume
	add := func(object types.FileObjectConfig, target string) {
		if r.inProject(object.File) {
			list = append(list, project.Volume{Target: target, Source: project.Resolve(object.File), ReadOnly: true})
		}
	}
	for _, secret := range s.Secrets {
		add(types.FileObjectConfig(r.project.Secrets[secret.Source]), secretTarget(secret))
	}
	for _, config := range s.Configs {
		add(types.FileObjectConfig(r.project.Configs[config.Source]), configTarget(config))
	}
	return list
}

// lastOfEachTarget removes volumes that a later one covers, as Docker Compose does.
func lastOfEachTarget(volumes []project.Volume) []project.Volume {
	var kept []project.Volume
	for i, v := range volumes {
		same := func(later project.Volume) bool { return filepath.Clean(later.Target) == filepath.Clean(v.Target) }
		if !slices.ContainsFunc(volumes[i+1:], same) {
			kept = append(kept, v)
		}
	}
	return kept
}

// sizeOption returns the size in the options of a tmpfs, such as "size=64m,mode=1777".
func sizeOption(options string) int64 {
	for option := range strings.SplitSeq(options, ",") {
		if text, found := strings.CutPrefix(option, "size="); found {
			if size, err := units.RAMInBytes(text); err == nil {
				return size
			}
			size, _ := strconv.ParseInt(text, 10, 64)
			return size
		}
	}
	return 0
}

// relative returns a path as the user knows it.
func (r *reader) relative(file string) string {
	if project.Within(r.root, file) {
		if name, err := filepath.Rel(r.root, file); err == nil {
			return name
		}
	}
	return file
}
