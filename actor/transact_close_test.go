package actor

import (
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

func TestCloseDuringAnOutageTakesOneTimeLimit(t *testing.T) {
	for _, tc := range []struct {
		name          string
		executions    int
		beginsInFirst bool // The outage begins between the first update's load and its commit.
		hasOtherCalls bool
	}{
		{name: "behind a load", executions: 1},
		{name: "behind a commit", executions: 1, beginsInFirst: true},
		{name: "many executions", executions: 20},
		{name: "beside other calls", executions: 20, hasOtherCalls: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				f, outage := newFake(t), newGate()
				s := newStore(t, f)
				all := ids("a", tc.executions)
				create(t, s, all...)
				if !tc.beginsInFirst {
					f.setScript(outage.hold)
				}
				s.Update(t.Context(), all[0], func(*store.Commit) error {
					f.setScript(outage.hold)
					return nil
				})
				var queued []*UpdateFuture
				for range 3 {
					for _, id := range all {
						pass(100 * time.Millisecond)
						queued = append(queued, s.Update(t.Context(), id, count))
						if tc.hasOtherCalls {
							s.Load(t.Context(), id)
							s.List(t.Context(), store.ListQuery{DefinitionID: id})
							s.Save(t.Context(), execution(store.NewID()))
						}
					}
				}

				start := time.Now()
				mustClose(t, s)
				if took := time.Since(start); took > s.Sync().TimeLimit()+time.Second {
					t.Errorf("Close took %v", took)
				}
				for _, u := range queued {
					wantErr(t, u, store.ErrUnavailable)
				}
			})
		})
	}
}

func TestCloseDoesNotWaitForTheLoadOfACancelledUpdate(t *testing.T) {
	for _, cancelAfter := range []time.Duration{time.Second, 3 * time.Second} {
		faketime.Test(t, func(t *testing.T) {
			const closeAfter = 2 * time.Second
			f := newFake(t)
			s := newStore(t, f)
			f.setScript(newGate().hold)
			start := time.Now()
			u := s.Update(t.Context(), "a", count)
			time.AfterFunc(cancelAfter, func() { u.Cancel() })
			pass(closeAfter)
			mustClose(t, s)
			if took, want := time.Since(start), max(cancelAfter, closeAfter); took != want {
				t.Errorf("Close returned after %v, want %v", took, want)
			}
			wantErr(t, u, ErrCancelled)
		})
	}
}
