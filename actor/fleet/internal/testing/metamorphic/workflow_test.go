//go:build extra

package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// This file is the application's workflow.

// patience is the timeout of waits that always end in time.
const patience = time.Hour

var errDeclined = errors.New("declined")

// progress is the input of a run, what it shows, and its result.
type progress struct {
	// From is the operation with which the function begins.
	From int
	// Got has what the run has learnt from its steps, children, messages and callers.
	Got []string
}

func (p *process) defineWorkflow() {
	p.questions = make(map[string]*fleet.Method[int, string])
	for _, o := range p.workflow {
		if o.kind == desk {
			p.defineQuestion(o)
		}
		if define := features[o.kind].define; define != nil {
			define(p, o)
		}
	}
	if p.defineVersions != nil {
		p.defineVersions(p)
	} else {
		flow.Define(p.fleet, "workflow", p.codeOf(p.version, p.workflow))
	}
}

// lenient is empty in a release whose runs need no option to be lenient: see lenient_test.go.
var lenient []fleet.Option

// defineLenient defines a workflow whose runs are like those that release 0.12 has begun without a version.
func defineLenient(p *process) {
	flow.Define(p.fleet, "workflow", p.codeOf(p.version, p.workflow), lenient...)
}

// codeOf returns the function that carries out some operations, as a version has them.
func (p *process) codeOf(v version, workflow []operation) func(*flow.Run, progress) (progress, error) {
	return func(r *flow.Run, in progress) (progress, error) {
		f := &function{process: p, version: v, workflow: workflow, r: r, tenant: path.Dir(r.ID()), progress: in}
		return f.run()
	}
}

func (p *process) defineQuestion(o operation) {
	p.questions[o.name] = flow.Question[int, string](p.fleet, "workflow", o.name)
}

// function is one call of the workflow's function.
type function struct {
	*process
	// version and workflow hide those of the process, which may serve several.
	version  version
	workflow []operation

	r        *flow.Run
	tenant   string
	progress progress
	pending  []*flow.Future[string]
	// after, unless it is nil, follows each operation, gets its error and replaces it: see clock_test.go.
	after func(operation, error) error
}

func (f *function) run() (progress, error) {
	f.r.Show(&f.progress)
	for i := f.progress.From; i < len(f.workflow); i++ {
		o := f.workflow[i]
		if o.kind == carryOver {
			if err := f.awaitPending(); err != nil {
				return progress{}, err
			}
			return progress{}, f.r.ContinueAsNew(progress{From: i + 1, Got: f.progress.Got})
		}
		err := f.operate(o)
		if f.after != nil {
			err = f.after(o, err)
		}
		if err != nil {
			return progress{}, err
		}
	}
	if err := f.awaitPending(); err != nil {
		return progress{}, err
	}
	if f.fails {
		return progress{}, errDeclined
	}
	return f.progress, nil
}

func (f *function) awaitPending() error {
	for _, future := range f.pending {
		if err := f.learn(future.Await()); err != nil {
			return err
		}
	}
	return nil
}

func (f *function) learn(value string, err error) error {
	if err == nil {
		f.progress.Got = append(f.progress.Got, value)
	}
	return err
}

// body returns the function of a step.
func (f *function) body(name string, actions ...action) func(context.Context, string) (string, error) {
	return func(ctx context.Context, _ string) (string, error) {
		return f.perform(ctx, task{Name: name, Actions: actions, Mendable: f.reopens()})
	}
}

// writing returns the function of a step that inserts a row with its name.
func (f *function) writing(name string) func(context.Context, string) (string, error) {
	return f.body(name, action{Verb: write, Name: name})
}

// cleanup returns the function of a compensation, whose failure for good always parks the run.
func (f *function) cleanup(name string) func(context.Context, string) error {
	return func(ctx context.Context, _ string) error {
		f.outside.beginCleanup(f.tenant, name)
		_, err := f.perform(ctx, task{Name: name, Actions: []action{{Verb: write, Name: name}}, Mendable: true})
		return err
	}
}

func undoOf(name string) string { return "undo of " + name }

