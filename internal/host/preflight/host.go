package preflight

import (
	"strings"

	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// judgeRootless refuses an engine without root that kind cannot use, or that cannot publish the project's ports.
func judgeRootless(f Facts) []Finding {
	if f.EngineState != EngineWorks || !f.Engine.Rootless {
		return nil
	}
	refuse := func(p *problem.Problem) []Finding { return []Finding{{Error, p}} }
	e := f.Engine
	if e.CgroupVersion == "1" {
		return refuse(problem.New(problem.EngineRootless, "%s runs without root, and this system has cgroup v1, where "+
			"such an engine cannot limit containers", e.Kind))
	}
	if len(e.Undelegated) > 0 {
		return refuse(problem.New(problem.EngineRootless, "%s runs without root, and systemd does not delegate the cgroup "+
			"controllers %s to it", e.Kind, strings.Join(e.Undelegated, ", ")).
			Do("Add Delegate=yes under [Service] with: sudo systemctl edit user@.service. Then log in again"))
	}
	for _, p := range f.Ports {
		if p.Number < f.FirstOpenPort && !e.InMachine {
			return refuse(problem.New(problem.EngineRootless, "%s runs without root, so it cannot publish port %d of %s",
				e.Kind, p.Number, p.Purpose).
				Do("Set %s in %s, or run: sudo sysctl net.ipv4.ip_unprivileged_port_start=%d", p.Key, project.File, p.Number))
		}
	}
	return []Finding{{Warning, problem.New(problem.EngineRootless, "%s runs without root: pawskind is only tested "+
		"with root, and kind needs further settings of the system for that", e.Kind)}}
}

// judgeFolders judges the file systems of the project and of its data.
func judgeFolders(f Facts) []Finding {
	var found []Finding
	if f.DataSystem != "" {
		found = append(found, Finding{Error, problem.New(problem.FolderUnfit,
			"the data folder is on a %s file system, whose owners and locks PostgreSQL cannot rely on", f.DataSystem).
			Do("Remove the setting dataIn, so that the data goes to a volume, or choose another dataDir")})
	}
	if f.ProjectSystem == datadir.WindowsDrive {
		found = append(found, Finding{Warning, problem.New(problem.FolderUnfit,
			"the project is on a drive of Windows: pawskind dev and apps with mounted sources do not notice saved files")})
	}
	return found
}
