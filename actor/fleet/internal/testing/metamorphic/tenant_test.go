//go:build extra

package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// firstTenant is alone unless a disturbance brings a crowd.
const firstTenant = "acme"

// These are the clients of a tenant. Work carries the name of the one that has caused it, and the run's carries none.
const (
	runClient    = ""
	jobClient    = "job"
	recordClient = "record"
)

func clientOf(ctx context.Context) string { return fleet.Carried(ctx, "client") }

// A tenant is the clients of one run, job and record, and what they have seen.
type tenant struct {
	*world
	name string
	ctx  context.Context
	runs *fleet.Method[progress, progress]

	linesMu sync.Mutex
	lines   []string
}

func (t *tenant) see(format string, args ...any) {
	t.linesMu.Lock()
	defer t.linesMu.Unlock()
	t.lines = append(t.lines, fmt.Sprintf(format, args...))
}

// serveTenants lets each tenant use the program, and returns what came of it.
func (w *world) serveTenants() map[string][]string {
	names := []string{firstTenant}
	if w.crowded {
		names = append(names, "bolt", "cork")
	}
	var tenants []*tenant
	var clients sync.WaitGroup
	for _, name := range names {
		t := &tenant{world: w, name: name, ctx: fleet.Carry(w.ctx, "tenant", name)}
		t.runs = fleet.NewMethod[progress, progress](w.client, "workflow", fleet.Start)
		tenants = append(tenants, t)
		clients.Go(t.useWorkflow)
		clients.Go(t.useJob)
		clients.Go(t.useRecord)
	}
	clients.Wait()
	w.check(w.awaitRest())
	lines := make(map[string][]string)
	for _, t := range tenants {
		if w.ctx.Err() == nil {
			w.check(t.survey())
		}
		lines[t.name] = slices.Sorted(slices.Values(t.lines))
	}
	return lines
}

// ask makes a call, and repeats it with the same key while it is parked.
func ask[In, Out any](ctx context.Context, m *fleet.Method[In, Out], id, key string, in In, opts ...fleet.SendOption) (Out, error) {
	opts = append(opts, fleet.Once(key))
	for {
		reply, err := m.Call(ctx, id, in, opts...).Await(ctx)
		if !errors.Is(err, fleet.ErrParked) || rest(ctx, 2*moment) != nil {
			return reply, err
		}
	}
}

// outcome words an error by what a program can tell of it, since a release may change its text.
func outcome(err error) string {
	if err == nil {
		return "no error"
	}
	var matched []string
	if rejected, ok := errors.AsType[*fleet.RejectedError](err); ok {
		matched = append(matched, rejected.Code)
	}
	for name, sentinel := range sentinels {
		if errors.Is(err, sentinel) {
			matched = append(matched, name)
		}
	}
	if len(matched) == 0 {
		return err.Error()
	}
	slices.Sort(matched)
	return strings.Join(matched, " and ")
}

var sentinels = map[string]error{
	"ErrFailed":        fleet.ErrFailed,
	"ErrParked":        fleet.ErrParked,
	"ErrDiscarded":     fleet.ErrDiscarded,
	"ErrNoReply":       fleet.ErrNoReply,
	"DeadlineExceeded": context.DeadlineExceeded,
	"errMishap":        errMishap,
	"errHopeless":      errHopeless,
}

func (t *tenant) useJob() {
	if t.job == nil {
		return
	}
	jobs := fleet.NewMethod[task, string](t.client, "job", fleet.Start)
	ctx := fleet.Carry(t.ctx, "client", jobClient)
	reply, err := ask(ctx, jobs, t.name+"/job", "job", task{Name: "job", Actions: t.job, Mendable: true})
	t.see("the job replies %q, %s", reply, outcome(err))
}

func (t *tenant) useRecord() {
	ctx := fleet.Carry(t.ctx, "client", recordClient)
	var callers sync.WaitGroup
	for _, h := range t.handlers {
		callers.Go(func() {
			reply, err := ask(ctx, fleet.NewMethod[struct{}, string](t.client, "record", h.name), t.name+"/record", h.name, struct{}{})
			t.see("%s replies %q, %s", h.name, reply, outcome(err))
		})
		if !t.hasty {
			callers.Wait()
		}
	}
	callers.Wait()
}

func runOf(tenant string) string { return tenant + "/run" }

func (t *tenant) useWorkflow() {
	_, err := t.runs.Send(t.ctx, runOf(t.name), progress{}).Await(t.ctx)
	t.check(err)
	running, ended := context.WithCancel(t.ctx)
	var clients sync.WaitGroup
	clients.Go(func() { t.sendWords(running) })
	for _, o := range t.workflow {
		if use := features[o.kind].use; use != nil {
			clients.Go(func() { use(t, running, o) })
		}
		for caller := range o.callers {
			clients.Go(func() { t.takeSeat(running, o, caller) })
		}
	}
	result, err := t.awaitResult()
	switch {
	case errors.Is(err, errDeclined):
		t.see("the run is declined")
	case errors.Is(err, flow.ErrCancelled):
		t.see("%s", cancelledLine)
	default:
		t.see("the run returns %q, %s", result.Got, outcome(err))
	}
	ended()
	clients.Wait()
}

