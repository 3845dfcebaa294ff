package nodeimage

import (
	"os"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/host/engine"
)

// Host describes limits of the host that the nodes' configuration must take into account.
type Host struct {
	// CgroupV1 is set if the host uses cgroup v1, which the kubelet refuses by default.
	CgroupV1 bool
	// NoSysResource is set if even root lacks CAP_SYS_RESOURCE, so that no process can lower its OOM
	// score.
	NoSysResource bool
}

// DetectHost returns the limits of the machine on which an engine runs its containers.
func DetectHost(e *engine.Engine) Host {
	h := Host{CgroupV1: e.CgroupVersion == "1"}
	if status, err := os.ReadFile("/proc/self/status"); err == nil {
		h.NoSysResource = lacksSysResource(string(status))
	}
	return h
}

// lacksSysResource reads the capability bounding set in /proc/PID/status.
func lacksSysResource(status string) bool {
	const sysResource = 24
	_, rest, found := strings.Cut(status, "CapBnd:")
	if !found {
		return false
	}
	word, _, _ := strings.Cut(strings.TrimSpace(rest), "\n")
	set, err := strconv.ParseUint(word, 16, 64)
	return err == nil && set>>sysResource&1 == 0
}

// KindPatches returns patches for kind's configuration: those that this host needs, and those that
// make every cluster faster.
func KindPatches(e *engine.Engine) (kubeadmPatches, containerdPatches []string) {
	return DetectHost(e).KindPatches()
}

// KindPatches returns the patches for the given host.
func (h Host) KindPatches() (kubeadmPatches, containerdPatches []string) {
	kubeadmPatches = []string{controlPlanePatch, restartPatch, slowStartPatch, keysPatch, memoryPatch}
	if h.CgroupV1 {
		kubeadmPatches = append(kubeadmPatches, "kind: KubeletConfiguration\nfailCgroupV1: false\n")
	}
	if h.NoSysResource {
		containerdPatches = append(containerdPatches,
			"[plugins.\"io.containerd.grpc.v1.cri\"]\n  restrict_oom_score_adj = true\n")
	}
	return kubeadmPatches, containerdPatches
}

// restartPatch limits the kubelet's delay before it restarts a container. By default the delay
// starts at ten seconds and grows to five minutes, which is how long a repeatedly killed database
// would be down.
const restartPatch = `kind: KubeletConfiguration
crashLoopBackOff:
  maxContainerRestartPeriod: 3s
`

// slowStartPatch gives the API server more than kubeadm's minute for its first answer. kind's own node image unpacks
// the control plane's images in that time, which a busy machine does not manage.
const slowStartPatch = `kind: InitConfiguration
apiVersion: kubeadm.k8s.io/v1beta4
timeouts:
  kubernetesAPICall: 4m
`

// controlPlanePatch speeds up a cluster with one control plane node, which all clusters here have.
// The controller manager and the scheduler need no leader election: it took four seconds at every
// start and caused two writes a second. The controller manager's request limit took another four
// seconds.
//
// kind merges the patch into its own configuration, where a list replaces a list. That is why
// enable-hostpath-provisioner from kind's list is repeated here.
const controlPlanePatch = `kind: ClusterConfiguration
apiVersion: kubeadm.k8s.io/v1beta4
controllerManager:
  extraArgs:
  - {name: enable-hostpath-provisioner, value: "true"}
  - {name: leader-elect, value: "false"}
  - {name: kube-api-qps, value: "500"}
  - {name: kube-api-burst, value: "1000"}
scheduler:
  extraArgs:
  - {name: leader-elect, value: "false"}
  - {name: kube-api-qps, value: "500"}
  - {name: kube-api-burst, value: "1000"}
`

// keysPatch makes kubeadm generate ECDSA keys. It needs about 15, and RSA takes 0.2 s for each.
const keysPatch = `kind: ClusterConfiguration
apiVersion: kubeadm.k8s.io/v1beta4
encryptionAlgorithm: ECDSA-P256
`

// memoryPatch lets the heaps of the control plane grow by half before a garbage collection, not to twice their size. In
// contrast to a memory limit, that also suits a cluster with many objects.
const memoryPatch = `kind: ClusterConfiguration
apiVersion: kubeadm.k8s.io/v1beta4
apiServer:
  extraEnvs: [{name: GOGC, value: "50"}]
controllerManager:
  extraEnvs: [{name: GOGC, value: "50"}]
`
