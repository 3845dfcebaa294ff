package kube

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes/fake"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/health"
)

func configOf(profile string) *project.Config {
	stack := project.Stack{Apps: []project.App{{Name: "backend", HostPort: 8080}, {Name: "frontend", HostPort: 3000}}}
	return &project.Config{Namespace: "paws360", Profile: profile, Stack: &stack}
}

func TestOperator_SetsImages(t *testing.T) {
	objects, err := Operator(map[string]string{
		images.Manager: "m:1", images.Etcd: "e:1", images.Postgres("17", false): "p:17", images.Redis: "r:1",
	}, Features{Logs: true, NetworkPolicies: true})
	require.NoError(t, err)
	for _, o := range objects {
		if o.GetKind() != "Deployment" {
			continue
		}
		containers, _, _ := unstructured.NestedSlice(o.Object, "spec", "template", "spec", "containers")
		manager := containers[0].(map[string]any)
		require.Equal(t, "m:1", manager["image"])
		env := map[string]any{}
		for _, v := range manager["env"].([]any) {
			env[v.(map[string]any)["name"].(string)] = v.(map[string]any)["value"]
		}
		require.Equal(t, "e:1", env["RELATED_IMAGE_ETCD"])
		require.Equal(t, "p:17", env["RELATED_IMAGE_POSTGRES_17"])
		require.Equal(t, "r:1", env["RELATED_IMAGE_REDIS"])
		require.Len(t, env[naming.OperatorDigest], 12)
		return
	}
	t.Fatal("the manifests have no Deployment")
}

func TestImageNames_FollowPostgresVersion(t *testing.T) {
	for version, want := range map[string]string{
		"": "patroni-17", "15": "patroni-15", "17": "patroni-17", "18": "patroni-18",
		"16": "patroni-17", // the API server refuses it
	} {
		env := Default()
		env.Spec.Postgres.Version = version
		require.Contains(t, ImageNames(env), want, version)
	}
	env := Default()
	env.Spec.Postgres.Version = "18"
	env.Annotations = map[string]string{annotationPostGIS: "true"}
	require.Contains(t, ImageNames(env), "postgis-18")
}

// The operator's manifests have a variable for the image of each version.
func TestOperator_KnowsAllPostgresVersions(t *testing.T) {
	refs := map[string]string{}
	for _, version := range images.PostgresVersions() {
		refs[images.Postgres(version, false)] = "image-of-" + version
	}
	objects, err := Operator(refs, Features{Logs: true, NetworkPolicies: true})
	require.NoError(t, err)
	manifests, err := yaml.Marshal(objects)
	require.NoError(t, err)
	for _, ref := range refs {
		require.Contains(t, string(manifests), ref)
	}
}

func TestClaims_UseFoldersOfProvisioner(t *testing.T) {
	env, err := Environment(configOf(project.ProfileFull))
	require.NoError(t, err)
	claims := Claims(env)
	require.Len(t, claims, 12)
	require.Equal(t, Claim{Namespace: "paws360", Name: "data-etcd-1", Size: "1Gi"}, claims[0])
	require.Equal(t, Claim{Namespace: "paws360", Name: "data-patroni-1", Size: "5Gi"}, claims[3])
	got, err := yaml.Marshal(claims[3].volume())
	require.NoError(t, err)
	want, err := os.ReadFile("testdata/volume.yaml")
	require.NoError(t, err)
	require.Equal(t, string(want), string(got))
}

func TestFolders_AreWritable(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, Folders(root, []Claim{{Namespace: "ns", Name: "data-etcd-1", Size: "1Gi"}}))
	info, err := os.Stat(filepath.Join(root, "ns", "data-etcd-1"))
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o777), info.Mode().Perm())
	require.NoError(t, Folders(root, []Claim{{Namespace: "ns", Name: "data-etcd-1", Size: "1Gi"}}))
}

