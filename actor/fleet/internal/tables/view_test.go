//go:build extra

package tables_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store/engine"
)

func TestAStateWithOurWordsDoesNotMakeAJobOfItsExecution(t *testing.T) {
	type order struct {
		Context struct{} `json:"context"`
	}
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		open := fleet.OnCall(fleet.Define[order](w.f, "order"), "open", func(context.Context, *fleet.Step[order], int) (int, error) { return 0, nil })
		w.run()
		_, err := open.Call(w.ctx, "order/1", 0).Await(w.ctx)
		w.ok(err)
		_, err = w.f.Cancel(w.ctx, "order", "order/1").Await(w.ctx)
		w.ok(err)
		harness.Until(t, "the cancellation", func() bool {
			return len(w.column(`SELECT id AS id FROM executions WHERE quorate_list='CANCELLED'`)) == 1
		})
		if got := w.column(`SELECT id AS id FROM quorate_jobs`); got != nil {
			w.Errorf("the view has %q", got)
		}
	})
}

func TestTheWordsOfAnErrorLeaveAJobRetrying(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		w.definition = "refuse"
		refuse := fleet.Job(w.f, "refuse", func(_ context.Context, reason string) (int, error) { return 0, errors.New(reason) }, backoff(farAhead))
		w.run()
		note := inboxrow.Note(time.Now(), 12, "web-1")
		reasons := []string{"running since 10:00 in process 12 on web-1", note, "another job is\n" + inboxrow.Vouched(note, time.Now().Add(farAhead)), inboxrow.Hung(note)}
		all := jobs{}
		for i, reason := range reasons {
			id := fmt.Sprint("refuse/", i)
			all[id] = "retrying"
			_, err := refuse.Send(w.ctx, id, reason).Await(w.ctx)
			w.ok(err)
			harness.Until(t, "the failure", func() bool { return w.info(id).Attempts == 1 })
			shown := append(w.column(`SELECT error AS error FROM quorate_jobs WHERE id=?`, engine.Text(id)), w.info(id).Error)
			if len(shown) != 2 || shown[0] != shown[1] || strings.TrimSpace(shown[0]) != reason {
				w.Errorf("the view and Info have the errors %q, want %q", shown, reason)
			}
		}
		w.want(all)
	})
}

func TestAttemptsTellWhichProcessRunsAJob(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		w.run()
		began := time.Now().Truncate(time.Second)
		w.store("running", "slow")
		w.store("retrying", "retry")
		harness.Until(t, "the note", func() bool { return w.info("running").State == fleet.JobRunning })
		found, more, err := jobrows.Attempts(w.ctx, w.op.Store().Sync(), []string{"other", "j"})
		w.ok(err)
		if len(found) != 1 || more {
			t.Fatalf("found %+v, and more is %t", found, more)
		}
		host, _ := os.Hostname()
		a := found[0]
		if a.Definition != "j" || a.ID != "running" || a.PID != os.Getpid() || a.Host != host || a.IsHung || a.Since.Before(began) || a.Since.After(time.Now()) {
			t.Errorf("found %+v", a)
		}
	})
}
