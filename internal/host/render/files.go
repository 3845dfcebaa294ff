package render

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
)

// filesSecretName returns the name of the Secret with the files that are mounted into an app.
func filesSecretName(app string) string { return AppSecretName + "-files-" + app }

// fileKey returns the key of a file in that Secret.
func fileKey(mount, file int) string { return fmt.Sprintf("%d.%d", mount, file) }

// appFiles returns the mounts of an app's files.
func appFiles(a project.App) []v1alpha1.AppFilesSpec {
	var list []v1alpha1.AppFilesSpec
	for i, m := range a.Mounts {
		spec := v1alpha1.AppFilesSpec{Path: m.Path, Secret: filesSecretName(a.Name)}
		for j, f := range m.Files {
			item := corev1.KeyToPath{Key: fileKey(i, j), Path: f.Name}
			if f.Executable {
				mode := int32(0o555)
				item.Mode = &mode
			}
			spec.Items = append(spec.Items, item)
		}
		if m.Single {
			spec.SubPath = m.Files[0].Name
		}
		list = append(list, spec)
	}
	return list
}

// fileSecrets returns a Secret for each app that has files.
func fileSecrets(namespace string, stack project.Stack) ([]*unstructured.Unstructured, error) {
	var secrets []*unstructured.Unstructured
	for _, a := range stack.Apps {
		if len(a.Mounts) == 0 {
			continue
		}
		data := map[string][]byte{}
		for i, m := range a.Mounts {
			for j, f := range m.Files {
				data[fileKey(i, j)] = f.Content
			}
		}
		secret, err := untyped(&corev1.Secret{
			TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: filesSecretName(a.Name)},
			Data:       data,
		})
		if err != nil {
			return nil, fmt.Errorf("write the files of %s: %w", a.Name, err)
		}
		secrets = append(secrets, secret)
	}
	return secrets, nil
}
