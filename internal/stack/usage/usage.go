// Package usage compares what pods and machines use with their limits.
package usage

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Use is the use of one resource. Its unit is bytes, or millicores.
type Use struct {
	Used int64 `json:"used"`
	// Limit is 0 if there is none.
	Limit int64 `json:"limit,omitempty"`
}

// Percent returns the used part of the limit; 0 without a limit.
func (u Use) Percent() int {
	if u.Limit == 0 {
		return 0
	}
	return int(100 * u.Used / u.Limit)
}

// Pod is the use of a pod.
type Pod struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// CPU is in millicores, and Memory the working set in bytes, which includes recently used files.
	CPU    Use `json:"cpu"`
	Memory Use `json:"memory"`
	// Network is what the pod has received and sent since it started.
	Network Network `json:"-"`
}

// Network are the counters of a pod's network, in bytes, and when they were read.
type Network struct {
	Time           time.Time
	Received, Sent int64
}

// Node is the use of a node and its pods.
type Node struct {
	Name   string `json:"name"`
	CPU    Use    `json:"cpu"`
	Memory Use    `json:"memory"`
	Disk   Use    `json:"disk"`
	// Inotify are instances of file watches, which all containers of a user share.
	Inotify *Use  `json:"inotify,omitempty"`
	Pods    []Pod `json:"pods"`
}

// stats are the parts of the kubelet's answer to /stats/summary that are used here.
type stats struct {
	CPU *struct {
		UsageNanoCores int64 `json:"usageNanoCores"`
	} `json:"cpu"`
	Memory *struct {
		WorkingSetBytes int64 `json:"workingSetBytes"`
		AvailableBytes  int64 `json:"availableBytes"`
	} `json:"memory"`
}

func (s stats) cpu() Use {
	if s.CPU == nil {
		return Use{}
	}
	return Use{Used: s.CPU.UsageNanoCores / 1_000_000}
}

func (s stats) memory() Use {
	if s.Memory == nil {
		return Use{}
	}
	use := Use{Used: s.Memory.WorkingSetBytes}
	if s.Memory.AvailableBytes > 0 { // the kubelet leaves it out for a container without a limit
		use.Limit = s.Memory.WorkingSetBytes + s.Memory.AvailableBytes
	}
	return use
}

// Read reads the kubelet's answer to /stats/summary. CPU limits are not in it.
func Read(summary []byte) (Node, error) {
	var content struct {
		Node struct {
			stats
			NodeName string `json:"nodeName"`
			FS       struct {
				UsedBytes      int64 `json:"usedBytes"`
				AvailableBytes int64 `json:"availableBytes"`
			} `json:"fs"`
		} `json:"node"`
		Pods []struct {
			stats
			PodRef  struct{ Name, Namespace string } `json:"podRef"`
			Network struct {
				Time    time.Time `json:"time"`
				RxBytes int64     `json:"rxBytes"`
				TxBytes int64     `json:"txBytes"`
			} `json:"network"`
		} `json:"pods"`
	}
	if err := json.Unmarshal(summary, &content); err != nil {
		return Node{}, fmt.Errorf("read the use of a node: %w", err)
	}
	disk := content.Node.FS
	node := Node{
		Name: content.Node.NodeName, CPU: content.Node.cpu(), Memory: content.Node.memory(),
		// As df does it: the capacity includes a reserve that cannot be used.
		Disk: Use{disk.UsedBytes, disk.UsedBytes + disk.AvailableBytes},
	}
	for _, p := range content.Pods {
		node.Pods = append(node.Pods, Pod{
			Namespace: p.PodRef.Namespace, Name: p.PodRef.Name, CPU: p.cpu(), Memory: p.memory(),
			Network: Network{p.Network.Time, p.Network.RxBytes, p.Network.TxBytes},
		})
	}
	slices.SortFunc(node.Pods, func(a, b Pod) int {
		return strings.Compare(a.Namespace+"/"+a.Name, b.Namespace+"/"+b.Name)
	})
	return node, nil
}

// Limits from which a use is reported, in percent.
const (
	nearMemory  = 90
	nearInotify = 90
)

// LowDisk is the free space on a disk, in bytes, below which a cleanup is recommended (addendum §7).
const LowDisk = 5_000_000_000

// Warning is a use near its limit.
type Warning struct {
	// Namespace and Object are the pod, or empty and the node.
	Namespace string `json:"namespace,omitempty"`
	Object    string `json:"object"`
	Resource  string `json:"resource"`
	Use       Use    `json:"use"`
}

// String returns the warning for a user.
func (w Warning) String() string {
	if w.Resource == "inotify" {
		return fmt.Sprintf("%s: %d of %d inotify instances are in use", w.Object, w.Use.Used, w.Use.Limit)
	}
	return fmt.Sprintf("%s uses %d %% of its %s (%s)", w.Object, w.Use.Percent(), w.Resource, Bytes(w.Use.Limit))
}

// Warnings returns the uses near their limits. High use of the CPU is none: it makes things slow, but nothing
// fails.
func (n Node) Warnings() []Warning {
	var list []Warning
	check := func(namespace, object, resource string, use Use, near int) {
		if use.Percent() >= near {
			list = append(list, Warning{namespace, object, resource, use})
		}
	}
	check("", n.Name, "memory", n.Memory, nearMemory)
	if n.Disk.Limit-n.Disk.Used < LowDisk {
		check("", n.Name, "disk", n.Disk, 1)
	}
	if n.Inotify != nil {
		check("", n.Name, "inotify", *n.Inotify, nearInotify)
	}
	for _, p := range n.Pods {
		check(p.Namespace, p.Name, "memory", p.Memory, nearMemory)
	}
	return list
}

// Bytes returns a size for a user, such as 1.5 GiB.
func Bytes(size int64) string {
	switch {
	case size >= 10<<30:
		return fmt.Sprintf("%d GiB", size>>30)
	case size >= 1<<30:
		return fmt.Sprintf("%.1f GiB", float64(size)/(1<<30))
	}
	return fmt.Sprintf("%d MiB", size>>20)
}
