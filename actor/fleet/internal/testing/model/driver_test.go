//go:build extra

package model

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A driver takes a real fleet through a script.
type driver struct {
	script
	ctx   context.Context
	db    engine.Notifier
	stage *stage
	epoch int
	// removed tells that events were discarded or deleted since slow handlers were last released.
	removed bool

	worker, client, stalled *process
	processes               []*process
	open                    []transaction
	calls                   map[string][]pendingCall // by id
	seen                    map[string]*fleet.Inspection
	followed                map[string][]fleet.Entry[emitted]
}

type transaction struct {
	step
	epoch      int
	statements []engine.Statement
	// passed tells that a unique job was sent to its id since. The times of the sends order those two, and the model has none.
	passed bool
}

type pendingCall struct {
	n int
	*fleet.CallFuture[any]
}

// A mistake is how the driver reports an error of the fleet, from any depth.
type mistake struct{ error }

func check(err error) {
	if err != nil {
		panic(mistake{err})
	}
}

func get[T any](v T, err error) T {
	check(err)
	return v
}

const (
	// moment is what each step takes at least. It is longer than events wait to share a commit.
	moment = 125 * time.Millisecond
	// patience is how long the fleet may take to come to rest.
	patience = 20 * moment
)

// play runs a script on an empty database, in a bubble. It tells of the work that it sees, and returns the
// first difference from the model.
func play(db engine.Notifier, s script, tell func(st step, seen string)) (err error) {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	time.Sleep(time.Until(time.Now().Add(epoch).Truncate(epoch).Add(epoch - tickDue)))
	d := &driver{script: s, ctx: ctx, db: db, calls: make(map[string][]pendingCall), followed: make(map[string][]fleet.Entry[emitted]), stage: &stage{
		zero: time.Now(), ticks: s.ticks(), mended: make(map[string]bool), realIDs: make(map[string]string),
		emits: s.emits, writes: s.writes, delivered: make(map[string]bool), published: make(map[string]string),
	}}
	for _, st := range s.steps {
		if id := st.start().id; st.do == ask {
			d.stage.realIDs[id] = "chosen/" + id
		}
	}
	for _, id := range s.ids() {
		if s.chosen && isChild(id) {
			d.stage.realIDs[id] = "chosen/" + id
		}
	}
	if slices.ContainsFunc(s.steps, func(st step) bool { return st.slow }) {
		d.stage.takes = 5 * time.Millisecond // what quicker ones have made would wait for the commit of a slow one
	}
	defer func() {
		v := recover()
		if m, ok := v.(mistake); ok {
			err = m.error
		} else if v != nil {
			panic(v)
		}
		err = errors.Join(err, d.close())
	}()
	d.worker = d.newProcess()
	if d.client = d.worker; s.remote || slices.ContainsFunc(s.steps, func(st step) bool { return st.verb == stall }) {
		d.client = d.newProcess()
	}

	worlds := []*world{newWorld(s)}
	for _, st := range slices.Concat([]step{{verb: up}}, s.steps) {
		if time.Since(d.at(0))+patience > window && !st.verb.takesTime() {
			return errTooSlow
		}
		d.stage.letGo(func() { d.stage.ran = make(map[string][]string) })
		d.crowdAt(st)
		a, happens := d.do(st)
		if !happens {
			d.awaitCrowd()
			continue
		}
		var seen string
		worlds, seen = d.judge(after(worlds, a), st)
		tell(st, seen+d.offerFronts())
	}
	d.worker.end()
	d.wakeStalled()
	if !slices.ContainsFunc(worlds, func(w *world) bool { return w.dropped <= d.stage.dropped }) {
		return fmt.Errorf("%d events were dropped, and the log tells of %d", worlds[0].dropped, d.stage.dropped)
	}
	return nil
}

// errTooSlow ends a script whose steps would run into what is due later in their epoch.
var errTooSlow = errors.New("the steps of an epoch take too long")

// judge waits until the fleet is as in one of the worlds, and returns those.
func (d *driver) judge(worlds []*world, st step) ([]*world, string) {
	allowed := make(map[string][]*world)
	for _, w := range worlds {
		text := w.describe()
		allowed[text] = append(allowed[text], w)
	}
	for waited := time.Duration(0); ; waited += moment {
		time.Sleep(moment)
		synctest.Wait()
		seen := d.describe()
		if fitting := allowed[seen]; fitting != nil {
			d.compareLists()
			d.compareRuns()
			return fitting, seen + d.compareJobs(fitting)
		}
		if waited >= patience {
			text := fmt.Sprintf("after %s the fleet shows\n%s", literal(st), seen)
			for want := range allowed {
				text += "and the model allows\n" + want
			}
			check(errors.New(text))
		}
	}
}

// at returns a time of the current epoch.
func (d *driver) at(offset time.Duration) time.Time {
	return d.stage.zero.Add(time.Duration(d.epoch)*epoch + offset)
}

