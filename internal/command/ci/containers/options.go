package containers

import (
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"

	"github.com/kballard/go-shellquote"
	"github.com/spf13/pflag"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/project"
)

// The options of `docker run` that a workflow can have. Any other one is an error.
var (
	// inner options affect only the container.
	inner = strings.Fields(`add-host cap-drop cpu-period cpu-quota cpu-shares cpus cpuset-cpus cpuset-mems dns dns-option
		dns-search domainname entrypoint expose group-add health-cmd health-interval health-retries health-start-interval
		health-start-period health-timeout hostname init interactive memory memory-reservation memory-swap
		memory-swappiness no-healthcheck pids-limit platform pull read-only shm-size stop-signal stop-timeout sysctl tmpfs
		tty ulimit user workdir`)
	// ignored options concern what pawskind decides: the name, the logs and the end of the container.
	ignored = strings.Fields(`detach log-driver log-opt name network-alias restart rm`)
	// checked options depend on their value.
	checked = strings.Fields(`cap-add cgroupns env gpus ipc label mount net network oom-kill-disable pid privileged publish
		runtime security-opt userns uts volume`)

	switches   = strings.Fields(`detach init interactive no-healthcheck oom-kill-disable privileged read-only rm tty`)
	shorthands = map[string]string{
		"cpu-shares": "c", "detach": "d", "env": "e", "hostname": "h", "interactive": "i", "label": "l", "memory": "m",
		"publish": "p", "tty": "t", "user": "u", "volume": "v", "workdir": "w",
	}
	// harmless are values of checked options that give no right.
	harmless = strings.Fields(`cgroupns=private ipc=none ipc=private ipc=shareable network=bridge network=none
		oom-kill-disable=false privileged=false security-opt=no-new-privileges security-opt=no-new-privileges:true
		security-opt=no-new-privileges=true userns=keep-id`)
	// rights are values of checked options that need consent.
	rights = strings.Fields(`cgroupns=host network=host oom-kill-disable=true pid=host security-opt=apparmor:unconfined
		security-opt=apparmor=unconfined security-opt=label:disable security-opt=label=disable
		security-opt=seccomp:unconfined security-opt=seccomp=unconfined security-opt=systempaths=unconfined userns=host
		uts=host`)
)

// sharedMemory replaces the shared memory of the host, which workflows ask for because browsers need more than 64 MB.
const sharedMemory = "--shm-size=2g"

// request collects the arguments and the wants of one container.
type request struct {
	job        *Job
	engineRoot string
	service    bool

	args  []string
	wants []consent.Want
	// mounted are the parts of the job's folder that the container can change.
	mounted []string
}

// read adds the volumes and the options of a container. It continues after an error.
func (r *request) read(c Container) (failed error) {
	for _, volume := range c.Volumes {
		failed = errors.Join(failed, r.volume(volume))
	}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	for _, name := range slices.Concat(inner, ignored, checked) {
		if slices.Contains(switches, name) {
			flags.BoolP(name, shorthands[name], false, "")
		} else {
			flags.StringP(name, shorthands[name], "", "")
		}
	}
	words, err := shellquote.Split(c.Options)
	if err == nil {
		err = flags.ParseAll(words, func(flag *pflag.Flag, value string) error {
			failed = errors.Join(failed, r.option(flag.Name, value))
			return nil
		})
	}
	if err == nil && flags.NArg() > 0 {
		err = fmt.Errorf("%q is not an option", flags.Arg(0))
	}
	if err != nil {
		err = fmt.Errorf("pawskind does not pass these options to a container: %w", err)
	}
	return errors.Join(failed, err)
}

func (r *request) want(kind consent.Kind, what string) {
	r.wants = append(r.wants, consent.Want{Kind: kind, What: what, Service: r.job.key})
}

// option adds one option in the form --name=value, in which no value can be read as another option.
func (r *request) option(name, value string) error {
	if name == "net" {
		name = "network"
	}
	key, _, assigns := strings.Cut(value, "=")
	switch option := name + "=" + value; {
	case slices.Contains(inner, name), slices.Contains(harmless, option), name == "env" && assigns,
		name == "label" && !strings.Contains(key, "."), name == "cap-add" && project.UsualCapability(value):
	case slices.Contains(ignored, name), option == "network=host" && !r.service,
		name == "env",   // the engine would take the value from the user's environment
		name == "label": // pawskind, kind and Compose recognize their containers by labels with dots
		return nil
	case option == "ipc=host":
		r.args = slices.Insert(r.args, 0, sharedMemory)
		return nil
	case name == "volume":
		return r.volume(value)
	case name == "mount":
		return r.mount(value)
	case name == "publish":
		value = r.publish(value)
	case name == "cap-add":
		r.want(consent.Privilege, strings.TrimPrefix(strings.ToUpper(value), "CAP_"))
	case option == "privileged=true":
		r.want(consent.Privilege, name)
	case slices.Contains(rights, option), name == "gpus", option == "runtime=nvidia":
		r.want(consent.Privilege, option)
	default:
		return fmt.Errorf("pawskind does not pass the option --%s to a container", option)
	}
	r.args = append(r.args, "--"+name+"="+value)
	return nil
}

// publish returns the value of --publish with an address. The default is loopback, as for the key ports.
func (r *request) publish(value string) string {
	parts := strings.Split(value, ":")
	if len(parts) <= 2 {
		return "127.0.0.1" + strings.Repeat(":", 3-len(parts)) + value
	}
	address := strings.Trim(strings.Join(parts[:len(parts)-2], ":"), "[]")
	if !net.ParseIP(address).IsLoopback() {
		r.want(consent.Port, value)
	}
	return value
}
