package fleet_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// Run returns store.ErrClosed after Close, also while it begins.
func TestCloseWhileRunBegins(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var off atomic.Bool
		f, err := fleet.New(storeOn(t, switched{eng, &off}))
		must(t, err)
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f)
		off.Store(true)
		go func() { time.Sleep(time.Second); f.Close(context.Background()) }()
		if err := within(t, "run", func() error { return f.Run(t.Context()) }); !errors.Is(err, store.ErrClosed) {
			t.Errorf("run: %v", err)
		}
		off.Store(false)
	})
}

// Close says so if Run has not ended.
func TestCloseTellsThatRunGoesOn(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f, err := fleet.New(storeOn(t, eng))
		must(t, err)
		handling(func(context.Context, *fleet.Step[order]) error { time.Sleep(10 * time.Second); return nil })(f)
		_, err = f.Send(t.Context(), "order", "a", "go", nil).Await(t.Context())
		must(t, err)
		done := make(chan error, 1)
		go func() { done <- f.Run(context.Background()) }()
		time.Sleep(5 * time.Second)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := f.Close(ctx); err == nil {
			t.Error("Close returns no error, though Run goes on")
		}
		<-done
	})
}

// A handler may close its own fleet: that waits as long as its context allows.
func TestCloseInAHandler(t *testing.T) {
	for _, own := range []bool{true, false} {
		closing(t, func(t *testing.T, f *fleet.Fleet) {
			closed := make(chan error, 1)
			handling(func(ctx context.Context, _ *fleet.Step[order]) error {
				if !own {
					ctx = context.Background()
				}
				closed <- f.Close(ctx)
				return nil
			})(f)
			_, err := f.Send(t.Context(), "order", "a", "go", nil).Await(t.Context())
			must(t, err)
			within(t, "run", func() error { return f.Run(t.Context()) })
			within(t, "close in handler", func() error { return <-closed })
			within(t, "close", func() error { return f.Close(t.Context()) })
			time.Sleep(time.Minute)
		})
	}
}

// Two may close it at once.
func TestCloseTwice(t *testing.T) {
	closing(t, func(t *testing.T, f *fleet.Fleet) {
		handling(func(ctx context.Context, _ *fleet.Step[order]) error { time.Sleep(5 * time.Second); return nil })(f)
		_, err := f.Send(t.Context(), "order", "a", "go", nil).Await(t.Context())
		must(t, err)
		go func() {
			time.Sleep(time.Second)
			within(t, "close 1", func() error { return f.Close(context.Background()) })
		}()
		go func() {
			time.Sleep(time.Second)
			within(t, "close 2", func() error { return f.Close(context.Background()) })
		}()
		if err := within(t, "run", func() error { return f.Run(t.Context()) }); !errors.Is(err, store.ErrClosed) {
			t.Error(err)
		}
		time.Sleep(time.Minute)
	})
}

// Nothing runs after Close, also if another goroutine was about to call Run.
func TestRunAfterClose(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f, err := fleet.New(storeOn(t, eng))
		must(t, err)
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f)
		must(t, f.Close(t.Context()))
		must(t, f.Close(t.Context()))
		if err := within(t, "run", func() error { return f.Run(t.Context()) }); !errors.Is(err, store.ErrClosed) {
			t.Errorf("run: %v", err)
		}
	})
}

func closing(t *testing.T, test func(t *testing.T, f *fleet.Fleet)) {
	t.Helper()
	faketime.Test(t, func(t *testing.T) {
		f, err := fleet.Open(t.Context(), sqlite.File(":memory:"))
		must(t, err)
		test(t, f)
	})
}

// within calls f, which has to return within two minutes.
func within(t *testing.T, what string, f func() error) error {
	t.Helper()
	done := make(chan error, 1)
	go func() { done <- f() }()
	select {
	case err := <-done:
		return err
	case <-time.After(2 * time.Minute):
		t.Errorf("%s does not return", what)
		return nil
	}
}

// dead answers nothing until ctx ends.
type dead struct{ engine.Engine }

func (d dead) Query(ctx context.Context, _ engine.Consistency, _ []engine.Statement) ([]engine.Result, error) {
	<-ctx.Done()
	return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: ctx.Err()}
}

// switched is an engine that is dead while it is switched off.
type switched struct {
	engine.Engine
	off *atomic.Bool
}

func (s switched) Query(ctx context.Context, c engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if s.off.Load() {
		return dead{s.Engine}.Query(ctx, c, stmts)
	}
	return s.Engine.Query(ctx, c, stmts)
}

// Run ends when the database is closed beneath it.
func TestRunOnAClosedStore(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f)
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		ended := make(chan error, 1)
		go func() { ended <- f.Run(ctx) }()
		time.Sleep(5 * time.Second)
		must(t, f.Close(t.Context()))
		select {
		case err := <-ended:
			if !errors.Is(err, store.ErrClosed) {
				t.Errorf("Run: %v", err)
			}
		case <-time.After(time.Hour):
			t.Error("Run goes on")
		}
	})
}