const cancelledLine = "the run is cancelled"

// awaitResult waits for the end of the run, and mends one that a mishap has failed.
func (t *tenant) awaitResult() (progress, error) {
	for {
		result, err := flow.Result(t.ctx, t.runs, runOf(t.name))
		failedByMishap := errors.Is(err, fleet.ErrFailed) && errors.Is(err, errMishap)
		if !failedByMishap && !errors.Is(err, fleet.ErrParked) {
			return result, err
		}
		if rest(t.ctx, 4*moment) != nil {
			return result, err
		}
		if failedByMishap {
			if err := t.mend("workflow", runOf(t.name)); err != nil {
				return result, err
			}
		}
	}
}

func (t *tenant) sendWords(running context.Context) {
	for _, o := range t.workflow {
		if o.kind != receive {
			continue
		}
		if !t.hasty && rest(running, 3*moment) != nil && t.cancels {
			return
		}
		_, err := flow.Send(t.ctx, t.runs, runOf(t.name), flow.Message[string]("word"), o.name).Await(t.ctx)
		t.check(err)
	}
}

// takeSeat is one caller of a desk. As soon as it has its seat, it looks whether the run has stored that.
func (t *tenant) takeSeat(running context.Context, o operation, caller int) {
	round, wait := caller, 2*moment
	if t.hasty {
		round, wait = 0, moment/2
	}
	if !t.outside.await(running, t.name, preparationOf(o, round)) || rest(t.ctx, wait) != nil {
		return
	}
	question := fleet.NewMethod[int, string](t.client, "workflow", o.name)
	seat, err := ask(t.ctx, question, runOf(t.name), fmt.Sprint(o.name, " ", caller), caller)
	if err != nil {
		t.see("a caller of %s gets %s", o.name, outcome(err))
		return
	}
	rows, err := t.rows()
	t.check(err)
	shown, _, err := flow.Load[progress](t.ctx, t.runs, runOf(t.name))
	t.check(err)
	t.see("a caller gets %s", seat)
	if !slices.Contains(rows, seat) || !slices.Contains(shown.Got, seat) {
		t.see("%s the reply of %s came before the row or the status", wrong, seat)
	}
}

func (w *world) cancelRun(tenant string) {
	_, err := w.client.Cancel(w.ctx, "workflow", runOf(tenant)).Await(w.ctx)
	w.check(err)
}

// mendParked is an operator who mends whatever a mishap has parked.
func (w *world) mendParked() {
	for rest(w.ctx, 3*moment) == nil {
		parked, err := w.client.Parked(w.ctx, 0, 0)
		for _, e := range parked {
			// A stray only shows that its run has ended. The tenant decides whether that run is mended.
			if e.Error != fleet.ErrStray.Error() && !isOutageOfStep(e.Error) {
				err = errors.Join(err, w.mend(e.DefinitionID, e.ExecutionID))
			}
		}
		// A conflict means that there is nothing to mend at this moment.
		if w.ctx.Err() == nil && !errors.Is(err, store.ErrConflict) {
			w.check(err)
		}
	}
}

// isOutageOfStep reports whether an outage has parked a run at a step that is no compensation.
func isOutageOfStep(text string) bool {
	return strings.HasPrefix(text, "step ") && strings.Contains(text, errOutage.Error()) && !strings.Contains(text, "#undo")
}

func (w *world) mend(definition, id string) error {
	return w.client.Do(w.ctx, fleet.ActionMend, store.Summary{ID: id, DefinitionID: definition})
}

// awaitRest waits until no event is left, apart from timeouts that are far away, and from the words that a cancelled or
// failed run has not received. Those are parked as strays.
func (w *world) awaitRest() error {
	const query = `SELECT i.execution_id||' '||i.event AS line FROM quorate_inbox i WHERE i.due<? AND NOT EXISTS` +
		` (SELECT 1 FROM executions e WHERE e.id=i.execution_id AND e.quorate_list IN ('CANCELLED','FAILED')` +
		` AND i.parked=1 AND i.error=? AND i.event LIKE '%"kind":"word"%')`
	soon := engine.Int(time.Now().Add(patience / 2).UnixMilli())
	for {
		left, err := texts(w.db, query, soon, engine.Text(fleet.ErrStray.Error()))
		if err != nil || len(left) == 0 {
			return err
		}
		if rest(w.ctx, moment) != nil {
			return fmt.Errorf("the fleet does not come to rest: %q", left)
		}
	}
}
