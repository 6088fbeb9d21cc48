//go:build extra

package metamorphic

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
)

// This file is the operation deliveries. Beside the run, a tenant sends jobs to one id, of which some fail for good. It reads their
// history, and mends a failed one that later ones have followed. No crash or lost answer may lose a job, or keep one twice.

const deliveries kind = "deliveries"

func init() {
	features[deliveries] = feature{
		add: func(g *generator) {
			if g.seed%5 == 4 {
				g.insert(operation{kind: deliveries, name: g.name(string(deliveries)), final: true})
			}
		},
		define:  (*process).defineDelivery,
		operate: func(*function, operation) error { return nil },
		use:     (*tenant).deliverAndMend,
	}
}

const (
	deliveryCount = 6
	// lostDelivery always fails, and lateDelivery until its tenant has corrected it.
	lostDelivery, lateDelivery = 0, 2
)

func (p *process) defineDelivery(operation) {
	fleet.Job(p.fleet, "delivery", func(ctx context.Context, n int) (int, error) {
		isCorrected := p.outside.stands(tenantOf(ctx), "the address is corrected")
		if n == lostDelivery || n == lateDelivery && !isCorrected {
			return 0, fleet.Permanent(fmt.Errorf("no address for %d", n))
		}
		return n, fleet.Exec(ctx, insertEffect, tenantOf(ctx), fmt.Sprint("delivery ", n))
	}, fleet.WithHistory(3), fleet.WithoutParking())
}

func (t *tenant) deliverAndMend(context.Context, operation) {
	jobs, id := fleet.NewMethod[int, int](t.client, "delivery", fleet.Start), t.name+"/endpoint"
	for n := range deliveryCount {
		_, err := jobs.Send(t.ctx, id, n).Await(t.ctx)
		t.check(err)
	}
	history := t.awaitHistory(jobs, id, deliveryCount-1, "done 5, done 4, done 3, failed 2, failed 0, ")
	if len(history) < 4 {
		return
	}
	t.outside.witness(t.name, "the address is corrected")
	t.check(t.client.MendJob(t.ctx, id, history[3].Key))
	if history = t.awaitHistory(jobs, id, lateDelivery, "done 2, done 5, done 4, failed 0, "); len(history) > 0 {
		t.see("the mended delivery has kept the error %q", history[0].Error)
	}
}

// awaitHistory waits until a job is the latest, and compares the history then.
func (t *tenant) awaitHistory(jobs *fleet.Method[int, int], id string, latest int, want string) []fleet.JobInfo {
	for rest(t.ctx, 2*moment) == nil {
		history, err := jobs.History(t.ctx, id)
		t.check(err)
		if len(history) == 0 || string(history[0].Input) != fmt.Sprint(latest) {
			continue
		}
		got := ""
		for _, job := range history {
			got += fmt.Sprintf("%s %s, ", job.State, string(job.Input))
		}
		if got != want {
			t.see("%s the history is %s", wrong, got)
		}
		return history
	}
	t.check(errors.New("the deliveries have not ended"))
	return nil
}
