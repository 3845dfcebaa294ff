package tap

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// Commands of Redis by what they do. Source: the flags of COMMAND in Redis 8.
var (
	accumulating = strings.Fields(`APPEND DECR DECRBY HINCRBY HINCRBYFLOAT INCR INCRBY INCRBYFLOAT LINSERT LPUSH LPUSHX
		RPUSH RPUSHX XADD ZINCRBY`)
	writing = slices.Concat(accumulating, strings.Fields(`BITFIELD BITOP COPY DEL EVAL EVALSHA EXPIRE EXPIREAT FCALL
		GEOADD GETDEL GETSET HDEL HMSET HSET HSETEX HSETNX LMOVE LPOP LREM LSET LTRIM MSET MSETNX PERSIST PEXPIRE PEXPIREAT
		PFADD PSETEX RENAME RENAMENX RPOP RPOPLPUSH SADD SET SETBIT SETEX SETNX SETRANGE SMOVE SPOP SREM UNLINK XACK XDEL
		XTRIM ZADD ZPOPMAX ZPOPMIN ZREM ZREMRANGEBYRANK ZREMRANGEBYSCORE`))
	blocking = strings.Fields("BLMOVE BLMPOP BLPOP BRPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN XREAD XREADGROUP")
)

// redis follows a connection in RESP 2 or 3. Source: Redis, "Redis serialization protocol specification".
type redis struct {
	mu   sync.Mutex
	sent []command
	// queued has the writes since MULTI; it is nil outside of a transaction.
	queued *transaction
	// subscribed is set once the client has subscribed. In RESP 2, messages then look like replies.
	subscribed bool
	duties     map[string]bool
}

// command is a request without its reply.
type command struct {
	commits transaction
	// duty is set for a blocking read.
	duty    string
	library string
}

// maxWords is how many words of a value are kept. XREADGROUP names its stream in the tenth.
const maxWords = 12

// readValue reads a value. It returns its type, and the beginning of its first words.
func readValue(s *stream) (kind byte, words []string, err error) {
	for left := 1; left > 0; left-- {
		line, err := s.line()
		if err != nil || line == "" {
			return kind, words, err
		}
		size, _ := strconv.Atoi(line[1:])
		if kind == 0 && line[0] != '|' {
			kind = line[0]
		}
		word := line[1:]
		switch line[0] {
		case '*', '~', '>':
			left += max(size, 0)
			continue
		case '%':
			left += 2 * size
			continue
		case '|': // attributes come before the value that they describe
			left += 2*size + 1
			continue
		case '$', '=', '!':
			if size >= 0 {
				data, err := s.take(size + 2)
				if err != nil {
					return kind, words, err
				}
				word = string(data[:min(size, len(data), 200)])
			}
		case '+', '-', ':', '_', '#', ',', '(':
		default: // an inline command
			return '*', strings.Fields(line), nil
		}
		if len(words) < maxWords {
			words = append(words, word)
		}
	}
	return kind, words, nil
}

// maxUnanswered limits the memory for a client that has switched replies off.
const maxUnanswered = 100_000

func (r *redis) readRequest(s *stream) (string, error) {
	_, words, err := readValue(s)
	if err != nil || len(words) == 0 {
		return "", err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	var c command
	switch verb := strings.ToUpper(words[0]); {
	case strings.HasSuffix(verb, "SUBSCRIBE"): // the server answers once for each channel
		r.subscribed = true
		return "", nil
	case verb == "CLIENT" && len(words) == 4 && strings.EqualFold(words[2], "LIB-NAME"):
		c.library, _, _ = strings.Cut(words[3], "(")
	case verb == "MULTI":
		r.queued = &transaction{}
	case verb == "DISCARD":
		r.queued = nil
	case verb == "EXEC" && r.queued != nil:
		c.commits, r.queued = *r.queued, nil
	case slices.Contains(blocking, verb) && (verb[0] != 'X' || indexOf(words, "BLOCK") > 0):
		c.duty = verb + " " + keyOf(verb, words)
		r.duties[c.duty] = true
	case slices.Contains(writing, verb):
		target := &c.commits
		if r.queued != nil {
			target = r.queued
		}
		name := strings.TrimSuffix(verb, "SHA") + " " + keyOf(verb, words)
		target.add([]string{strings.TrimSpace(name)}, slices.Contains(accumulating, verb))
	}
	if len(r.sent) >= maxUnanswered {
		return "", errors.New("follow a connection to Redis: too many requests without a reply")
	}
	r.sent = append(r.sent, c)
	return c.commits.name(), nil
}

func indexOf(words []string, word string) int {
	return slices.IndexFunc(words, func(w string) bool { return strings.EqualFold(w, word) })
}

// keyOf returns the pattern of a command's first key.
func keyOf(verb string, words []string) string {
	at := 1
	switch verb {
	case "EVAL", "EVALSHA", "FCALL", "BLMPOP", "BZMPOP":
		if at = 3; len(words) > 2 && words[2] == "0" {
			return ""
		}
	case "XREAD", "XREADGROUP":
		at = indexOf(words, "STREAMS") + 1
	case "BLPOP", "BRPOP": // workers shuffle their queues
		if len(words) > 2 {
			return Pattern(slices.Min(words[1 : len(words)-1]))
		}
	}
	if at < 1 || at >= len(words) {
		return ""
	}
	return Pattern(words[at])
}

var (
	uuids = regexp.MustCompile(`(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	// identifiers are words with a digit, and tokens that are too long for a word.
	identifiers = regexp.MustCompile(`[A-Za-z0-9]*[0-9][A-Za-z0-9]*|[A-Za-z]{24,}|[^ -~]+`)
	stars       = regexp.MustCompile(`\*(?:[-_+/=.A-Za-z]*\*)+`)
)

// Pattern returns a key or channel with * in place of its identifiers, such as order:*.
func Pattern(key string) string {
	return stars.ReplaceAllString(identifiers.ReplaceAllString(uuids.ReplaceAllString(key, "*"), "*"), "*")
}

func (r *redis) readReply(s *stream) (reply, error) {
	kind, words, err := readValue(s)
	if err != nil {
		return reply{}, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if pushed := (kind == '>' || kind == '*' && r.subscribed) && r.push(words); pushed || kind == '>' || len(r.sent) == 0 {
		return reply{}, nil
	}
	c := r.sent[0]
	r.sent = r.sent[1:]
	if kind == '-' || kind == '!' {
		delete(r.duties, c.duty)
		return reply{done: true, failed: true, readOnly: len(words) > 0 && strings.Contains(words[0], "READONLY")}, nil
	}
	if len(words) == 0 && kind == '*' { // an EXEC that WATCH has stopped
		return reply{done: true}, nil
	}
	return reply{done: true, committed: c.commits.name(), accumulates: c.commits.accumulates, library: c.library}, nil
}

// push notes a message of publish and subscribe, and reports whether the value is one.
func (r *redis) push(words []string) bool {
	if len(words) < 3 {
		return false
	}
	switch words[0] {
	case "subscribe", "psubscribe", "ssubscribe":
		r.duties["SUBSCRIBE "+Pattern(words[1])] = true
	case "unsubscribe", "punsubscribe", "sunsubscribe":
		delete(r.duties, "SUBSCRIBE "+Pattern(words[1]))
	case "message", "pmessage", "smessage":
	default:
		return false
	}
	return true
}

func (r *redis) describe(c *Connection) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c.Waiting, c.Duties = len(r.sent) > 0, slices.Sorted(maps.Keys(r.duties))
}
