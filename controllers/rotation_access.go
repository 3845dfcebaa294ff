package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/pods"
	"github.com/paws360/pawskind/internal/stack/redis"
	"github.com/paws360/pawskind/internal/stack/rotation"
)

// grantRedis makes every Redis server and Sentinel accept the passwords that are valid now.
func (r *Reconciler) grantRedis(ctx context.Context, s *scope) error {
	passwords := redis.Passwords{}
	for _, key := range redis.Keys() {
		passwords[key] = s.secrets.AcceptedPasswords(key)
	}
	return r.Observer.Redis.SetPasswords(ctx, redisConfig(s), passwords)
}

// loginRedis makes servers and Sentinels use the current passwords between themselves.
func (r *Reconciler) loginRedis(ctx context.Context, s *scope) error {
	changed := func(key string) string {
		if len(s.secrets.Previous[key]) == 0 {
			return ""
		}
		return s.secrets.Password(key)
	}
	replication, monitor := changed(naming.KeyRedisReplication), changed(naming.KeyRedisMonitor)
	if replication == "" && monitor == "" {
		return nil
	}
	return r.Observer.Redis.SetPeerPasswords(ctx, redisConfig(s), replication, monitor)
}

// grantNext lets the inactive user of each pair log in with the next password.
func (r *Reconciler) grantNext(ctx context.Context, s *scope) error {
	for _, p := range rotation.Pairs() {
		if next := string(s.secrets.Next[p.Key]); next != "" {
			if err := r.grantUser(ctx, s, p, s.secrets.InactiveUser(p), next); err != nil {
				return err
			}
		}
	}
	return nil
}

// grantCurrent sets the current password for users that have only one, and for the active user of each
// pair.
func (r *Reconciler) grantCurrent(ctx context.Context, s *scope) error {
	leader, err := postgresLeader(s)
	if err != nil {
		return err
	}
	logins := patroni.ServerLogins(
		s.secrets.Password(naming.KeyPostgresPassword), s.secrets.Password(naming.KeyReplicationPassword))
	superuser := s.secrets.CurrentAndPrevious(naming.KeyPostgresPassword)
	if err := r.Observer.Postgres.SetLogins(ctx, s.env.Namespace, leader, superuser, logins); err != nil {
		return err
	}
	if len(s.secrets.Previous[naming.KeyEtcdRootPassword]) > 0 {
		if err := r.grantEtcdRoot(ctx, s); err != nil {
			return err
		}
	}
	for _, p := range rotation.Pairs() {
		if len(s.secrets.Previous[p.Key]) > 0 {
			if err := r.grantUser(ctx, s, p, s.secrets.Users[p.UserKey], s.secrets.Password(p.Key)); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *Reconciler) grantEtcdRoot(ctx context.Context, s *scope) error {
	if etcdLeader(s) == "" {
		return errors.New("waiting for etcd's leader")
	}
	// Connections that were opened with the previous password could not log in again.
	defer r.Observer.Etcd.Relogin(s.env.Namespace, s.env.Spec.Etcd.Replicas)
	return r.Observer.Etcd.SetUser(ctx, s.env.Namespace, leaderOrdinal(s.snapshot.Etcd),
		etcd.RootUser, etcd.RootUser, s.secrets.Password(naming.KeyEtcdRootPassword))
}

// grantUser lets one user of a pair log in with the password.
func (r *Reconciler) grantUser(ctx context.Context, s *scope, p rotation.Pair, user, password string) error {
	if p.Key == naming.KeyDatabasePassword {
		leader, err := postgresLeader(s)
		if err != nil {
			return err
		}
		return r.Observer.Postgres.SetLogins(ctx, s.env.Namespace, leader,
			s.secrets.CurrentAndPrevious(naming.KeyPostgresPassword), []patroni.Login{patroni.AppLogin(user, password)})
	}
	if etcdLeader(s) == "" {
		return errors.New("waiting for etcd's leader")
	}
	return r.Observer.Etcd.SetUser(ctx, s.env.Namespace, leaderOrdinal(s.snapshot.Etcd), user, p.Base, password)
}

func postgresLeader(s *scope) (string, error) {
	if s.snapshot.Report.Leader == "" {
		return "", errors.New("waiting for PostgreSQL's leader")
	}
	return s.snapshot.Report.Leader, nil
}

// clientsSwitched returns an error until every client uses the current secrets. Patroni's members report
// it themselves; an app gets its secrets when its pods start.
func (r *Reconciler) clientsSwitched(ctx context.Context, s *scope) error {
	serial := fmt.Sprint(s.secrets.Serial)
	for _, m := range s.snapshot.Postgres.Members {
		if m.Secrets != serial {
			r.Watcher.ProbeNow(client.ObjectKeyFromObject(s.env))
			return fmt.Errorf("waiting for %s to read them", m.Name)
		}
	}
	for _, spec := range s.env.Spec.Apps {
		if spec.Once {
			continue
		}
		list, err := r.members(ctx, s.env, spec.Name)
		if err != nil {
			return err
		}
		want := app.SecretsDigest(s.env, spec, s.secrets.Versions)
		old := func(pod corev1.Pod) bool { return pod.Annotations[app.AnnotationSecrets] != want }
		ready := func(pod corev1.Pod) bool { return pods.IsReady(&pod) }
		starting := app.Replicas(spec) > 0 && len(list) > 0 && !slices.ContainsFunc(list, ready)
		if slices.ContainsFunc(list, old) || starting {
			return fmt.Errorf("waiting for %s to restart with them", spec.Name)
		}
	}
	return nil
}

// revokePrevious removes the inactive user of each pair. The user with the documented name is never
// removed, and gets the current password.
func (r *Reconciler) revokePrevious(ctx context.Context, s *scope) error {
	for _, p := range rotation.Pairs() {
		if err := r.grantUser(ctx, s, p, p.Base, s.secrets.Password(p.Key)); err != nil {
			return err
		}
		if s.secrets.Users[p.UserKey] == p.Other {
			continue
		}
		var err error
		if p.Key == naming.KeyDatabasePassword {
			err = r.Observer.Postgres.DisableLogin(ctx, s.env.Namespace, s.snapshot.Report.Leader,
				s.secrets.CurrentAndPrevious(naming.KeyPostgresPassword), p.Other)
		} else {
			err = r.Observer.Etcd.RemoveUser(ctx, s.env.Namespace, leaderOrdinal(s.snapshot.Etcd), p.Other)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
