//go:build extra

package metamorphic

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// This file is the operation fanOut. A run spawns batches and handles them as they end. One batch is told to wait, then
// fails for good, and is mended by its tenant after the run has heard of that.

const fanOut kind = "fanOut"

func init() {
	features[fanOut] = feature{
		add: func(g *generator) {
			if g.seed%5 == 1 {
				g.insert(operation{kind: fanOut, name: g.name(string(fanOut)), final: true})
			}
		},
		define:  (*process).defineBatch,
		operate: (*function).fanOut,
		use:     (*tenant).mendBatch,
		inspect: (*world).checkEnds,
	}
}

const (
	batchCount = 3
	// badBatch is also the slowest, so the batches do not end in the order of their list.
	badBatch = 0
	// busyPause is longer than the default backoff, and shorter than a takeover after a crash.
	busyPause = 5 * moment
)

var (
	errBusy   = errors.New("come back later")
	errBadRow = errors.New("a bad row")
)

// These are the cases that a world has to meet in the usual seeds.
const (
	metPause      = "a pause of WithBackoff"
	metRetrying   = "Info tells the next attempt"
	metEarlyMend  = "a mend while the parent runs"
	metLateMend   = "a mend after the parent's end"
	metOtherOrder = "batches end out of order"
	metEndOfBatch = "a commit tells of the bad batch"
)

// A batch is the input of a child.
type batch struct {
	Number int
	Task   task
}

func batchOf(number int) batch {
	name := fmt.Sprint("batch ", number)
	return batch{number, task{Name: name, Actions: []action{{Verb: write, Name: name}}}}
}

func batchID(tenant string, number int) string { return fmt.Sprint(tenant, "/batch/", number) }

func (p *process) defineBatch(operation) {
	backoff := func(_ int, err error) time.Duration {
		if errors.Is(err, errBusy) {
			return busyPause
		}
		return moment
	}
	batches := fleet.Job(p.fleet, "batch", p.runBatch, fleet.WithBackoff(backoff))
	fleet.OnJobFailure(batches, func(ctx context.Context, b batch, _ fleet.Failure) error {
		return p.pass(ctx, point{Name: b.Task.Name + " is given up"})
	})
}

func (p *process) runBatch(ctx context.Context, b batch) (string, error) {
	if b.Number != badBatch {
		return p.perform(ctx, b.Task)
	}
	if p.link.cut.Load() {
		return "", errMishap
	}
	work := fleet.Current(ctx)
	before := p.outside.changeRow(tenantOf(ctx), func(r *badRow) {
		r.key = work.Key
		if work.Attempt == 1 {
			r.busyAt = time.Now()
		}
	})
	if before.key != "" && before.key != work.Key {
		p.check(fmt.Errorf("the bad batch had the key %q, and now has %q", before.key, work.Key))
	}
	switch {
	case before.corrected:
		return p.perform(ctx, b.Task)
	case work.Attempt == 1:
		return "", errBusy
	case time.Since(before.busyAt) < busyPause && !p.cancels:
		p.check(fmt.Errorf("the bad batch is tried again after %v", time.Since(before.busyAt)))
	}
	p.meet(metPause)
	return "", fleet.Permanent(errBadRow)
}

// fanOut writes a row for each end under one repeated name. A replay in another order would write one twice.
func (f *function) fanOut(o operation) error {
	batches := fleet.NewMethod[batch, string](f.fleet, "batch", fleet.Start)
	var children []*flow.Future[string]
	for number := range batchCount {
		children = append(children, flow.SpawnAs(f.r, o.name, batches, batchID(f.tenant, number), batchOf(number)))
	}
	ends := make([]string, batchCount)
	var order []int
	for i, child := range flow.AsTheyEnd(f.r, o.name+" next", children...) {
		_, err := child.Await()
		if errors.Is(err, flow.ErrCancelled) {
			return err
		}
		ends[i] = fmt.Sprintf("end of batch %d, failed: %t", i, err != nil)
		order = append(order, i)
		f.r.Exec(o.name+" row", insertEffect, f.tenant, ends[i])
	}
	if !slices.IsSorted(order) {
		f.meet(metOtherOrder)
	}
	f.progress.Got = append(f.progress.Got, ends...)
	// The pause leaves time for a mend, and makes the run replay its loop.
	return flow.Sleep(f.r, o.name+" rest", 3*moment)
}

// mendBatch watches the bad batch, and mends it once it has failed. A hasty tenant does not wait for the run's end.
func (t *tenant) mendBatch(running context.Context, _ operation) {
	if !t.awaitBatch(running, fleet.JobFailed) {
		return
	}
	if !t.hasty {
		<-running.Done()
	}
	t.outside.changeRow(t.name, func(r *badRow) { r.corrected = true })
	t.check(t.mend("batch", batchID(t.name, badBatch)))
	if running.Err() == nil {
		t.meet(metEarlyMend)
	} else {
		t.meet(metLateMend)
	}
	t.awaitBatch(running, fleet.JobDone)
}

// awaitBatch checks what Info tells of the bad batch until it has ended, and reports whether it has ended as wanted.
func (t *tenant) awaitBatch(running context.Context, want fleet.JobState) bool {
	batches := fleet.NewMethod[batch, string](t.client, "batch", fleet.Start)
	for rest(t.ctx, 2*moment) == nil {
		runHasEnded := running.Err() != nil
		info, err := batches.Info(t.ctx, batchID(t.name, badBatch))
		switch {
		case errors.Is(err, store.ErrNotFound) && !runHasEnded:
			continue
		case errors.Is(err, store.ErrNotFound), info.State == fleet.JobCancelled:
			return false
		case err != nil:
			t.check(err)
			return false
		}
		t.checkBatch(info)
		if !info.FinishedAt.IsZero() {
			t.see("the bad batch is %s with the result %q", info.State, string(info.Result))
			return info.State == want
		}
	}
	return false
}

func (t *tenant) checkBatch(info fleet.JobInfo) {
	input, err := json.Marshal(batchOf(badBatch))
	t.check(err)
	if string(info.Input) != string(input) {
		t.see("%s the bad batch is %s with the input %q", wrong, info.State, string(info.Input))
	}
	if info.State == fleet.JobFailed && !strings.Contains(info.Error, errBadRow.Error()) {
		t.see("%s the bad batch has failed with %q", wrong, info.Error)
	}
	waitsAsTold := info.State == fleet.JobRetrying && info.Error == errBusy.Error() && !info.NextAttempt.IsZero()
	if !waitsAsTold || t.cancels { // a cancellation ends the backoff
		return
	}
	t.meet(metRetrying)
	pause := info.NextAttempt.Sub(t.outside.row(t.name).busyAt)
	if (pause - busyPause).Abs() > moment {
		t.see("%s the bad batch is due %v after it was told to wait", wrong, pause)
	}
}

// checkEnds looks whether a write tells a parent of the bad batch's success. The parent would ignore that, so no result shows it.
func (w *world) checkEnds(stmts []engine.Statement) {
	for _, s := range stmts {
		for _, arg := range s.Args {
			text, _ := arg.Text()
			isEnd := strings.Contains(text, `"child:batch"`) && strings.Contains(text, batchID("", badBatch))
			if !isEnd {
				continue
			}
			w.meet(metEndOfBatch)
			if strings.Contains(text, string(store.StatusDone)) {
				w.check(fmt.Errorf("a parent hears of the bad batch twice: %s", text))
			}
		}
	}
}
