package render

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/paws360/pawskind/config"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Names of the operator and of the agents in the cluster.
const (
	OperatorNamespace = "pawskind-system"
	OperatorName      = "pawskind-manager"
	AgentNamespace    = "pawskind-agent"
)

// relatedImage returns the name of the image that a variable of the operator has, or "".
func relatedImage(variable string) string {
	if version, found := strings.CutPrefix(variable, "RELATED_IMAGE_POSTGRES_"); found {
		return images.Postgres(version, false)
	}
	return map[string]string{
		"RELATED_IMAGE_ETCD": images.Etcd, "RELATED_IMAGE_REDIS": images.Redis, "RELATED_IMAGE_KEEPER": images.Manager,
	}[variable]
}

// collectLogs is the agents' argument for the address of VictoriaLogs.
var collectLogs = regexp.MustCompile(`--log-search=\S+`)

// localFlag is the line with the operator's last argument.
var localFlag = regexp.MustCompile(`(?m)^( *- )--local$`)

// Features are the optional parts of the operator and its agents.
type Features struct{ Logs, NetworkPolicies bool }

// Operator returns the operator's manifests with the given image references.
func Operator(refs map[string]string, features Features) ([]*unstructured.Unstructured, error) {
	manifests := config.Manifests()
	if !features.Logs {
		manifests = collectLogs.ReplaceAll(manifests, []byte("--log-search="))
	}
	if !features.NetworkPolicies {
		manifests = localFlag.ReplaceAll(manifests, []byte("$0\n${1}--network-policies=false"))
	}
	return operator(manifests, refs)
}

func operator(manifests []byte, refs map[string]string) ([]*unstructured.Unstructured, error) {
	objects, err := Decode(manifests)
	if err != nil {
		return nil, err
	}
	for _, object := range objects {
		switch object.GetKind() {
		case "Deployment", "DaemonSet":
			if err := putImages(object, refs); err != nil {
				return nil, err
			}
		}
		if object.GetKind() == "Deployment" {
			if err := putDigest(object); err != nil {
				return nil, err
			}
		}
	}
	return objects, nil
}

// putImages sets the images of the operator's Deployment or of the agents' DaemonSet. Both use the
// same image.
func putImages(workload *unstructured.Unstructured, refs map[string]string) error {
	containers, _, err := unstructured.NestedSlice(workload.Object, "spec", "template", "spec", "containers")
	if err != nil {
		return fmt.Errorf("read %s: %w", workload.GetName(), err)
	}
	for _, c := range containers {
		container, ok := c.(map[string]any)
		if !ok {
			continue
		}
		if ref := refs[images.Manager]; ref != "" {
			container["image"] = ref
		}
		variables, _ := container["env"].([]any)
		for _, v := range variables {
			variable, ok := v.(map[string]any)
			if !ok {
				continue
			}
			name, _ := variable["name"].(string)
			if ref := refs[relatedImage(name)]; ref != "" {
				variable["value"] = ref
			}
		}
	}
	return unstructured.SetNestedSlice(workload.Object, containers, "spec", "template", "spec", "containers")
}

// putDigest gives the operator a digest of its own Deployment. The operator writes it to the status
// of each environment that it has reconciled.
func putDigest(deployment *unstructured.Unstructured) error {
	containers, _, err := unstructured.NestedSlice(deployment.Object, "spec", "template", "spec", "containers")
	if err != nil {
		return fmt.Errorf("read %s: %w", deployment.GetName(), err)
	}
	content, err := json.Marshal(containers)
	if err != nil {
		return fmt.Errorf("encode %s: %w", deployment.GetName(), err)
	}
	for _, c := range containers {
		if container, ok := c.(map[string]any); ok {
			variables, _ := container["env"].([]any)
			container["env"] = append(
				variables,
				map[string]any{"name": naming.OperatorDigest, "value": pods.Digest(string(content))},
			)
		}
	}
	return unstructured.SetNestedSlice(deployment.Object, containers, "spec", "template", "spec", "containers")
}
