//go:build extra

package datatest

import (
	"context"
	"slices"
	"sync"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// reader is a follower in a goroutine of its own.
type reader struct {
	done chan struct{}
	err  error

	mu      sync.Mutex
	entries []fleet.Entry[string]
}

func follow(t *testing.T, f *fleet.Fleet, id, after string) *reader {
	r := &reader{done: make(chan struct{})}
	go func() {
		defer close(r.done)
		for e, err := range fleet.Follow[string](t.Context(), f, id, after) {
			if r.err = err; err == nil {
				r.mu.Lock()
				r.entries = append(r.entries, e)
				r.mu.Unlock()
			}
		}
	}()
	t.Cleanup(func() { <-r.done })
	return r
}

func (r *reader) sofar() []fleet.Entry[string] {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.entries)
}

// await returns the first n entries.
func (r *reader) await(t *testing.T, n int) []fleet.Entry[string] {
	t.Helper()
	until(t, "the entries", func() bool { return len(r.sofar()) >= n })
	return r.sofar()[:n]
}

// end returns the follower's error, once it has ended.
func (r *reader) end(t *testing.T) error {
	t.Helper()
	until(t, "the end of the stream", r.hasEnded)
	return r.err
}

func (r *reader) hasEnded() bool {
	select {
	case <-r.done:
		return true
	default:
		return false
	}
}

// all returns the entries of a stream that ends without an error.
func (r *reader) all(t *testing.T) []fleet.Entry[string] {
	t.Helper()
	must(t, r.end(t))
	return r.entries
}

func wantData(t *testing.T, entries []fleet.Entry[string], want ...string) {
	t.Helper()
	var got []string
	for _, e := range entries {
		got = append(got, e.Data)
	}
	if !slices.Equal(got, want) {
		t.Fatalf("got %.40q, want %.40q", got, want)
	}
}

// latest returns what a reader keeps that drops repeated attempts.
func latest(entries []fleet.Entry[string]) (kept []fleet.Entry[string]) {
	for _, e := range entries {
		kept = append(slices.DeleteFunc(kept, func(old fleet.Entry[string]) bool { return old.Key == e.Key && old.Attempt != e.Attempt }), e)
	}
	return kept
}

func emitAll(ctx context.Context, values ...string) error {
	for _, v := range values {
		if err := fleet.Emit(ctx, v); err != nil {
			return err
		}
	}
	return nil
}

// speaker defines a job that emits its input.
func speaker(f *fleet.Fleet, opts ...fleet.Option) *fleet.Method[[]string, none] {
	return fleet.Job(f, "say", func(ctx context.Context, words []string) (none, error) { return none{}, emitAll(ctx, words...) }, opts...)
}

// reusedSpeaker defines a handler that emits its input and finishes. The executions at an id share one stream.
func reusedSpeaker(f *fleet.Fleet) *fleet.Method[[]string, none] {
	return fleet.OnCall(fleet.Define[none](f, "say", fleet.WithReuse()), "go", func(ctx context.Context, s *fleet.Step[none], words []string) (none, error) {
		s.Finish("said")
		return none{}, emitAll(ctx, words...)
	})
}

func send[In, Out any](t *testing.T, m *fleet.Method[In, Out], id string, in In) {
	t.Helper()
	_, err := m.Send(t.Context(), id, in).Await(t.Context())
	must(t, err)
}

func byHand(t *testing.T, eng engine.Engine, sql string) {
	t.Helper()
	surely(t, func() error {
		_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: sql}})
		return err
	})
}

func rows(t *testing.T, f *fleet.Fleet, id string) int {
	t.Helper()
	return harness.Count(t, f, "quorate_streams WHERE execution_id='"+id+"'")
}
