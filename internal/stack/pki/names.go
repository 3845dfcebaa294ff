// Package pki manages an environment's certificates. It decides which are needed and when one is renewed, and rotates
// the CA in steps, so that no member or client is refused at any time.
package pki

// CA is the Secret of the CA. It has the certificate and key of the current CA, those of the next CA during a rotation,
// and all trusted roots.
const CA = "pki-ca"

// Secrets of the environment's certificates. Like those of cert-manager, they have tls.crt, tls.key and, as ca.crt, the
// trusted roots.
const (
	// Etcd is etcd's certificate for clients, and EtcdPeer the one between its members.
	Etcd     = "etcd-tls"
	EtcdPeer = "etcd-peer-tls"
	// Postgres is PostgreSQL's certificate for clients. PostgresClient is that of a standby as a client of the leader,
	// with the replication user as its common name.
	Postgres       = "postgres-tls"
	PostgresClient = "postgres-client-tls"
	// Patroni is the certificate of Patroni's REST API.
	Patroni = "patroni-tls"
	// Redis is the certificate of Redis and Sentinel, used if spec.redis.tls is set.
	Redis = "redis-tls"
)

const (
	// EtcdPeerName is the common name by which etcd's members verify each other.
	EtcdPeerName = "etcd-peer"
	// ReplicationName is the common name by which a leader verifies its standbys.
	ReplicationName = "replicator"
)
