// Package testkit is what the tests of several packages need.
package testkit

import (
	"bytes"
	"errors"
	"fmt"
	"sync"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

// Statement builds a statement whose parameters are Go values, each nil, an int, int64,
// float64 or string, or an [engine.Value].
func Statement(sql string, args ...any) engine.Statement {
	return engine.Statement{SQL: sql, Args: Values(args...)}
}

// Values turns the same Go values into parameters.
func Values(args ...any) []engine.Value {
	out := make([]engine.Value, len(args))
	for i, a := range args {
		switch a := a.(type) {
		case nil:
			out[i] = engine.Null()
		case int:
			out[i] = engine.Int(int64(a))
		case int64:
			out[i] = engine.Int(a)
		case float64:
			out[i] = engine.Float(a)
		case string:
			out[i] = engine.Text(a)
		case engine.Value:
			out[i] = a
		default:
			panic(fmt.Sprintf("a parameter of type %T", a))
		}
	}
	return out
}

// WantErr fails the test unless err matches all targets. No error may be of more than one
// kind of outcome.
func WantErr(t testing.TB, err error, targets ...error) {
	t.Helper()
	if err == nil {
		t.Errorf("no error, want %v", targets)
	}
	for _, target := range targets {
		if !errors.Is(err, target) {
			t.Errorf("error %q (%T): want it to match %q", err, err, target)
		}
	}
	if n := Kinds(err); n > 1 {
		t.Errorf("error %q is of %d kinds", err, n)
	}
}

// Kinds counts the kinds of outcome of which err is.
func Kinds(err error) (n int) {
	for _, kind := range []error{engine.ErrNotApplied, engine.ErrApplied, engine.ErrOutcomeUnknown} {
		if errors.Is(err, kind) {
			n++
		}
	}
	return n
}

// Buffer is a [bytes.Buffer] for a logger that goroutines share.
type Buffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

// Write is that of the buffer.
func (s *Buffer) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.Write(p)
}

// String is that of the buffer.
func (s *Buffer) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.String()
}