func (d *driver) newProcess() *process {
	p := &process{stage: d.stage, link: &link{Notifier: d.db}}
	p.Fleet = get(fleet.Open(d.ctx, func(context.Context) (engine.Engine, error) { return p.link, nil },
		fleet.WithLogger(slog.New(d.stage)), fleet.WithObserver(p), fleet.WithLease(lease), fleet.WithGrace(time.Millisecond),
		fleet.WithMaxAttempts(attempts), fleet.WithRetryPause(firstWait), fleet.WithTimeout(time.Hour), fleet.WithMiddleware(checkCurrent),
		fleet.WithConcurrency(d.workers())))
	d.processes = append(d.processes, p)
	p.define("main", d.rules)
	if slices.ContainsFunc(d.ids(), isChild) {
		p.define("child", d.ofChild())
	}
	if d.crowded {
		p.defineCrowd()
	}
	if d.writes {
		p.Publisher("out", d.stage.publish)
	}
	return p
}

func (p *process) start() {
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- p.Run(ctx) }()
	p.stop = func() {
		stop()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			check(fmt.Errorf("the fleet has stopped: %w", err))
		}
	}
}

func (p *process) end() {
	if stop := p.stop; stop != nil {
		p.stop = nil
		stop()
	}
}

// wakeStalled lets the handlers of a process that has stalled return, and ends it.
func (d *driver) wakeStalled() {
	if p := d.stalled; p != nil {
		d.stalled = nil
		d.stage.letGo(func() {
			p.link.cut.Store(false)
			for _, v := range d.stage.visits {
				v.slow = v.slow && v.process != p
			}
		})
		p.end()
	}
}

func (d *driver) close() (err error) {
	d.wakeStalled()
	for _, p := range d.processes {
		p.end()
		err = errors.Join(err, p.Close(context.Background()))
	}
	return err
}

// address returns the definition and the real id of an execution. A child has none until it is spawned.
func (d *driver) address(id string) (definition, real string) {
	switch {
	case isChild(id):
		d.stage.mu.Lock()
		defer d.stage.mu.Unlock()
		return "child", d.stage.realIDs[id]
	case d.shape == periodic && id == "a":
		return "main", "periodic/main"
	}
	return "main", id
}

// do takes a step, unless it means nothing at this point.
func (d *driver) do(st step) (a action, happens bool) {
	if st.verb == query {
		st.verb, st.note = call, true
	}
	a.step, d.removed = st, d.removed && st.verb != release || st.verb == discard || st.verb == remove
	if st.id != "" {
		if isChild(st.id) && !d.chosen && d.seen[st.id] == nil {
			return a, false
		}
		if d.mayShareADelay(st) {
			return a, false
		}
		return d.doTo(st)
	}
	f, isUp := d.client, d.worker.stop != nil
	switch st.verb {
	case commit:
		if len(d.open) == 0 || d.open[0].passed || d.overlaps(d.open[0]) {
			return a, false
		}
		get(d.db.Exec(d.ctx, d.open[0].statements))
		a.step = d.open[0].step
		a.in, d.open = max(0, a.in+d.open[0].epoch-d.epoch), d.open[1:]
	case replay, mend:
		var seqs []int64
		for _, e := range get(f.Parked(d.ctx, 0, 0)) {
			seqs = append(seqs, e.Seq)
			d.mend(&e, st.verb == mend)
		}
		err := f.Replay(d.ctx, seqs...)
		if a.refused = errors.Is(err, store.ErrConflict); !a.refused {
			check(err)
		}
	case purge:
		found, _, err := f.Find(d.ctx, store.ListQuery{}, 100)
		check(err)
		get(f.DoAll(d.ctx, fleet.ActionDelete, found))
	case release:
		d.stage.letGo(func() {
			for _, v := range d.stage.visits {
				v.slow = false
			}
		})
	case up:
		if isUp {
			return a, false
		}
		d.worker.start()
	case down:
		d.worker.end()
	case restart:
		d.worker.end()
		d.worker.start()
	case stall:
		if !isUp || len(d.processes) > 2 { // a second time, its events would be suspected of crashing it
			a.verb = wait
		}
	}
	if a.verb.takesTime() {
		d.pass(a.verb)
	}
	return a, true
}

// overlaps reports whether an event waits whose order with that of a transaction would be undefined.
func (d *driver) overlaps(tx transaction) bool {
	in := d.seen[tx.id]
	return in != nil && tx.epoch < d.epoch && slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool {
		return !e.Parked && e.At.Before(time.Now()) && (tx.in > 0 || !e.At.IsZero())
	})
}

// pass lets an epoch pass.
func (d *driver) pass(v verb) {
	d.stage.letGo(func() { d.stage.frozen = true })
	switch v {
	case pause:
		check(d.client.Pause(d.ctx, "main"))
	case unpause:
		check(d.client.Unpause(d.ctx, "main"))
	case stall:
		d.stalled, d.worker = d.worker, d.newProcess()
		d.stalled.link.cut.Store(true)
		d.worker.start()
	}
	d.epoch++
	time.Sleep(time.Until(d.at(0)))
	synctest.Wait()
	d.stage.letGo(func() { d.stage.frozen = false })
}

