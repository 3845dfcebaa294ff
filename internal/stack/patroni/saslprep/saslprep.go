// Package saslprep prepares passwords as PostgreSQL and its own clients do.
package saslprep

import "github.com/xdg-go/stringprep"

// Prepare returns the form of a password that PostgreSQL compares: compatible characters are the same, such as "²" and
// "2". A password that has no such form stays as it is. pgx prepares passwords differently, so it has to get this form.
func Prepare(password string) string {
	if form, err := stringprep.SASLprep.Prepare(password); err == nil {
		return form
	}
	return password
}
