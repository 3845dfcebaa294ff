package patroni

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/stack/patroni/saslprep"
)

// PostgreSQL stores a verifier instead of the password, so the password itself is never sent to it:
// SCRAM-SHA-256$ITERATIONS:SALT$STORED-KEY:SERVER-KEY.
// Source: PostgreSQL, "pg_authid", and RFC 5803.
const (
	scramPrefix     = "SCRAM-SHA-256$"
	scramIterations = 4096
	scramSalt       = 16
)

// newVerifier returns the verifier of a password, with a random salt.
func newVerifier(password string) (string, error) {
	salt := make([]byte, scramSalt)
	_, _ = rand.Read(salt) // returns no error: it ends the program instead
	return verifier(password, salt, scramIterations)
}

func verifier(password string, salt []byte, iterations int) (string, error) {
	salted, err := pbkdf2.Key(sha256.New, saslprep.Prepare(password), salt, iterations, sha256.Size)
	if err != nil {
		return "", fmt.Errorf("hash a password: %w", err)
	}
	stored := sha256.Sum256(keyed(salted, "Client Key"))
	encode := base64.StdEncoding.EncodeToString
	return fmt.Sprintf(
		"%s%d:%s$%s:%s",
		scramPrefix,
		iterations,
		encode(salt),
		encode(stored[:]),
		encode(keyed(salted, "Server Key")),
	), nil
}

func keyed(key []byte, text string) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(text))
	return mac.Sum(nil)
}

// matches reports whether the stored verifier is that of the password.
func matches(stored, password string) bool {
	salt, iterations, err := saltOf(stored)
	if err != nil {
		return false
	}
	own, err := verifier(password, salt, iterations)
	return err == nil && hmac.Equal([]byte(own), []byte(stored))
}

func saltOf(stored string) (salt []byte, iterations int, err error) {
	rest, found := strings.CutPrefix(stored, scramPrefix)
	head, _, _ := strings.Cut(rest, "$")
	count, encoded, _ := strings.Cut(head, ":")
	if !found {
		return nil, 0, errors.New("not a SCRAM verifier")
	}
	if iterations, err = strconv.Atoi(count); err != nil || iterations < 1 || iterations > 1<<20 {
		return nil, 0, errors.New("no number of iterations")
	}
	salt, err = base64.StdEncoding.DecodeString(encoded)
	return salt, iterations, err
}
