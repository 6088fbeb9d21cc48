//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// watched is a fleet whose warnings a test reads.
type watched struct {
	*fleet.Fleet
	t   *testing.T
	log testkit.Buffer
}

func watchWarnings(t *testing.T, test func(ctx context.Context, w *watched)) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		w := &watched{t: t}
		warnings := slog.NewTextHandler(&w.log, &slog.HandlerOptions{Level: slog.LevelWarn})
		w.Fleet = harness.Open(t, eng, fleet.WithLogger(slog.New(warnings)))
		test(t.Context(), w)
	})
}

// work runs the fleet for a while. Its end logs what was held back.
func (w *watched) work() {
	stop := harness.Run(w.t, w.Fleet)
	time.Sleep(10 * time.Second)
	stop()
}

// wants checks how many lines have a text, and that they have some others among them.
func (w *watched) wants(lines int, text string, others ...string) {
	w.t.Helper()
	var found []string
	for line := range strings.Lines(w.log.String()) {
		if strings.Contains(line, text) {
			found = append(found, line)
		}
	}
	isMissing := func(other string) bool { return !strings.Contains(strings.Join(found, ""), other) }
	if len(found) != lines || slices.ContainsFunc(others, isMissing) {
		w.t.Errorf("want %d lines with %q, and in them %q; the log is:\n%s", lines, text, others, w.log.String())
	}
}

func succeedWith[T any](_ context.Context, in T) (T, error) { return in, nil }

func TestWarnsOfStraysByTheirIDs(t *testing.T) {
	for _, n := range []int{5, 150} {
		watchWarnings(t, func(ctx context.Context, w *watched) {
			orders := fleet.Define[struct{}](w.Fleet, "order", fleet.WithCreatedBy("placed"), fleet.WithStraysDropped())
			fleet.On(orders, "paid", func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
			var want []string
			for i := range n {
				want = append(want, fmt.Sprint("order/", i))
				w.Send(ctx, "order", want[i], "paid", nil)
			}
			w.work()
			if n > 100 {
				want = []string{"count=149", "unnamed=49"}
			}
			w.wants(2, "were never there", want...)
		})
	}
}

func TestWarnsOfIgnoredInputsByTheirIDs(t *testing.T) {
	watchWarnings(t, func(ctx context.Context, w *watched) {
		refund := flow.Define(w.Fleet, "refund", func(r *flow.Run, in int) (int, error) { return in, flow.Sleep(r, "wait", time.Hour) })
		ids := []string{"refund/1", "refund/2", "refund/3"}
		for _, id := range ids {
			refund.Send(ctx, id, 1)
			refund.Send(ctx, id, 2)
		}
		w.work()
		w.wants(2, "its input is ignored", ids...)
	})
}

func TestWarnsOfIDsWithoutATenant(t *testing.T) {
	watchWarnings(t, func(ctx context.Context, w *watched) {
		for name, under := range map[string]fleet.SendOption{"bare": nil, "open": fleet.Under("acme"), "right": fleet.Under("acme/")} {
			job := fleet.Job(w.Fleet, name, succeedWith[int], fleet.WithLimit(fleet.Limit{Rate: 2, By: path.Dir}))
			for i := range 3 {
				job.Enqueue(ctx, i, under)
			}
		}
		w.work()
		w.wants(1, "Limit.By", "definition=bare", "execution=", "Under")
		w.wants(1, "separator", "definition=open")
		w.wants(0, "definition=right")
	})
}

func TestWarnsOfCancellingNothing(t *testing.T) {
	watchWarnings(t, func(ctx context.Context, w *watched) {
		mail := fleet.Job(w.Fleet, "mail", succeedWith[int])
		mail.Send(ctx, "mail/done", 0)
		mail.Send(ctx, "mail/later", 0, fleet.At(time.Now().Add(time.Hour)))
		w.work()
		for _, id := range []string{"mail/done", "mail/later", "typo/1", "typo/2", "typo/3"} {
			w.Cancel(ctx, "mail", id)
		}
		w.work()
		w.wants(2, "nothing was cancelled", "typo/1", "typo/2", "typo/3")
		w.wants(0, "mail/")
	})
}

func TestWarnsOfWorkThatASuspensionRepeats(t *testing.T) {
	watchWarnings(t, func(ctx context.Context, w *watched) {
		var runs atomic.Int32
		slow := func(context.Context, string) (int, error) {
			runs.Add(1)
			time.Sleep(5 * time.Second)
			return 0, nil
		}
		mail := fleet.Job(w.Fleet, "mail", slow)
		fleet.On(fleet.Define[struct{}](w.Fleet, "order"), "paid", func(ctx context.Context, _ *fleet.Step[struct{}], _ struct{}) error {
			_, err := slow(ctx, "")
			return err
		})
		refund := flow.Define(w.Fleet, "refund", func(r *flow.Run, _ int) (int, error) { return flow.Do(r, "pay", slow) })
		stop := harness.Run(w.t, w.Fleet)
		for _, id := range []string{"held", "resumed", "terminated"} {
			mail.Send(ctx, id, "")
		}
		w.Send(ctx, "order", "order/1", "paid", nil)
		refund.Send(ctx, "refund/1", 0)
		harness.Until(w.t, "all begin", func() bool { return runs.Load() == 5 })
		held := []string{"held", "order/1", "refund/1"}
		for _, id := range held {
			harness.Must(w.t, w.Suspend(ctx, id))
		}
		harness.Must(w.t, errors.Join(w.Suspend(ctx, "resumed"), w.Resume(ctx, "resumed"), w.Terminate(ctx, "terminated")))
		time.Sleep(10 * time.Second)
		for _, id := range held {
			harness.Must(w.t, w.Resume(ctx, id))
		}
		time.Sleep(10 * time.Second)
		stop()
		if n := runs.Load(); n != 8 {
			w.t.Errorf("%d runs, want 8: a workflow keeps the result of its step", n)
		}
		w.wants(3, "runs again", "=held", "=resumed", "=order/1", "Pause")
		w.wants(0, "=terminated")
	})
}