func (d *driver) mend(e *store.InboxEntry, mended bool) {
	id, event := d.stage.idOf(e.ExecutionID), d.nameOf(e)
	if d.shape == periodic {
		id = "a"
	} else if d.shape == debounce && d.seen[id].Execution != nil {
		event += d.stateOf(id, d.seen[id].Execution)
	}
	d.stage.letGo(func() { d.stage.mended[id+"/"+event] = d.stage.mended[id+"/"+event] || mended })
}

// doTo takes a step that is about one execution.
func (d *driver) doTo(st step) (a action, happens bool) {
	a.step = st
	f, seen := d.client, d.seen[st.id]
	definition, id := d.address(st.id)
	unlessMissing := func(err error) {
		if seen != nil && seen.Execution != nil || !errors.Is(err, store.ErrNotFound) {
			check(err)
		}
	}
	switch st.verb {
	case send, call, begin:
		return a, d.send(st)
	case cancel:
		get(f.Cancel(d.ctx, definition, id).Await(d.ctx))
	case terminate:
		unlessMissing(f.Terminate(d.ctx, id))
	case suspend:
		unlessMissing(f.Suspend(d.ctx, id))
	case resume:
		unlessMissing(f.Resume(d.ctx, id))
	case rerun:
		if d.rerun(st) {
			return a, true
		}
		a.event = d.rerunEarlier(st)
		return a, a.event != ""
	case remove:
		if seen == nil || seen.Execution == nil {
			return a, false
		}
		check(f.Do(d.ctx, fleet.ActionDelete, store.Summary{ID: id, DefinitionID: definition, Version: seen.Execution.Version}))
	case erase:
		if d.hasOrphan() {
			return a, false
		}
		get(f.Erase(d.ctx, id))
		maps.DeleteFunc(d.followed, func(other string, _ []fleet.Entry[emitted]) bool { return other != st.id }) // single entries may go
	case discard:
		if seen == nil || definition == "main" && d.shape == workflow && seen.Execution != nil { // the journal has its start
			return a, false
		}
		events := slices.DeleteFunc(slices.Clone(seen.Waiting), func(e store.InboxEntry) bool {
			return slices.Contains([]string{"", "cancel", "end"}, d.nameOf(&e))
		})
		if len(events) == 0 {
			return a, false
		}
		e := &events[max(0, slices.IndexFunc(events, func(e store.InboxEntry) bool { return e.Parked }))]
		a.event = d.nameOf(e)
		check(f.Discard(d.ctx, e.Seq))
	}
	return a, true
}

// hasOrphan reports whether a handler may run whose event was removed. An erasure would wait for it too long.
func (d *driver) hasOrphan() (found bool) {
	d.stage.letGo(func() { found = d.removed && len(d.stage.visits) > 0 })
	return found
}

// dueOf returns when a send for a later time is due.
func (d *driver) dueOf(st step) time.Time {
	return d.at(time.Duration(st.in-1)*epoch + sendDue + time.Duration(st.n)*time.Millisecond)
}

// mayShareADelay reports whether a unique send has about the delay of one that waits for another epoch. Then the exact times
// of the sends decide whether they become one run, and the model has none.
func (d *driver) mayShareADelay(st step) bool {
	const about = 2 * time.Second
	in := d.seen[st.id]
	if in == nil || st.in == 0 || !d.isUnique(st) {
		return false
	}
	due := d.dueOf(st)
	return slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool {
		delay := e.At.Sub(e.Event.CreatedTime)
		return (delay-time.Until(due)).Abs() < about && e.At.Sub(due).Abs() > about
	})
}

// send reports whether the event is accepted now.
func (d *driver) send(st step) bool {
	definition, id := d.address(st.id)
	kind := fleet.Start
	if st.note {
		kind = "note"
	}
	var opts []fleet.SendOption
	if st.n%3 > 0 { // the model knows no priorities, since they must change nothing about one id
		opts = append(opts, fleet.Priority(st.n%5))
	}
	if st.once {
		opts = append(opts, fleet.Once("key"))
	}
	if st.in > 0 {
		opts = append(opts, fleet.At(d.dueOf(st)))
	}
	if d.isUnique(st) {
		opts = append(opts, fleet.Unique())
		for i := range d.open {
			d.open[i].passed = d.open[i].passed || d.open[i].id == st.id
		}
	}
	m, ctx := fleet.NewMethod[payload, any](d.client.Fleet, definition, kind), fleet.Carry(d.ctx, "event", name(st.n))
	switch st.verb {
	case begin:
		statements := get(m.SendStatements(ctx, id, payloadOf(st), opts...))
		d.open = append(d.open, transaction{st, d.epoch, statements, false})
		return false
	case call:
		d.calls[st.id] = append(d.calls[st.id], pendingCall{st.n, m.Call(ctx, id, payloadOf(st), opts...)})
	default:
		get(m.Send(ctx, id, payloadOf(st), opts...).Await(d.ctx))
	}
	return true
}