func TestProvision(t *testing.T) {
	ctx := context.Background()
	bound := Claim{Namespace: "paws360", Name: "data-etcd-1", Size: "1Gi"}.volume()
	bound.Name = "pvc-made-by-the-provisioner"
	released := Claim{Namespace: "paws360", Name: "data-etcd-2", Size: "1Gi"}.volume()
	released.Status.Phase = corev1.VolumeReleased
	released.Spec.ClaimRef.UID = "old"
	kube := fake.NewClientset(bound, released)
	c := &Client{Kube: kube}
	require.NoError(t, c.Provision(ctx, []Claim{
		{Namespace: "paws360", Name: "data-etcd-1", Size: "1Gi"},
		{Namespace: "paws360", Name: "data-etcd-2", Size: "1Gi"},
		{Namespace: "paws360", Name: "data-etcd-3", Size: "1Gi"},
	}))
	list, err := kube.CoreV1().PersistentVolumes().List(ctx, metav1.ListOptions{})
	require.NoError(t, err)
	uids := map[string]string{}
	for _, v := range list.Items {
		uids[v.Name] = string(v.Spec.ClaimRef.UID)
	}
	require.Equal(t, map[string]string{
		"pvc-made-by-the-provisioner": "", "pawskind-paws360-data-etcd-2": "", "pawskind-paws360-data-etcd-3": "",
	}, uids, "a bound claim keeps its volume, a released volume is replaced")
}

func TestEnvironment_FastHasSingleMembers(t *testing.T) {
	env, err := Environment(configOf(project.ProfileFast))
	require.NoError(t, err)
	require.Len(t, Claims(env), 4)
	require.Equal(t, v1alpha1.SynchronousOff, env.Spec.Postgres.SynchronousMode)
	require.Equal(t, int32(0), *env.Spec.Redis.MinReplicasToWrite)
}

func TestLocalApp(t *testing.T) {
	name, local := LocalApp("pawskind.invalid/backend:local")
	require.True(t, local)
	require.Equal(t, "backend", name)
	for _, image := range []string{"pawskind.invalid/backend:abc", "example.com/other:1", "backend:local"} {
		_, local := LocalApp(image)
		require.False(t, local, image)
	}
}

func TestEnvironmentFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "env.yaml")
	c := configOf(project.ProfileFull)
	c.Environment = file
	require.NoError(
		t,
		os.WriteFile(
			file,
			[]byte(
				"apiVersion: paws360.io/v1alpha1\nkind: PawsEnvironment\nmetadata: {name: mine}\n"+
					"spec: {etcd: {replicas: 5}, redis: {expose: {nodePort: 31000}}}\n",
			),
			0o644,
		),
	)
	env, err := Environment(c)
	require.NoError(t, err)
	require.Equal(t, "mine", env.Name)
	require.Equal(t, "paws360", env.Namespace)
	require.Equal(t, int32(31000), env.Spec.Redis.Expose.NodePort, "what the file says stays")
	require.NotNil(t, env.Spec.Postgres.Expose)

	require.NoError(
		t,
		os.WriteFile(file, []byte("apiVersion: paws360.io/v1alpha1\nkind: PawsEnvironment\nspec: {etcdd: {}}\n"), 0o644),
	)
	_, err = Environment(c)
	require.ErrorContains(t, err, "ERR_CONFIG_002")
	require.ErrorContains(t, err, "etcdd")
}

func TestObjects_ContainOnlyRequiredSecrets(t *testing.T) {
	env, err := Environment(configOf(project.ProfileFull))
	require.NoError(t, err)
	secrets := map[string]string{naming.KeyRedisPassword: "p", "GITHUB_TOKEN": "mine"}
	objects, err := Objects(env, project.Stack{}, secrets, nil)
	require.NoError(t, err)
	require.Len(t, objects, 4)
	data, _, _ := unstructured.NestedMap(objects[1].Object, "data")
	require.Equal(t, "cA==", data[naming.KeyRedisPassword])
	require.NotContains(t, data, "GITHUB_TOKEN")
	_, found := objects[3].Object["status"]
	require.False(t, found)
}

func pod(status corev1.ContainerStatus) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Name:      "etcd-3",
			Namespace: "paws360",
			UID:       "u",
			Labels:    map[string]string{naming.LabelComponent: naming.Etcd},
		},
		Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{status}},
	}
}

func waiting(reason, message string, restarts int32) corev1.ContainerStatus {
	return corev1.ContainerStatus{Name: "etcd", RestartCount: restarts, State: corev1.ContainerState{
		Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message},
	}}
}

