package parity

import (
	"encoding/base64"
	"encoding/json"
	"regexp"
	"strings"
)

// secretName matches the names of variables whose values are secrets.
var secretName = regexp.MustCompile(
	`(?i)(password|passwd|passphrase|passwort|access_?key|secret|token|credential|private|api_?key|_key$|_pass$|^pass$|` +
		`(^|_)pwd?$|dsn$|webhook|(basic|http|proxy)_auth$|(primary|master)_?auth$|require_?pass$|` +
		`auth_(header|basic)$|(^|_)(salt|pepper)$|connection_?string$)`,
)

// aboutSecret matches names of settings that are about a secret, such as its file or its lifetime.
var aboutSecret = regexp.MustCompile(
	`(?i)_(encryption|file|path|dir|headers?|expir\w*|ttl|age|lifetime|validity|seconds|ms|` +
		`issuer|audience|algorithm|type|length|size|name|ur[il]|enabled|required|timeout|retries)$`,
)

var camelCase = regexp.MustCompile(`([a-z0-9])([A-Z])`)

// IsSecret reports whether a variable or setting with this name has a secret value.
func IsSecret(name string) bool {
	name = strings.NewReplacer("-", "_", ".", "_", " ", "_").Replace(name)
	name = camelCase.ReplaceAllString(name, "${1}_$2")               // AccountKey, as in connection strings
	webhook := strings.Contains(strings.ToLower(name), "webhook_ur") // its address is enough to send
	return secretName.MatchString(name) && (webhook || !aboutSecret.MatchString(name))
}

// secretValue matches values that are secrets whatever their names: private keys, and tokens of well-known services.
var secretValue = regexp.MustCompile(`-----BEGIN [A-Z ]*PRIVATE KEY|` +
	`^(gh[pousr]_|github_pat_|glpat-|xox[abeprs]-|sk_(live|test)_|sk-|rk_live_|AKIA|ASIA|AIza|ya29\.|` +
	`SG\.|npm_|pypi-|dop_v1_|hf_|shpat_|eyJ[\w-]+\.eyJ)[\w.-]{12,}|` +
	`^https://(hooks\.|discord(app)?\.com/api/webhooks|[\w-]+\.webhook\.office\.com|outlook\.office\.com/webhook)|` +
	`^\$2[aby]\$\d\d\$|^(Basic|Bearer) [\w+/=.-]{8,}$|^[0-9a-f]{32}$`)

// randomText matches a long word in the alphabet of random keys.
var randomText = regexp.MustCompile(`^[A-Za-z0-9+/_-]{20,}={0,2}$`)

// minChanges is how often a random key of 32 characters changes between letters, capitals and digits at least.
const minChanges = 14

// looksSecret reports whether a value is a secret by itself.
func looksSecret(value string) bool {
	value = strings.TrimSpace(value)
	if secretValue.MatchString(value) || hasSecretField(value) {
		return true
	}
	if !randomText.MatchString(value) {
		return false
	}
	if plain, err := base64.StdEncoding.DecodeString(value); err == nil && hasSecretField(string(plain)) {
		return true // the key file of a service account is often stored like this
	}
	changes, last, seen := 0, 0, [4]bool{}
	for _, r := range value {
		kind := 0
		switch {
		case r >= '0' && r <= '9':
			kind = 1
		case r >= 'A' && r <= 'Z':
			kind = 2
		case r >= 'a' && r <= 'z':
			kind = 3
		}
		seen[kind] = true
		if kind != last {
			changes, last = changes+1, kind
		}
	}
	return seen[1] && seen[2] && seen[3] && changes*32 >= minChanges*len(value)
}

// hasSecretField reports whether a value is JSON with a secret in it.
func hasSecretField(value string) bool {
	if !strings.HasPrefix(value, "{") && !strings.HasPrefix(value, "[") {
		return false
	}
	var content any
	return json.Unmarshal([]byte(value), &content) == nil && holdsSecret(content)
}

func holdsSecret(content any) bool {
	switch v := content.(type) {
	case map[string]any:
		for name, inner := range v {
			if text, isText := inner.(string); isText && text != "" && IsSecret(name) || holdsSecret(inner) {
				return true
			}
		}
	case []any:
		for _, inner := range v {
			if holdsSecret(inner) {
				return true
			}
		}
	case string:
		return secretValue.MatchString(v)
	}
	return false
}

var (
	// login matches the password of a URL. The user can be missing.
	login = regexp.MustCompile(`(://[^/\s:@]*:)([^/\s@]+)(@)`)
	// assigned matches NAME=value and "name": value in options, connection strings and addresses.
	assigned = regexp.MustCompile(`([A-Za-z][\w.-]*)(["']?\s*[=:]\s*["']?)([^\s&;,"']+)`)
	// signature matches the parameter of an address that grants access.
	signature = regexp.MustCompile(`(?i)([?&](?:sig|signature|key|auth|code)=)([^&\s]+)()`)
)

// hidden stands for a secret in a value.
const hidden = "***"

// hide replaces the secrets in a longer value: the password of a URL, and those in options and connection strings.
func hide(value string) (shown string, secrets []string) {
	for _, pattern := range []*regexp.Regexp{login, signature} {
		value = pattern.ReplaceAllStringFunc(value, func(found string) string {
			parts := pattern.FindStringSubmatch(found)
			if parts[2] != hidden {
				secrets = append(secrets, parts[2])
			}
			return parts[1] + hidden + parts[3]
		})
	}
	value = assigned.ReplaceAllStringFunc(value, func(found string) string {
		parts := assigned.FindStringSubmatch(found)
		if !IsSecret(parts[1]) || strings.HasPrefix(parts[3], hidden) || strings.HasPrefix(parts[3], "//") {
			return found
		}
		secrets = append(secrets, parts[3])
		return parts[1] + parts[2] + hidden
	})
	return value, secrets
}

// SecretsIn returns the secrets in a variable: its value, or the passwords in an address or a connection string.
func SecretsIn(name, value string) []string {
	if IsSecret(name) || looksSecret(value) {
		return []string{value}
	}
	_, secrets := hide(value)
	return secrets
}
