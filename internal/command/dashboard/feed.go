package dashboard

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// feed reads something repeatedly while at least one page listens, and passes changed results on. All pages share one
// reader.
type feed struct {
	every time.Duration
	read  func(context.Context) any

	// reading is locked during a call of read: that for pages that have left can last longer.
	reading sync.Mutex

	mu        sync.Mutex
	listeners map[chan []byte]bool
	latest    []byte
	stop      context.CancelFunc
}

// listen returns a channel with the newest result, and a function that ends it.
func (f *feed) listen() (results <-chan []byte, leave func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	own := make(chan []byte, 1)
	if len(f.listeners) == 0 {
		ctx, cancel := context.WithCancel(context.Background())
		f.listeners, f.latest, f.stop = map[chan []byte]bool{}, nil, cancel
		go f.run(ctx)
	}
	f.listeners[own] = true
	if f.latest != nil {
		own <- f.latest
	}
	return own, func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		delete(f.listeners, own)
		if len(f.listeners) == 0 {
			f.stop()
		}
	}
}

func (f *feed) run(ctx context.Context) {
	ticker := time.NewTicker(f.every)
	defer ticker.Stop()
	for {
		f.reading.Lock()
		result, err := json.Marshal(f.read(ctx))
		f.reading.Unlock()
		if err == nil {
			f.publish(ctx, result)
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// publish gives all listeners a changed result. It replaces one that they have not taken yet.
func (f *feed) publish(ctx context.Context, result []byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if ctx.Err() != nil || bytes.Equal(result, f.latest) {
		return
	}
	f.latest = result
	for listener := range f.listeners {
		select {
		case <-listener:
		default:
		}
		listener <- result
	}
}

// serve streams the results as server-sent events.
func (f *feed) serve(w http.ResponseWriter, request *http.Request) {
	results, leave := f.listen()
	defer leave()
	events := newEventStream(w)
	for {
		select {
		case <-request.Context().Done():
			return
		case result := <-results:
			if events.send(json.RawMessage(result)) != nil {
				return
			}
		}
	}
}

// eventStream writes server-sent events.
type eventStream struct {
	out   http.ResponseWriter
	flush func() error
}

func newEventStream(w http.ResponseWriter) eventStream {
	w.Header().Set("Content-Type", "text/event-stream")
	stream := eventStream{w, http.NewResponseController(w).Flush}
	_ = stream.flush() // the browser learns that the connection is open
	return stream
}

// send writes one event.
func (s eventStream) send(value any) error {
	data, err := json.Marshal(value)
	if err == nil {
		_, err = fmt.Fprintf(s.out, "data: %s\n\n", data)
	}
	return errors.Join(err, s.flush())
}