func (f *function) operate(o operation) error {
	switch o.kind {
	case step, shared, spawn, spawnAs, call:
		if o.undone {
			f.r.Undo(o.name, f.cleanup(undoOf(o.name)))
		}
		future := f.begin(o)
		if o.background {
			f.pending = append(f.pending, future)
			return nil
		}
		return f.learn(future.Await())
	case record:
		f.r.Exec(o.name+" row", insertEffect, f.tenant, o.name)
		f.r.Publish(o.name+" note", "broker", note{f.tenant, o.name})
		f.r.Label(o.name, f.tenant)
		return nil
	case sleep:
		return flow.Sleep(f.r, o.name, 2*moment)
	case receive:
		return f.learn(flow.Receive(f.r, flow.Message[string]("word"), patience))
	case desk:
		return f.serve(o)
	case finally:
		f.r.Finally(o.name, f.cleanup(o.name))
		return nil
	}
	if ft, ok := features[o.kind]; ok {
		return ft.operate(f, o)
	}
	return f.operateByVersion(o)
}

func (f *function) begin(o operation) *flow.Future[string] {
	actions := o.actions
	if o.background {
		// It outlasts what the function does next.
		slow := []action{{Verb: linger, Name: o.name + " first"}, {Verb: linger, Name: o.name + " second"}}
		actions = slices.Concat(slow, actions)
	}
	// A permanent error does not park a job that a run has spawned or called. It fails, and so does the run.
	child := task{Name: o.name, Actions: actions, IsChild: o.kind == spawn || o.kind == spawnAs}
	var opts []fleet.Option
	if f.halts {
		opts = append(opts, fleet.WithHalt(), fleet.WithMaxAttempts(1))
	}
	switch o.kind {
	case step:
		return flow.Go(f.r, o.name, f.body(o.name, actions...), opts...)
	case shared:
		return flow.Go(f.r, o.name, f.body(o.name, actions...), append(opts, flow.WithSharedCommit())...)
	case spawn:
		return flow.Spawn(f.r, o.name, f.jobs, child)
	case spawnAs:
		return flow.SpawnAs(f.r, o.name, f.jobs, f.tenant+"/"+o.name, child)
	}
	return flow.Call(f.r, o.name, f.jobs, f.tenant+"/"+o.name, child)
}

func preparationOf(o operation, round int) string { return fmt.Sprint(o.name, " prepares ", round) }

// serve gives each caller of a desk the next seat.
func (f *function) serve(o operation) error {
	for round := range o.callers {
		name := preparationOf(o, round)
		if _, err := flow.Do(f.r, o.name+" step", f.body(name, action{Verb: linger, Name: name})); err != nil {
			return err
		}
		seat := fmt.Sprint(o.name, " seat ", round)
		if _, err := flow.Answer(f.r, f.questions[o.name], patience, func(int) (string, error) { return seat, nil }); err != nil {
			return err
		}
		f.progress.Got = append(f.progress.Got, seat)
		f.r.Exec(o.name+" row", insertEffect, f.tenant, seat)
	}
	return nil
}

// operateByVersion carries out an edit. Both versions lead to the same rows and result.
func (f *function) operateByVersion(o operation) error {
	isCurrent := f.version == current
	switch o.kind {
	case added, removed:
		if isCurrent != (o.kind == added) {
			return nil
		}
		_, err := flow.Do(f.r, o.name, f.body(o.name))
		return err
	case swapped:
		names := []string{o.name + " left", o.name + " right"}
		if isCurrent {
			slices.Reverse(names)
		}
		for _, name := range names {
			if _, err := flow.Do(f.r, name, f.writing(name)); err != nil {
				return err
			}
		}
		return nil
	case widened:
		return f.learn(f.widen(o))
	case marked:
		name := o.name + " by card"
		if isCurrent && f.r.Changed(o.name) {
			name = o.name + " by invoice"
		}
		return f.learn(flow.Do(f.r, name, f.writing(o.name)))
	}
	panic("unknown kind " + o.kind)
}

func (f *function) widen(o operation) (string, error) {
	type narrow struct{ Name string }
	type wide struct{ Name, Coupon string }
	body := f.writing(o.name)
	if f.version == previous {
		result, err := flow.Do(f.r, o.name, func(ctx context.Context, key string) (narrow, error) {
			name, err := body(ctx, key)
			return narrow{name}, err
		})
		return result.Name, err
	}
	result, err := flow.Do(f.r, o.name, func(ctx context.Context, key string) (wide, error) {
		name, err := body(ctx, key)
		return wide{name, "spring"}, err
	})
	return result.Name, err
}
