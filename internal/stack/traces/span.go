// Package traces follows requests through the apps and databases of an environment. The agents receive the spans of the
// apps (traces/receive) and store them in VictoriaLogs, in streams of their own.
package traces

import (
	"encoding/json"
	"fmt"
	"maps"
	"strconv"
	"time"
)

// Span is one operation of a request, such as an answer of an app or a query of a database.
type Span struct {
	// Trace identifies the request by W3C Trace Context. Request is its X-Trace-ID, if the span knows it.
	Trace   string `json:"trace"`
	Request string `json:"request,omitempty"`
	ID      string `json:"id"`
	// Parent is the span that caused this one. It can be unknown.
	Parent string `json:"parent,omitempty"`
	// Service and Pod have recorded the span.
	Service string `json:"service"`
	Pod     string `json:"pod"`
	Name    string `json:"name"`
	// Kind is server, client, internal, producer or consumer.
	Kind    string    `json:"kind"`
	Start   time.Time `json:"start"`
	Seconds float64   `json:"seconds"`
	// Error is why the operation failed.
	Error string `json:"error,omitempty"`
	// Member is the database member that answered, and Role its role at that time.
	Member string `json:"member,omitempty"`
	Role   string `json:"role,omitempty"`
	// Attributes are the other facts, by the names of OpenTelemetry.
	Attributes map[string]string `json:"attributes,omitempty"`
}

// Kinds of spans that the code distinguishes.
const (
	Server   = "server"
	Client   = "client"
	Consumer = "consumer"
)

// End returns when the operation ended.
func (s Span) End() time.Time { return s.Start.Add(time.Duration(s.Seconds * float64(time.Second))) }

// RowQuery are the parameters of the address that takes rows. The stream fields must have few different values. A
// search for log messages never finds spans, because these have no field namespace.
const RowQuery = "_time_field=_time&_msg_field=_msg&_stream_fields=" + namespaceField + ",service,pod"

// namespaceField is the field with the namespace of a span.
const namespaceField = "spans"

// Row returns a span as a JSON line for VictoriaLogs.
func (s Span) Row(namespace string) ([]byte, error) {
	row := map[string]string{}
	maps.Copy(row, s.Attributes)
	for name, value := range map[string]string{
		"_time": s.Start.UTC().Format(time.RFC3339Nano), "_msg": s.Name, namespaceField: namespace,
		"service": s.Service, "pod": s.Pod, "trace": s.Trace, "request": s.Request, "span": s.ID, "parent": s.Parent,
		"kind": s.Kind, "seconds": strconv.FormatFloat(s.Seconds, 'f', -1, 64), "error": s.Error, "member": s.Member,
	} {
		row[name] = value
		if value == "" {
			delete(row, name)
		}
	}
	line, err := json.Marshal(row)
	return append(line, '\n'), err
}

// readRow returns the span in a row of VictoriaLogs.
func readRow(row []byte) (Span, error) {
	var fields map[string]string
	if err := json.Unmarshal(row, &fields); err != nil {
		return Span{}, fmt.Errorf("read a span: %w", err)
	}
	take := func(name string) string {
		value := fields[name]
		delete(fields, name)
		return value
	}
	s := Span{
		Trace: take("trace"), Request: take("request"), ID: take("span"), Parent: take("parent"), Service: take("service"),
		Pod: take("pod"), Name: take("_msg"), Kind: take("kind"), Error: take("error"), Member: take("member"),
	}
	var errTime, errSeconds error
	s.Start, errTime = time.Parse(time.RFC3339Nano, take("_time"))
	s.Seconds, errSeconds = strconv.ParseFloat(take("seconds"), 64)
	if errTime != nil || errSeconds != nil {
		return Span{}, fmt.Errorf("span %s has no valid time", s.ID)
	}
	for _, name := range []string{"_stream", "_stream_id", namespaceField} {
		delete(fields, name)
	}
	s.Attributes = fields
	return s, nil
}

const (
	// PeerAddress is the attribute with the IP address that a client has reached.
	PeerAddress = "network.peer.address"
	// SentID is the attribute with the X-Trace-ID that an app got.
	SentID = "http.request.header.x-trace-id"
)
