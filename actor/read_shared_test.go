package actor

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

// Two callers share a read that is in flight when a commit ends. Two more share the next one, which has the same key.
func TestSharedReadJoinsNothingInFlight(t *testing.T) {
	// Each begins a read, and returns a function that waits for the version of "a".
	reads := map[string]func(t *testing.T, s *Store) func() int64{
		"load": func(t *testing.T, s *Store) func() int64 {
			f := s.Load(t.Context(), "a")
			return func() int64 { return await(t, f).Version }
		},
		"scan": func(t *testing.T, s *Store) func() int64 {
			f := s.List(t.Context(), store.ListQuery{})
			return func() int64 { return await(t, f).Items[0].Version }
		},
	}
	for name, begin := range reads {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				f := newFake(t)
				s := newStore(t, f)
				create(t, s, "a")
				g := newGate()
				f.setScript(func(ctx context.Context, r *request) error {
					if r.exec {
						return nil
					}
					r.apply() // it has read
					return g.hold(ctx, r)
				})
				begin(t, s) // it takes the only slot, so that the others are queued together
				synctest.Wait()
				early := []func() int64{begin(t, s), begin(t, s)}
				g.one(t)
				synctest.Wait()

				next := execution("a")
				next.Version = 1
				await(t, s.Save(t.Context(), next))
				late := []func() int64{begin(t, s), begin(t, s)}
				g.open()
				for i := range 2 {
					if before, after := early[i](), late[i](); before != 1 || after != 2 {
						t.Errorf("version %d before the commit, and %d after it", before, after)
					}
				}
				mustClose(t, s)
				if n := s.Stats().Reads.Items + s.Stats().Scans.Items; n != 3 {
					t.Errorf("%d reads for five callers, want 3", n)
				}
			})
		})
	}
}

// Keys whose parts would read the same if they were joined are not equal.
func TestSharedReadsOfOtherKeysStayApart(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		ctx := t.Context()
		await(t, s.Commit(ctx, &store.Commit{Execution: execution("a b"), ProcessedEvent: "c"}))
		g := newGate()
		f.setScript(g.hold)
		s.Load(ctx, "other")
		synctest.Wait()
		var processed, unknown []*Future[bool]
		var loaded []*Future[store.Loaded]
		for range 2 {
			processed = append(processed, s.IsProcessed(ctx, "a b", "c"))
			unknown = append(unknown, s.IsProcessed(ctx, "a", "b c"))
			loaded = append(loaded, s.LoadForEvent(ctx, "a b", "c"))
		}
		g.open()
		for i := range 2 {
			if !await(t, processed[i]) || await(t, unknown[i]) || await(t, loaded[i]).Execution == nil {
				t.Errorf("caller %d has got the answer to another question", i)
			}
		}
		mustClose(t, s)
	})
}
