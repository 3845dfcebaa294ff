// Package status reads the state of a project's cluster and environment, as status, health, top and version show it.
package status

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/command/diff/comparison"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/problem"
)

// Status is the state of the cluster, the operator and the environment. Unavailable parts are empty.
type Status struct {
	Cluster   Cluster              `json:"cluster"`
	Operator  *kube.OperatorStatus `json:"operator,omitempty"`
	Addresses workspace.Addresses  `json:"addresses,omitempty"`
	// Environment is the name of the environment. The fields below are its status.
	Environment string                    `json:"environment,omitempty"`
	Namespace   string                    `json:"namespace,omitempty"`
	Leader      string                    `json:"leader,omitempty"`
	RedisMaster string                    `json:"redisMaster,omitempty"`
	Conditions  []Condition               `json:"conditions,omitempty"`
	Members     []v1alpha1.MemberStatus   `json:"members,omitempty"`
	Endpoints   []v1alpha1.EndpointStatus `json:"endpoints,omitempty"`
}

// Cluster is the state of the cluster.
type Cluster struct {
	Name    string         `json:"name"`
	State   string         `json:"state"`
	Context string         `json:"context"`
	Nodes   []cluster.Node `json:"nodes,omitempty"`
}

// Condition is a condition of the environment.
type Condition struct {
	Type    string `json:"type"`
	Status  string `json:"status"`
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
}

// Read reads the state without probing members.
func Read(ctx context.Context, w *workspace.Workspace) (Status, error) {
	_, nodes, err := w.Cluster(ctx)
	if err != nil {
		return Status{}, err
	}
	s := Status{Cluster: Cluster{w.Config.Name, cluster.StateOf(nodes), w.Config.Context(), nodes}}
	if s.Cluster.State == cluster.Running || s.Cluster.State == cluster.Mixed {
		err = s.readInside(ctx, w)
	}
	return s, err
}

// readInside reads what the cluster's API has.
func (s *Status) readInside(ctx context.Context, w *workspace.Workspace) error {
	client, err := w.Client(ctx)
	if err != nil {
		return err
	}
	operator, err := client.OperatorStatus(ctx)
	if err != nil {
		return err
	}
	s.Operator = &operator
	name, err := w.EnvironmentName()
	if err != nil {
		return err
	}
	env, err := client.Environment(ctx, w.Config.Namespace, name)
	var one *problem.Problem
	if errors.As(err, &one) && one.Code == problem.EnvironmentMissing {
		return nil
	}
	if err != nil {
		return err
	}
	comparison.UpdateTarget(ctx, w, client, env)
	if err := w.Config.Unread; err != nil { // the cluster runs all the same
		w.Notify("The addresses of the apps are unknown: %s", err)
	}
	s.Environment, s.Namespace, s.Addresses = env.Name, env.Namespace, w.Addresses(env)
	s.Leader, s.RedisMaster = env.Status.Leader, env.Status.RedisMaster
	s.Members, s.Endpoints = env.Status.Members, env.Status.Endpoints
	for _, c := range env.Status.Conditions {
		s.Conditions = append(s.Conditions, Condition{c.Type, string(c.Status), c.Reason, c.Message})
	}
	return nil
}

// Health returns how bad a condition is. Some conditions, such as Stalled, are normally False.
func (c Condition) Health() v1alpha1.Health {
	normal, otherwise := metav1.ConditionTrue, v1alpha1.Unhealthy
	switch c.Type {
	case v1alpha1.ConditionFailoverReady:
		otherwise = v1alpha1.Degraded
	case v1alpha1.ConditionStalled:
		normal = metav1.ConditionFalse
	case v1alpha1.ConditionReconciling, v1alpha1.ConditionDegraded, v1alpha1.ConditionDrifted,
		v1alpha1.ConditionResourcePressure, v1alpha1.ConditionChaosActive:
		normal, otherwise = metav1.ConditionFalse, v1alpha1.Degraded
	}
	switch {
	case c.Status == string(normal):
		return v1alpha1.Healthy
	case c.Reason == v1alpha1.ReasonNoTarget:
		return v1alpha1.Unknown
	case c.Reason == v1alpha1.ReasonSynchronousModeOff || c.Reason == v1alpha1.ReasonPoliciesNotEnforced:
		return v1alpha1.Degraded
	}
	return otherwise
}
