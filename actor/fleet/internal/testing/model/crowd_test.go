//go:build extra

package model

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
)

// Only when workers are scarce does a fleet load executions before their turn, and do runs lend their workers. The model
// knows no such bound. So a crowded script has a worker for each execution, and jobs that leave no trace take them all
// while a step begins. One comes free early, and the rest before the step is judged.

const crowdStays = moment / 2

// workers returns the bound of a process, or 0 for the default.
func (s script) workers() int {
	if !s.crowded {
		return 0
	}
	return len(s.ids()) + 1
}

func (p *process) defineCrowd() {
	p.crowd = fleet.Job(p.Fleet, "crowd", func(_ context.Context, until time.Time) (struct{}, error) {
		time.Sleep(time.Until(until))
		return struct{}{}, nil
	}, fleet.WithoutRecord())
}

// crowdAt takes the workers before a step that may let code of one execution run.
func (d *driver) crowdAt(st step) {
	if !d.crowded || st.id == "" || d.worker.stop == nil {
		return
	}
	sends := make([]*actor.DoneFuture, d.workers())
	for i := range sends {
		stays := crowdStays
		if i == 0 {
			stays /= 2
		}
		sends[i] = d.worker.crowd.Send(d.ctx, "crowd/"+name(i), time.Now().Add(stays))
	}
	for _, s := range sends {
		get(s.Await(d.ctx))
	}
	time.Sleep(crowdStays / 8) // for them to begin
}

// awaitCrowd follows a step that is not judged. A job that met the end of its worker would be stored.
func (d *driver) awaitCrowd() {
	if d.crowded {
		time.Sleep(crowdStays)
	}
}
