package harness

import (
	"fmt"
	"slices"
	"sync"
	"testing"
)

// Recorder collects what handlers did or saw, from any goroutine, whether or not their steps were stored.
type Recorder[T any] struct {
	mu  sync.Mutex
	all []T
}

// Add records a value.
func (r *Recorder[T]) Add(v T) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.all = append(r.all, v)
}

// All returns the values in their order.
func (r *Recorder[T]) All() []T {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.all)
}

// Lines is a Recorder of texts.
type Lines struct{ Recorder[string] }

// Addf records a formatted line.
func (l *Lines) Addf(format string, args ...any) { l.Add(fmt.Sprintf(format, args...)) }

// Tally records a line, and returns how often it has occurred.
func (l *Lines) Tally(line string) (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = append(l.all, line)
	for _, other := range l.all {
		if other == line {
			n++
		}
	}
	return n
}

// Want ends the test unless these are all the lines.
func (l *Lines) Want(t *testing.T, want ...string) {
	t.Helper()
	if got := l.All(); !slices.Equal(got, want) {
		t.Fatalf("got  %q\nwant %q", got, want)
	}
}

// Take compares the lines, and forgets them.
func (l *Lines) Take(t *testing.T, want ...string) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	if !slices.Equal(l.all, want) {
		t.Errorf("got  %q\nwant %q", l.all, want)
	}
	l.all = nil
}