func TestFindBroken_ServiceThatIsNotRestarted(t *testing.T) {
	never := corev1.ContainerRestartPolicyNever
	p := pod(corev1.ContainerStatus{
		Name: "app", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}},
	})
	p.Labels[naming.LabelComponent] = "seed"
	p.Spec.Containers = []corev1.Container{{Name: "app", RestartPolicy: &never}}
	d := newDiagnosis(&Client{Kube: fake.NewClientset(p)}, "paws360")
	require.ErrorContains(t, d.findBroken(t.Context())["seed"], "ended with status 1")

	p.Status.ContainerStatuses[0].State.Terminated.ExitCode = 0
	d = newDiagnosis(&Client{Kube: fake.NewClientset(p)}, "paws360")
	require.Empty(t, d.findBroken(t.Context()))
	require.Nil(t, d.rootCause(t.Context()), "it has done its work")
}

func TestStartAgain_ReplacesPodsThatCanHaveEnded(t *testing.T) {
	p := pod(corev1.ContainerStatus{Name: "app", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}})
	p.Labels[naming.LabelComponent] = "web"
	c := &Client{Kube: fake.NewClientset(p)}
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace}}
	env.Spec.Apps = []v1alpha1.AppSpec{{
		Name: "web", Container: &v1alpha1.AppContainerSpec{Restart: v1alpha1.RestartAlways},
	}}
	count := func() int {
		require.NoError(t, c.StartAgain(t.Context(), env))
		list, err := c.Kube.CoreV1().Pods(p.Namespace).List(t.Context(), metav1.ListOptions{})
		require.NoError(t, err)
		return len(list.Items)
	}
	require.Equal(t, 1, count(), "kubelet starts it in any case")
	env.Spec.Apps[0].Container.Restart = ""
	require.Zero(t, count())
}

func TestFindBroken_CrashLoop(t *testing.T) {
	p := pod(waiting("CrashLoopBackOff", "back-off", 5))
	c := &Client{Kube: fake.NewClientset(p)}
	d := newDiagnosis(c, "paws360")
	found := d.findBroken(context.Background())[naming.Etcd]
	require.NotNil(t, found)
	require.Contains(t, found.Error(), "[ETCD] ERR_ETCD_003: etcd-3 failed to start - CrashLoopBackOff after 5 restarts")
	require.Contains(t, found.Error(), "pawskind logs etcd-3")

	d.baseline(context.Background())
	require.Empty(t, d.findBroken(context.Background()), "earlier restarts do not count")
}

// up used to wait for its whole timeout while the operator crashed repeatedly.
func TestFindBroken_CrashLoopOfOperator(t *testing.T) {
	manager := pod(waiting("CrashLoopBackOff", "back-off", 3))
	manager.Name, manager.Namespace, manager.Labels = "pawskind-manager-x", OperatorNamespace, nil
	d := newDiagnosis(&Client{Kube: fake.NewClientset(manager)}, OperatorNamespace, "paws360")
	found := d.findBroken(context.Background())[""]
	require.NotNil(t, found)
	require.Equal(t, problem.OperatorNotStarted, found.Code)
	require.Contains(t, found.Error(), "pawskind-manager-x failed to start - CrashLoopBackOff after 3 restarts")
}

func TestJudge_WaitsForWhatCanPass(t *testing.T) {
	graces := map[string]time.Duration{"ImagePullBackOff": imageGrace, "RunContainerError": runtimeGrace}
	for reason, grace := range graces {
		now := time.Unix(0, 0)
		d := newDiagnosis(nil, "")
		d.now = func() time.Time { return now }
		p := pod(waiting(reason, "why", 0))
		require.Empty(t, d.judge(p))
		now = now.Add(grace - time.Second)
		require.Empty(t, d.judge(p))
		now = now.Add(time.Second)
		require.Equal(t, reason+": why", d.judge(p))
	}
}

func TestRelevantLine(t *testing.T) {
	require.Equal(t, "b ERROR bad", relevantLine("a\nb ERROR bad\nc\n\n"))
	require.Equal(t, "c", relevantLine("a\nc\n"))
	require.Empty(t, relevantLine(""))
}

