//go:build !upto_9717ccf

package metamorphic

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// This file is the operation line. Beside the run, a tenant sends slow jobs that get one worker in each process, so two
// processes serve them in one line. The jobs of an id have rising priorities, and have to begin in the order of their sends.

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
		id := fleet.Current(ctx).ID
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
	var senders sync.WaitGroup
	for i := range slowIDs {
		senders.Go(func() {
			id := fmt.Sprint(t.name, "/slow/", i)
			for number := 1; number < slowJobsOfID; number++ {
				_, err := slow.Send(t.ctx, id, number, fleet.Priority(number-1)).Await(t.ctx)
				t.check(err)
			}
			reply, err := slow.Call(t.ctx, id, slowJobsOfID, fleet.Priority(2+i)).Await(t.ctx)
			if t.check(err); reply != slowJobsOfID {
				t.check(fmt.Errorf("the last job of %s replies %d", id, reply))
			}
		})
	}
	senders.Wait()
}
