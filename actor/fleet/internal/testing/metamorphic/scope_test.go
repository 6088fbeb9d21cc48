//go:build extra && !upto_d6ccc24e

package metamorphic

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
)

// This file is the operation scope. Beside the run, a tenant enqueues a job under its prefix, which enqueues another. Both
// use keys and subjects that all tenants share, and the tenant repeats one of the keys. Each job has to write one row.

const scope kind = "scope"

func init() {
	features[scope] = feature{
		add: func(g *generator) {
			if g.seed%3 == 2 {
				g.insert(operation{kind: scope, name: g.name(string(scope)), final: true})
			}
		},
		define:  (*process).defineScoped,
		operate: func(*function, operation) error { return nil },
		use:     (*tenant).enqueueScoped,
	}
	featureSigns = append(featureSigns, "row invoice for a key", "row invoice for a subject")
}

func (p *process) defineScoped(operation) {
	invoices := fleet.Job(p.fleet, "invoice", p.perform)
	months := fleet.Job(p.fleet, "month", func(ctx context.Context, _ struct{}) (struct{}, error) {
		if _, err := invoices.Enqueue(ctx, writingTask("invoice for a key"), fleet.Once("invoice-1")).Await(ctx); err != nil {
			return struct{}{}, err
		}
		if _, err := fleet.EnqueueTo(ctx, invoices, writingTask("invoice for a subject"), fleet.For("ann")); err != nil {
			return struct{}{}, err
		}
		return struct{}{}, p.pass(ctx, point{Name: "the month has its invoices", Mendable: true})
	})
	fleet.Job(p.fleet, "year", func(ctx context.Context, _ struct{}) (struct{}, error) {
		if _, err := months.Enqueue(ctx, struct{}{}, fleet.Once("january")).Await(ctx); err != nil {
			return struct{}{}, err
		}
		return struct{}{}, p.pass(ctx, point{Name: "the year has its month", Mendable: true})
	})
}

func (t *tenant) enqueueScoped(context.Context, operation) {
	ctx, under := fleet.Carry(t.ctx, "client", jobClient), fleet.Under(t.name+"/")
	invoices := fleet.NewMethod[task, string](t.client, "invoice", fleet.Start)
	_, err := invoices.Enqueue(ctx, writingTask("invoice for a key"), under, fleet.Once("invoice-1")).Await(ctx)
	t.check(err)
	_, err = fleet.NewMethod[struct{}, struct{}](t.client, "year", fleet.Start).Enqueue(ctx, struct{}{}, under).Await(ctx)
	t.check(err)
}