func TestStepFor(t *testing.T) {
	env, err := Environment(configOf(project.ProfileFull))
	require.NoError(t, err)
	env.Spec.Etcd.Replicas, env.Spec.Postgres.Replicas, env.Spec.Redis.Replicas, env.Spec.Redis.Sentinels = 3, 3, 3, 3
	env.Generation = 2
	env.Status = v1alpha1.PawsEnvironmentStatus{
		ObservedGeneration: 1,
		Conditions: []metav1.Condition{
			{Type: v1alpha1.ConditionEtcdReady, Status: metav1.ConditionTrue},
			{Type: v1alpha1.ConditionPostgresReady, Status: metav1.ConditionFalse, Message: "no leader yet"},
			{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue},
		},
		Members: []v1alpha1.MemberStatus{
			{Component: naming.Etcd, Health: v1alpha1.Healthy},
			{Component: naming.Postgres, Health: v1alpha1.Unhealthy},
		},
	}
	require.Equal(
		t,
		Step{1, 14, "Waiting for PostgreSQL (0/3 members ready)", "no leader yet", []string{v1alpha1.ConditionEtcdReady}},
		stepFor(env),
	)
	require.False(t, ready(env), "the status is of an older spec")
	env.Status.ObservedGeneration = 2
	require.True(t, ready(env))
	changing := env.DeepCopy()
	changing.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.ConditionReconciling, Status: metav1.ConditionTrue, Message: "patroni-2 is replaced"},
	}
	for _, c := range componentConditions {
		changing.Status.Conditions = append(
			changing.Status.Conditions,
			metav1.Condition{Type: c.condition, Status: metav1.ConditionTrue},
		)
	}
	require.Equal(t, "patroni-2 is replaced", stepFor(changing).Detail, "all ready, but a change is pending")
	require.False(t, reconciled(changing, ""))
	env.Status.Operator = "old"
	require.False(t, reconciled(env, "new"), "the status is of the operator before an upgrade")
	env.Status.Operator = "new"
	require.True(t, reconciled(env, "new"))
	env.Status.Conditions = append(env.Status.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue, ObservedGeneration: 2,
		Reason: v1alpha1.ReasonSecretInvalid, Message: "REDIS_PASSWORD is missing",
	})
	require.Contains(
		t,
		stalledProblem(env).Error(),
		"ERR_ENV_002: the operator is blocked (SecretInvalid): REDIS_PASSWORD is missing",
	)
}

func TestWithReport_ReplacesOldStatus(t *testing.T) {
	env, err := Environment(configOf(project.ProfileFast))
	require.NoError(t, err)
	env.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionEtcdReady, Status: metav1.ConditionTrue}}
	report := &health.Report{Components: []health.Component{
		{Name: naming.Etcd, Members: []health.Member{{Component: naming.Etcd, Name: "etcd-1", Health: v1alpha1.Unhealthy}}},
		{
			Name:    naming.Postgres,
			Members: []health.Member{{Component: naming.Postgres, Name: "patroni-1", Health: v1alpha1.Healthy}},
		},
	}}
	step := stepFor(withReport(report, env))
	require.Equal(t, []string{v1alpha1.ConditionPostgresReady}, step.Ready)
	require.Equal(t, "Waiting for etcd (0/1 members ready)", step.Waiting)
	require.Equal(t, 1, step.Healthy)
}

func TestCheckData_AcceptsOnlyOwnFolders(t *testing.T) {
	root := filepath.Join(t.TempDir(), "data", "pawskind")
	require.NoError(t, CheckData(root), "nothing is there")
	require.NoError(t, Folders(root, []Claim{{Namespace: "paws", Name: "data-etcd-1", Size: "1Gi"}}))
	info, err := os.Stat(root)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o700), info.Mode().Perm(), "other users cannot enter")
	require.NoError(t, os.WriteFile(filepath.Join(root, "of a claim of the user"), nil, 0o600))
	require.NoError(t, CheckData(root), "later files belong to the cluster")

	for name, c := range map[string]struct {
		file string
		fine bool
	}{
		"data of an older version": {"paws/shape.json", true},
		"the user's own documents": {"thesis/chapter-1.txt", false},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			file := filepath.Join(root, c.file)
			require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
			require.NoError(t, os.WriteFile(file, nil, 0o600))
			require.Equal(t, c.fine, Folders(root, []Claim{{Namespace: "paws", Name: "data-etcd-1", Size: "1Gi"}}) == nil)
			require.Equal(t, c.fine, CheckData(root) == nil)
		})
	}
}
