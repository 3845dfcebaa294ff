package queryapi

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"fmt"
	"net/http"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/internal/stack/operatorapi"
)

// EnsureToken returns the token, and creates it if there is none.
func EnsureToken(ctx context.Context, reader client.Reader, writer client.Writer, namespace string) (string, error) {
	key := types.NamespacedName{Namespace: namespace, Name: operatorapi.TokenSecret}
	secret := &corev1.Secret{}
	err := reader.Get(ctx, key, secret)
	if apierrors.IsNotFound(err) {
		secret = &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name},
			Data:       map[string][]byte{operatorapi.TokenKey: []byte(rand.Text())},
		}
		if err = writer.Create(ctx, secret); apierrors.IsAlreadyExists(err) { // another manager created it
			err = reader.Get(ctx, key, secret)
		}
	}
	if err == nil && len(secret.Data[operatorapi.TokenKey]) == 0 {
		err = fmt.Errorf("it has no %s", operatorapi.TokenKey)
	}
	if err != nil {
		return "", fmt.Errorf("the Secret %s of the query API: %w", key, err)
	}
	return string(secret.Data[operatorapi.TokenKey]), nil
}

// requireToken rejects requests without the token.
func (s *Server) requireToken(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		valid, err := s.isValid(request.Context(), request.Header.Get(operatorapi.TokenHeader))
		if err != nil {
			answer(w, http.StatusInternalServerError, operatorapi.ActionAnswer{Error: err.Error()})
			return
		}
		if !valid {
			answer(w, http.StatusForbidden, operatorapi.ActionAnswer{
				Error: "the request lacks the token of the Secret " + operatorapi.TokenSecret,
			})
			return
		}
		next.ServeHTTP(w, request)
	})
}

// How long the token is cached: for requests that have the cached token, and for others. A drill sends several
// requests a second. The second limit prevents that guessing causes a read of the Secret for each request.
const (
	validTokenCache   = 10 * time.Second
	invalidTokenCache = time.Second
)

// isValid compares a request's token with the cached one, and reads the Secret again if that is too old.
func (s *Server) isValid(ctx context.Context, offered string) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	matches := func() bool { return subtle.ConstantTimeCompare([]byte(offered), []byte(s.token)) == 1 }
	age := time.Since(s.read)
	if s.token != "" && (age < invalidTokenCache || age < validTokenCache && matches()) {
		return matches(), nil
	}
	token, err := s.Token(ctx)
	if err != nil {
		return false, err
	}
	s.token, s.read = token, time.Now()
	return matches(), nil
}
