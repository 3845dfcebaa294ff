package etcd

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Users of etcd. The operator uses root; the others can access only their own prefix.
const (
	RootUser    = "root"
	PatroniUser = "patroni"
	AppUser     = "app"
)

// AppPrefix is the prefix of the apps' keys.
const AppPrefix = "/app/"

// User is an etcd user. It can read and write the keys under Prefix; root needs none.
type User struct {
	Name, Password, Prefix string
}

// Users returns all users, root first: etcd enables authentication only if root exists (etcd documentation,
// "Role-based access control").
func Users(rootPassword, patroniPassword, appPassword, patroniPrefix string) []User {
	return []User{
		{RootUser, rootPassword, ""},
		{PatroniUser, patroniPassword, patroniPrefix},
		{AppUser, appPassword, AppPrefix},
	}
}

// Secure creates the users and enables authentication. It skips what exists, so a call that was interrupted can
// be repeated. After it has found authentication enabled once, it sends no more requests.
func (p *Prober) Secure(ctx context.Context, namespace string, via int32, users []User) error {
	if p.isSecured(namespace) {
		return nil
	}
	c, err := p.client(namespace, via)
	if err != nil {
		return err
	}
	status, err := c.AuthStatus(ctx)
	if err != nil {
		return fmt.Errorf("read etcd's authentication status: %w", err)
	}
	if !status.Enabled {
		for _, u := range users {
			if err := addUser(ctx, c, u); err != nil {
				return fmt.Errorf("add etcd's user %s: %w", u.Name, err)
			}
		}
		if _, err := c.AuthEnable(ctx); err != nil {
			return fmt.Errorf("enable etcd's authentication: %w", err)
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.secured[namespace] = true
	return nil
}

func (p *Prober) isSecured(namespace string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.secured[namespace]
}

// addUser creates a user, and a role of the same name that may access its prefix.
func addUser(ctx context.Context, c *clientv3.Client, u User) error {
	if _, err := c.RoleAdd(ctx, u.Name); err != nil && !errors.Is(err, rpctypes.ErrRoleAlreadyExist) {
		return err
	}
	if u.Prefix != "" {
		end := clientv3.GetPrefixRangeEnd(u.Prefix)
		if _, err := c.RoleGrantPermission(
			ctx,
			u.Name,
			u.Prefix,
			end,
			clientv3.PermissionType(clientv3.PermReadWrite),
		); err != nil {
			return err
		}
	}
	if _, err := c.UserAdd(ctx, u.Name, u.Password); err != nil && !errors.Is(err, rpctypes.ErrUserAlreadyExist) {
		return err
	}
	_, err := c.UserGrantRole(ctx, u.Name, u.Name)
	return err
}

// SetUser sets a user's password and role, and creates the user if it is missing. It changes nothing that is
// already right, because each change makes every client log in again.
func (p *Prober) SetUser(ctx context.Context, namespace string, via int32, user, role, password string) error {
	c, err := p.client(namespace, via)
	if err != nil {
		return err
	}
	if err := setUser(ctx, c, user, role, password); err != nil {
		return fmt.Errorf("set the password of etcd's user %s: %w", user, err)
	}
	return nil
}

func setUser(ctx context.Context, c *clientv3.Client, user, role, password string) error {
	known, err := c.UserGet(ctx, user)
	switch {
	case errors.Is(err, rpctypes.ErrUserNotFound):
		if _, err := c.UserAdd(ctx, user, password); err != nil {
			return err
		}
	case err != nil:
		return err
	default:
		_, err := c.Authenticate(ctx, user, password)
		if errors.Is(err, rpctypes.ErrAuthFailed) {
			_, err = c.UserChangePassword(ctx, user, password)
		}
		if err != nil {
			return err
		}
	}
	if known != nil && slices.Contains(known.Roles, role) {
		return nil
	}
	_, err = c.UserGrantRole(ctx, user, role)
	return err
}

// RemoveUser deletes a user. It succeeds if there is none.
func (p *Prober) RemoveUser(ctx context.Context, namespace string, via int32, user string) error {
	c, err := p.client(namespace, via)
	if err != nil {
		return err
	}
	if _, err := c.UserDelete(ctx, user); err != nil && !errors.Is(err, rpctypes.ErrUserNotFound) {
		return fmt.Errorf("remove etcd's user %s: %w", user, err)
	}
	return nil
}
