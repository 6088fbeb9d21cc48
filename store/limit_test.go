package store

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

var quiet = WithLogger(slog.New(slog.DiscardHandler))

// silentEngine never answers.
type silentEngine struct{ *fakeEngine }

func (silentEngine) Query(ctx context.Context, _ engine.Consistency, _ []engine.Statement) ([]engine.Result, error) {
	<-ctx.Done()
	return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: retry.Ended(ctx)}
}

func (silentEngine) Exec(ctx context.Context, _ []engine.Statement) ([]engine.Result, error) {
	<-ctx.Done()
	return nil, &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: retry.Ended(ctx)}
}

func (silentEngine) Ping(ctx context.Context) error {
	<-ctx.Done()
	return &engine.Error{Op: "ping", Outcome: engine.NotApplied, Err: retry.Ended(ctx)}
}

func TestReadsEndWithTheStoresTimeLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := fakeStore(&fakeEngine{traits: fakeTraits})
		s.eng = silentEngine{}
		left := errors.New("left")
		for name, read := range map[string]func(context.Context) error{
			"Load":          func(ctx context.Context) error { _, err := s.Load(ctx, "x"); return err },
			"LoadForEvent":  func(ctx context.Context) error { _, err := s.LoadForEvent(ctx, "x", "e"); return err },
			"IsProcessed":   func(ctx context.Context) error { _, err := s.IsProcessed(ctx, "x", "e"); return err },
			"LoadMany":      func(ctx context.Context) error { _, err := s.LoadMany(ctx, "x", "y"); return err },
			"List":          func(ctx context.Context) error { _, err := s.List(ctx, ListQuery{}); return err },
			"PendingOutbox": func(ctx context.Context) error { _, err := s.PendingOutbox(ctx, OutboxQuery{}); return err },
			"PendingSpawns": func(ctx context.Context) error { _, err := s.PendingSpawns(ctx, SpawnQuery{}); return err },
			"DueTimers":     func(ctx context.Context) error { _, err := s.DueTimers(ctx, TimerQuery{}); return err },
			"ReadTrace":     func(ctx context.Context) error { _, err := s.ReadTrace(ctx, "x"); return err },
			"Resolve": func(ctx context.Context) error {
				_, err := s.Resolve(ctx, fakeWrites(t, s, "x")[0].Ref())
				return err
			},
			"Ping": s.Ping,
		} {
			began := time.Now()
			if err := read(t.Context()); !errors.Is(err, ErrUnavailable) || time.Since(began) != s.TimeLimit() {
				t.Errorf("%s took %v: %v", name, time.Since(began), err)
			}
			ctx, cancel := context.WithTimeoutCause(t.Context(), time.Second, left)
			if err := read(ctx); !errors.Is(err, left) || errors.Is(err, ErrUnavailable) {
				t.Errorf("%s, whose caller left after a second: %v", name, err)
			}
			cancel()
		}
	})
}

func TestWritesOutsideOfBatchesEndWithTheStoresTimeLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := &fakeEngine{traits: fakeTraits}
		s := fakeStore(eng)
		s.eng = silentEngine{eng}
		for name, write := range map[string]func(context.Context) error{
			"FreeKey": func(ctx context.Context) error {
				return bridge{s: s}.FreeKey(ctx, "key", &Send{ExecutionID: "x"}, "call", "{}")
			},
		} {
			ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
			began := time.Now()
			err := write(ctx)
			cancel()
			if !errors.Is(err, ErrOutcomeUnknown) || time.Since(began) != s.TimeLimit() {
				t.Errorf("%s took %v: %v", name, time.Since(began), err)
			}
		}
	})
}
