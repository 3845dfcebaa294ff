package project

import "cmp"

// These values of an app's variable stand for the logins of the Compose file, which can change after init.
const (
	ComposeUser          = "$(COMPOSE_POSTGRES_USER)"
	ComposeDatabase      = "$(COMPOSE_POSTGRES_DB)"
	ComposeRedisPassword = "$(COMPOSE_REDIS_PASSWORD)"
)

// ResolveLogin returns the part of a login that a value stands for. It returns other values unchanged.
func (s Stack) ResolveLogin(value string) string {
	switch {
	case value == ComposeUser && s.Postgres != nil:
		return s.Postgres.User
	case value == ComposeDatabase && s.Postgres != nil:
		return cmp.Or(s.Postgres.Name, s.Postgres.User)
	case value == ComposeRedisPassword && s.Redis != nil:
		return s.Redis.Password
	}
	return value
}
