package mask

import (
	"encoding/base64"
	"encoding/json"
	"regexp"
	"slices"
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

var separators = strings.NewReplacer("-", "_", ".", "_", " ", "_")

// snakeCase separates the words of a name by "_": AccountKey, as in connection strings, becomes Account_Key.
func snakeCase(name string) string {
	return camelCase.ReplaceAllString(separators.Replace(name), "${1}_$2")
}

// IsSecret reports whether a variable or setting with this name has a secret value.
func IsSecret(name string) bool {
	name = snakeCase(name)
	webhook := strings.Contains(strings.ToLower(name), "webhook_ur") // its address is enough to send
	return secretName.MatchString(name) && (webhook || !aboutSecret.MatchString(name))
}

// A report hides more names than IsSecret finds, and fewer: `diff` and builds lose nothing by a needless match.
var (
	alsoHidden = regexp.MustCompile(
		`(?i)(authorization|cookie|pw|(db|admin|root|user)pass)$|(^|_)(auth|jwt|bearer|creds)$|_pat$`)
	notHidden = regexp.MustCompile(`(?i)^(old)?pwd$|^goprivate$|tokenizer|public_key$|(max|num|total)_tokens$|` +
		`(^|_)(cache|partition|primary|foreign|sort|routing|idempotency|topology)_key$|` +
		`_(host|hostname|domain|port|endpoint|user|username|email|region|provider|method|mode|policy|prefix|scheme)$`)
	// keywords has a part of each such name. Most lines of a log have none, and need no slow pattern.
	keywords = strings.Fields("pass pw key secret token cred private dsn webhook auth salt pepper connection cookie " +
		"jwt bearer _pat")
)

func containsAny(text string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}

// hidesValue reports whether a report hides the value of a variable, header, field or flag with this name.
func hidesValue(name string) bool {
	if !containsAny(strings.ToLower(name), keywords...) {
		return false
	}
	name = snakeCase(name)
	return (IsSecret(name) || alsoHidden.MatchString(name)) && !notHidden.MatchString(name)
}

// tokenPrefixes are the beginnings of the tokens of well-known services.
var tokenPrefixes = strings.Fields("ghp_ gho_ ghu_ ghs_ ghr_ github_pat_ glpat- xoxa- xoxb- xoxe- xoxp- xoxr- xoxs- " +
	"sk_live_ sk_test_ sk- rk_live_ AKIA ASIA AIza ya29. SG. npm_ pypi- dop_v1_ hf_ shpat_")

// tokenPattern matches such a token, or a JSON web token.
var tokenPattern = `(?:` + strings.ReplaceAll(strings.Join(tokenPrefixes, "|"), ".", `\.`) +
	`|eyJ[\w-]+\.eyJ)[\w.-]{12,}`

// secretValue matches values that are secrets whatever their names: private keys, and tokens of well-known services.
var secretValue = regexp.MustCompile(`-----BEGIN [A-Z ]*PRIVATE KEY|` +
	`^` + tokenPattern + `|` +
	`^https://(hooks\.|discord(app)?\.com/api/webhooks|[\w-]+\.webhook\.office\.com|outlook\.office\.com/webhook)|` +
	`^\$2[aby]\$\d\d\$|^(Basic|Bearer) [\w+/=.-]{8,}$|^[0-9a-f]{32}$`)

// randomText matches a long word in the alphabet of random keys.
var randomText = regexp.MustCompile(`^[A-Za-z0-9+/_-]{20,}={0,2}$`)

// minChanges is how often a random key of 32 characters changes between letters, capitals and digits at least.
const minChanges = 14

// LooksSecret reports whether a value is a secret by itself.
func LooksSecret(value string) bool {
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
