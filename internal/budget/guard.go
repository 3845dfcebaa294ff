package budget

import (
	"context"
	"fmt"
	"runtime/metrics"
	"slices"
	"sync"
	"syscall"
	"time"
)

// Limits of a reader that Guard enforces.
const (
	MaxMemory = 1 << 30
	MaxCPU    = time.Minute
	// maxStack is far below the 1 GB at which Go ends a program with a stack trace.
	maxStack = 128 << 20

	Memory Limit = "1 GiB of memory"
	CPU    Limit = "60 s of CPU time"
	Stack  Limit = "128 MiB of stack"
)

const (
	// interval is the time between two checks. Guard counts checks, not the clock, which goes on while a laptop sleeps.
	interval = 20 * time.Millisecond
	// grace is how long a reader may go on after Ctrl-C.
	grace = 2 * time.Second
)

// reading has the budgets of the readers that are running, in the order of their start.
var reading struct {
	sync.Mutex
	budgets []*Budget
}

// Watch lets Guard watch a reader that charges no budget, until done is called.
func Watch(file string) (done func()) {
	b := &Budget{}
	b.In(file)
	return b.watch()
}

func (b *Budget) watch() (done func()) {
	reading.Lock()
	defer reading.Unlock()
	reading.budgets = append(reading.budgets, b)
	return func() {
		reading.Lock()
		defer reading.Unlock()
		reading.budgets = slices.DeleteFunc(reading.budgets, func(other *Budget) bool { return other == b })
	}
}

func running() []*Budget {
	reading.Lock()
	defer reading.Unlock()
	return slices.Clone(reading.budgets)
}

// Guard runs a command and returns its result. It returns earlier if a reader exceeds the limits of memory or CPU time,
// or goes on after the context has ended. Go cannot stop that reader, so the caller must end the process then. A
// reader that starts after the end of the context belongs to tidying up, and only the limits apply to it.
func Guard(ctx context.Context, command func() error) error {
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	return guard(ctx, command, ticker.C, measure)
}

func guard(ctx context.Context, command func() error, ticks <-chan time.Time, measure func() usage) error {
	result := make(chan error, 1)
	go func() { result <- command() }()
	readers, ended := map[*Budget]watched{}, ctx.Done()
	var interrupted []*Budget
	for {
		select {
		case err := <-result:
			return err
		case <-ended:
			interrupted, ended = running(), nil
		case <-ticks:
		}
		next := map[*Budget]watched{}
		now := sync.OnceValue(measure)
		budgets := running()
		for _, b := range budgets {
			w, known := readers[b]
			if !known {
				w.start = now()
			}
			innermost := budgets[len(budgets)-1] // readers call each other
			if err := w.check(*innermost.file.Load(), now(), slices.Contains(interrupted, b)); err != nil {
				return err
			}
			next[b] = w
		}
		readers = next
	}
}

// watched is what Guard knows of a reader.
type watched struct {
	start usage
	// running and interrupted are the intervals that were counted since its start, and since the context ended.
	running, interrupted time.Duration
}

// check counts an interval, and returns an error if the reader must end. A reader that waits for a pipe or a slow disk
// uses no CPU time.
func (w *watched) check(file string, now usage, interrupted bool) error {
	w.running += interval
	if interrupted {
		w.interrupted += interval
	}
	switch {
	case w.interrupted > grace:
		return fmt.Errorf("read %s: %w", file, context.Canceled)
	case now.heap-w.start.heap > MaxMemory:
		return &Error{file, Memory}
	case now.stack-w.start.stack > maxStack:
		return &Error{file, Stack}
	case now.cpu-w.start.cpu > MaxCPU && w.running > MaxCPU/2: // other goroutines can use many CPUs for a short time
		return &Error{file, CPU}
	}
	return nil
}

// usage is what the process uses. heap does not include garbage.
type usage struct {
	heap, stack int64
	cpu         time.Duration
}

func measure() usage {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/stacks:bytes"}}
	metrics.Read(samples)
	var used syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &used) // it fails only for wrong arguments
	return usage{
		heap: int64(samples[0].Value.Uint64()), stack: int64(samples[1].Value.Uint64()),
		cpu: time.Duration(used.Utime.Nano() + used.Stime.Nano()),
	}
}
