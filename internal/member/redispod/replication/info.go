// Package replication has the decisions about masters and replicas of Redis, and the handover from one master to the
// next. The members' own program and the operator use the same ones. Decisions are pure functions.
package replication

import (
	"context"
	"strconv"
	"strings"
)

// Client sends commands to a Redis server or a Sentinel. The answer is a string, an int64, nil, or a []any of these.
type Client interface {
	Do(ctx context.Context, command ...string) (any, error)
}

// Status is what a server reports of its replication.
type Status struct {
	// Role is master or slave, as Redis reports it.
	Role string
	// Offset is how much of the replication stream the server has.
	Offset int64
	// Replicas are the hosts of the replicas that receive the stream.
	Replicas []string
	// Followed is the master of a replica that is connected to it.
	Followed string
}

const master = "master"

// FetchStatus sends INFO replication.
func FetchStatus(ctx context.Context, server Client) (Status, error) {
	answer, err := server.Do(ctx, "info", "replication")
	if err != nil {
		return Status{}, err
	}
	text, _ := answer.(string)
	return readStatus(ParseInfo(text)), nil
}

func readStatus(info map[string]string) Status {
	s := Status{Role: info["role"]}
	offset := "master_repl_offset"
	if s.Role != master {
		offset = "slave_repl_offset"
		if info["master_link_status"] == "up" {
			s.Followed = info["master_host"]
		}
	}
	s.Offset, _ = strconv.ParseInt(info[offset], 10, 64)
	for i := 0; ; i++ {
		row, found := info["slave"+strconv.Itoa(i)]
		if !found {
			return s
		}
		if fields := ParseFields(row); fields["state"] == "online" {
			s.Replicas = append(s.Replicas, fields["ip"])
		}
	}
}

// ParseInfo parses the KEY:VALUE lines of INFO.
func ParseInfo(text string) map[string]string {
	info := map[string]string{}
	for line := range strings.Lines(text) {
		if key, value, ok := strings.Cut(strings.TrimSpace(line), ":"); ok {
			info[key] = value
		}
	}
	return info
}

// ParseFields parses KEY=VALUE,KEY=VALUE.
func ParseFields(text string) map[string]string {
	fields := map[string]string{}
	for field := range strings.SplitSeq(text, ",") {
		key, value, _ := strings.Cut(field, "=")
		fields[key] = value
	}
	return fields
}

// IsMaster reports whether a server answers as a master.
func IsMaster(ctx context.Context, server Client) bool {
	return first(server.Do(ctx, "role")) == master
}

// Followed returns the master that all connected replicas follow. It is empty if they follow different ones.
func Followed(servers []Status) string {
	found := ""
	for _, s := range servers {
		if s.Followed == "" {
			continue
		}
		if found != "" && s.Followed != found {
			return ""
		}
		found = s.Followed
	}
	return found
}

// AnnouncedMaster returns the host that a Sentinel announces as the master. It is empty if it does not answer.
func AnnouncedMaster(ctx context.Context, sentinel Client) string {
	return first(AskSentinel(ctx, sentinel, "get-master-addr-by-name"))
}

// first returns the first element of an answer with a list.
func first(answer any, err error) string {
	items, _ := answer.([]any)
	if err != nil || len(items) == 0 {
		return ""
	}
	text, _ := items[0].(string)
	return text
}

// pairs returns an answer with names and values as a map.
func pairs(answer any) map[string]string {
	items, _ := answer.([]any)
	found := map[string]string{}
	for i := 0; i+1 < len(items); i += 2 {
		name, _ := items[i].(string)
		found[name], _ = items[i+1].(string)
	}
	return found
}
