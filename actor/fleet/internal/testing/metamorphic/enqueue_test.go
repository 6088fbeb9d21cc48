//go:build extra

package metamorphic

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// This file is the operation enqueue. A step enqueues one job with its commit. It enqueues another at once, under a key that
// each of its attempts uses twice, and that the tenant uses too. Each job has to write one row.

const enqueue kind = "enqueue"

func init() {
	features[enqueue] = feature{
		add: func(g *generator) {
			if g.seed%5 == 0 {
				g.insert(operation{kind: enqueue, name: g.name(string(enqueue))})
			}
		},
		define:  func(p *process, _ operation) { fleet.Job(p.fleet, "enqueued", p.perform) },
		operate: (*function).enqueue,
		use: func(t *tenant, _ context.Context, o operation) {
			_, err := enqueueOnce(t.ctx, t.client, o)
			t.check(err)
		},
	}
	featureSigns = append(featureSigns, "row keyed job of enqueue", "row committed job of enqueue")
}

func enqueuedOn(f *fleet.Fleet) *fleet.Method[task, string] {
	return fleet.NewMethod[task, string](f, "enqueued", fleet.Start)
}

func writingTask(name string) task {
	return task{Name: name, Actions: []action{{Verb: write, Name: name}}, Mendable: true}
}

func enqueueOnce(ctx context.Context, f *fleet.Fleet, o operation) (fleet.Receipt, error) {
	return enqueuedOn(f).Enqueue(ctx, writingTask("keyed job of "+o.name), fleet.Once(tenantOf(ctx)+"/"+o.name)).Await(ctx)
}

func (f *function) enqueue(o operation) error {
	return f.learn(flow.Do(f.r, o.name, func(ctx context.Context, _ string) (string, error) {
		return o.name, f.process.enqueueTwice(ctx, o)
	}))
}

// enqueueTwice repeats a key across a point at which the step may be disturbed.
func (p *process) enqueueTwice(ctx context.Context, o operation) error {
	if _, err := fleet.EnqueueTo(ctx, enqueuedOn(p.fleet), writingTask("committed job of "+o.name)); err != nil {
		return err
	}
	first, err := enqueueOnce(ctx, p.fleet, o)
	if err != nil {
		return err
	}
	if err := p.pass(ctx, point{Name: o.name + " has enqueued", Mendable: p.reopens()}); err != nil {
		return err
	}
	second, err := enqueueOnce(ctx, p.fleet, o)
	if err == nil && second != (fleet.Receipt{ID: first.ID, Duplicate: true}) {
		p.check(fmt.Errorf("one key has the receipts %+v and %+v", first, second))
	}
	return err
}
