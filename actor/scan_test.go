package actor

import (
	"context"
	"errors"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func outbox(ctx context.Context, s *Store) *Future[[]store.OutboxEntry] {
	return s.PendingOutbox(ctx, store.OutboxQuery{Limit: 10})
}

func TestScanJoinsNothingInFlight(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		f.setScript(func(_ context.Context, r *request) error {
			_, err := r.apply()
			time.Sleep(time.Second)
			return err
		})
		early := outbox(t.Context(), s)
		synctest.Wait()
		f.change(t, `INSERT INTO outbox(event) VALUES ('{"id":"1","kind":"k","data":{}}')`)
		late := outbox(t.Context(), s)
		if before, after := len(await(t, early)), len(await(t, late)); before != 0 || after != 1 {
			t.Errorf("%d entries before the write and %d after it", before, after)
		}
		mustClose(t, s)
	})
}

// Two callers share a scan that is queued until second 2 and answered at second 4.
func TestSharedScanEndsWithItsLastCaller(t *testing.T) {
	for name, c := range map[string]struct {
		first, second, ends time.Duration
		requests            int
	}{
		"the first leaves the queue":  {time.Second, time.Hour, 4 * time.Second, 2},
		"the first leaves the flight": {3 * time.Second, time.Hour, 4 * time.Second, 2},
		"both leave the queue":        {time.Second, time.Second, 2 * time.Second, 1},
		"both leave the flight":       {2500 * time.Millisecond, 3 * time.Second, 3 * time.Second, 2},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				f := newFake(t)
				s := newStore(t, f)
				f.setScript(slow(2 * time.Second))
				began := time.Now()
				within := func(d time.Duration) *Future[[]store.OutboxEntry] {
					ctx, cancel := context.WithTimeout(t.Context(), d)
					t.Cleanup(cancel)
					defer synctest.Wait()
					return outbox(ctx, s)
				}
				within(time.Hour)
				within(c.first)
				if second := within(c.second); c.second > c.ends {
					await(t, second)
				} else {
					wantErr(t, second, context.DeadlineExceeded, engine.ErrNotApplied)
				}
				mustClose(t, s)
				if n := f.count("pending outbox"); n != c.requests || time.Since(began) != c.ends {
					t.Errorf("%d requests ended after %v", n, time.Since(began))
				}
			})
		})
	}
}

func TestJoinedScansAreBoundedAndResolvedByClose(t *testing.T) {
	for _, giveUp := range []bool{false, true} {
		faketime.Test(t, func(t *testing.T) {
			f := newFake(t)
			s := newStore(t, f, WithMaxPending(3, 1<<20))
			f.setScript(slow(time.Second))
			var admitted []*Future[[]store.OutboxEntry]
			for range 6 { // three have room, three join
				admitted = append(admitted, outbox(t.Context(), s.Try()))
				synctest.Wait()
			}
			wantErr(t, outbox(t.Context(), s.Try()), store.ErrOverloaded)
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			var want error
			if giveUp {
				time.AfterFunc(time.Nanosecond, cancel)
				want = store.ErrClosed
			}
			if err := s.Close(ctx); (err != nil) != giveUp {
				t.Errorf("Close: %v", err)
			}
			for i, scan := range admitted {
				if _, done, err := scan.Poll(); !done || !errors.Is(err, want) {
					t.Errorf("scan %d: done %v, error %v, want %v", i, done, err, want)
				}
			}
			if scans := s.scans.(*readQueue[*scan]); scans.joined != 0 || len(scans.joinable) != 0 {
				t.Errorf("%d joined and %d queued are left", scans.joined, len(scans.joinable))
			}
		})
	}
}

func TestGoexitInScan(t *testing.T) {
	f := newFake(t)
	s := newStore(t, f)
	f.setScript(func(context.Context, *request) error { runtime.Goexit(); return nil })
	err := wantErr(t, outbox(t.Context(), s), engine.ErrNotApplied)
	if p, ok := errors.AsType[*PanicError](err); !ok || p.Value != nil {
		t.Errorf("error %v", err)
	}
	mustClose(t, s)
}
