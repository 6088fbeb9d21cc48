package actor

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

// stub is an operation that can be cancelled once.
type stub struct{ f *Future[int] }

func (s stub) cancel() bool                 { return s.f.resolve(0, ErrCancelled, nil) }
func (s stub) pendingError(why error) error { return why }

func newFuture() *Future[int] {
	f := &Future[int]{}
	f.op = stub{f}
	return f
}

func TestFutureBeforeAndAfter(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		failure := errors.New("failure")
		for _, want := range []error{nil, failure} {
			f := newFuture()
			if v, done, err := f.Poll(); v != 0 || done || err != nil {
				t.Error("a new future is resolved")
			}
			var wg sync.WaitGroup
			read := func() {
				for range 2 {
					if v, err := f.Await(t.Context()); v != 7 || err != want {
						t.Errorf("Await: %d, %v", v, err)
					}
				}
				<-f.Done()
				if v, done, err := f.Poll(); v != 7 || err != want || !done {
					t.Errorf("Poll: %d, %v, %v", v, done, err)
				}
			}
			for range 10 {
				wg.Go(read)
			}
			synctest.Wait()
			if !f.resolve(7, want, nil) {
				t.Error("first resolve did not count")
			}
			if f.resolve(8, errors.New("second"), nil) {
				t.Error("second resolve counted")
			}
			if f.Cancel() {
				t.Error("a resolved future was cancelled")
			}
			wg.Wait()
			read()
		}
	})
}

func TestFutureDoneChannels(t *testing.T) {
	f := newFuture()
	done := f.Done()
	if f.Done() != done {
		t.Error("Done changes")
	}
	f.resolve(1, nil, nil)
	<-done
	if f.Done() != done {
		t.Error("Done changed when the future was resolved")
	}
	g := newFuture()
	g.resolve(1, nil, nil)
	<-g.Done()
	if n := testing.AllocsPerRun(100, func() { <-g.Done() }); n != 0 {
		t.Errorf("Done of a resolved future allocates %v times", n)
	}
}

func TestAwaitGivesUp(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFuture()
		cause := errors.New("out of patience")
		ctx, cancel := context.WithTimeoutCause(t.Context(), time.Second, cause)
		defer cancel()
		v, err := f.Await(ctx)
		if v != 0 || !errors.Is(err, ErrPending) || !errors.Is(err, context.DeadlineExceeded) || !errors.Is(err, cause) {
			t.Errorf("Await: %d, %v", v, err)
		}
		if !pending(f) {
			t.Error("giving up resolved the future")
		}
		f.resolve(7, nil, nil)
		for range 10 { // the result counts, also with a context that has ended
			if v, err := f.Await(ctx); v != 7 || err != nil {
				t.Errorf("Await: %d, %v", v, err)
			}
		}
	})
}

// When result and end of the context come together, the result counts.
func TestAwaitPrefersResult(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		for range 50 {
			f := newFuture()
			ctx, cancel := context.WithCancel(t.Context())
			got := make(chan error)
			go func() { _, err := f.Await(ctx); got <- err }()
			synctest.Wait()
			f.mu.Lock() // both happen before the reader looks
			cancel()
			f.isDone = true
			close(f.done)
			f.mu.Unlock()
			if err := <-got; err != nil {
				t.Fatal(err)
			}
		}
	})
}

func TestAwaitAll(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		failure := errors.New("failure")
		fs := []*Future[int]{newFuture(), newFuture(), newFuture()}
		go func() {
			pass(time.Second)
			fs[2].resolve(3, nil, nil)
			fs[0].resolve(1, nil, nil)
			fs[1].resolve(2, failure, nil)
		}()
		v, err := AwaitAll(t.Context(), fs...)
		if len(v) != 3 || v[0] != 1 || v[1] != 0 || v[2] != 3 || !errors.Is(err, failure) || err.Error() != "future 1: failure" {
			t.Errorf("AwaitAll: %v, %v", v, err)
		}

		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		v, err = AwaitAll(ctx, fs[0], newFuture(), fs[2])
		if v[0] != 1 || v[2] != 3 || !errors.Is(err, ErrPending) || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("AwaitAll: %v, %v", v, err)
		}
		if v, err := AwaitAll[int, *Future[int]](ctx); len(v) != 0 || err != nil {
			t.Errorf("AwaitAll of nothing: %v, %v", v, err)
		}
	})
}

// Futures of refused calls are resolved at once and say nothing else.
func TestRefusedCommit(t *testing.T) {
	s := newStore(t, newFake(t))
	defer mustClose(t, s)
	f := s.Save(t.Context(), execution(""))
	if v, done, err := f.Poll(); !done || v.ID != "" || !errors.Is(err, store.ErrInvalid) {
		t.Errorf("Poll: %v, %v, %v", v, done, err)
	}
	if f.Next() != nil || f.Ref() != (store.CommitRef{}) {
		t.Error("a refused commit has a successor")
	}
}
