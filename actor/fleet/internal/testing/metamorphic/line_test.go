//go:build extra

package metamorphic

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// This file is the operation line. Beside the run, a tenant sends slow jobs that get one worker in each process, and a second
// process serves them in one line with the first. The jobs of an id have rising priorities, and have to begin in the order of
// their sends. One more job would never end, and is cancelled among them.

const line kind = "line"

func init() {
	features[line] = feature{
		add: func(g *generator) {
			if g.seed%10 == 5 {
				g.insert(operation{kind: line, name: g.name(string(line)), final: true})
			}
		},
		define:  (*process).defineSlowJob,
		operate: func(*function, operation) error { return nil },
		use:     (*tenant).sendSlowJobs,
	}
}

const (
	slowIDs, slowJobsOfID = 3, 3
	slowJobTakes          = 1200 * time.Millisecond
	// endlessJob is the number of the job that is cancelled.
	endlessJob = 0

	metOffer = "a slow job was delegated before it began"
)

type slowID struct {
	world *world
	id    string
}

// latestSlowJob has, for each slowID, the number of the last job that has begun.
var latestSlowJob sync.Map

func (p *process) defineSlowJob(operation) {
	fleet.Job(p.fleet, "slow", func(ctx context.Context, number int) (int, error) {
		if p.link.cut.Load() {
			return 0, errMishap
		}
		if number == endlessJob {
			<-ctx.Done()
			return 0, ctx.Err()
		}
		id := fleet.Current(ctx).ID
		delegated, err := texts(p.db, `SELECT execution_id FROM quorate_inbox WHERE due=2`)
		if p.check(err); slices.Contains(delegated, id) {
			p.meet(metOffer)
		}
		last, _ := latestSlowJob.Swap(slowID{p.world, id}, number)
		if before, _ := last.(int); number != before && number != before+1 {
			p.check(fmt.Errorf("job %d of %s begins after job %d", number, id, before))
		}
		if err := p.pass(ctx, point{Name: fmt.Sprint("slow job ", number)}); err != nil {
			return 0, err
		}
		return number, rest(ctx, slowJobTakes)
	}, fleet.WithConcurrency(1))
}

func (t *tenant) sendSlowJobs(context.Context, operation) {
	slow := fleet.NewMethod[int, int](t.client, "slow", fleet.Start)
	if isAlone := !t.mixed && !t.outdated; isAlone && t.name == firstTenant {
		t.start(current)
	}
	ids := t.idsOfOneOwner(slowIDs + 1)
	var senders sync.WaitGroup
	for i, id := range ids[:slowIDs] {
		senders.Go(func() {
			for number := 1; number < slowJobsOfID; number++ {
				_, err := slow.Send(t.ctx, id, number, fleet.Priority(number-1)).Await(t.ctx)
				t.check(err)
			}
			reply, err := ask(t.ctx, slow, id, "last", slowJobsOfID, fleet.Priority(2+i))
			if t.check(err); reply != slowJobsOfID {
				t.check(fmt.Errorf("the last job of %s replies %d", id, reply))
			}
		})
	}
	t.cancelEndlessJob(slow, ids[slowIDs])
	senders.Wait()
}

// idsOfOneOwner returns ids of one slot, so that other processes get their jobs only through the shared queue.
func (t *tenant) idsOfOneOwner(n int) (ids []string) {
	for i := 0; len(ids) < n; i++ {
		if id := fmt.Sprint(t.name, "/slow/", i); len(ids) == 0 || store.Slot("slow", id) == store.Slot("slow", ids[0]) {
			ids = append(ids, id)
		}
	}
	return ids
}

func (t *tenant) cancelEndlessJob(slow *fleet.Method[int, int], id string) {
	t.check(rest(t.ctx, slowJobTakes/2))
	_, err := slow.Send(t.ctx, id, endlessJob).Await(t.ctx)
	t.check(err)
	t.check(rest(t.ctx, slowJobTakes))
	_, err = t.client.Cancel(t.ctx, "slow", id).Await(t.ctx)
	t.check(err)
	for rest(t.ctx, 2*moment) == nil {
		info, err := slow.Info(t.ctx, id)
		if t.check(err); err == nil && info.State == fleet.JobCancelled {
			t.see("the endless job is cancelled")
			return
		}
	}
	t.check(errors.New("the endless job has not ended"))
}
