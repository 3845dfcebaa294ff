package mask

import (
	"io"
	"sync"
)

// Writer masks the known values in a stream. It holds back what could be the beginning of a value until the next
// Write or Flush.
type Writer struct {
	mu      sync.Mutex
	set     *Set
	out     io.Writer
	pending []byte
	// left is how many of the next bytes to replace. starred means that *** was already written for
	// them on this line.
	left    int
	starred bool
}

// Writer returns a writer that masks the text on its way to out.
func (s *Set) Writer(out io.Writer) *Writer { return &Writer{set: s, out: out} }

// Write passes on the text as soon as it is certain to contain no masked value.
func (w *Writer) Write(text []byte) (int, error) {
	if err := w.push(text, false); err != nil {
		return 0, err
	}
	return len(text), nil
}

// Flush writes the text that was held back.
func (w *Writer) Flush() error { return w.push(nil, true) }

func (w *Writer) push(text []byte, last bool) (err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pending = append(w.pending, text...)
	if masked := w.take(last); len(masked) > 0 {
		_, err = w.out.Write(masked)
	}
	return err
}

// take removes as much of the pending text as is decided, all of it if last is set, and returns it masked. It replaces
// overlapping matches together.
func (w *Writer) take(last bool) (masked []byte) {
	for ; len(w.pending) > 0; w.pending = w.pending[1:] {
		end, undecided := w.set.longest(w.pending)
		if undecided && !last {
			break
		}
		w.left = max(w.left, end)
		switch b := w.pending[0]; {
		case w.left == 0 || isLineEnd(rune(b)):
			w.starred = false
			masked = append(masked, b)
		case !w.starred:
			w.starred = true
			masked = append(masked, Stars...)
		}
		w.left = max(w.left-1, 0)
	}
	return masked
}
