package monitor

import (
	"context"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

// countJobs counts the jobs and runs of all definitions by state.
func (r *request) countJobs() (joblist.CountsByDefinition, error) {
	quick, err := r.h.census.getFor(r, func(ctx context.Context) (joblist.CountsByDefinition, error) {
		return joblist.Count(ctx, r.h.fleet.Store().Sync(), "")
	})
	if err != nil {
		return nil, err
	}
	return r.refine(quick), nil
}

// refine makes large counts exact. The result is for all viewers, so the count goes on if this one leaves.
func (r *request) refine(quick joblist.CountsByDefinition) joblist.CountsByDefinition {
	census, age, err := r.h.exact.Refine(context.WithoutCancel(r.Context()), r.h.fleet.Store().Sync(), quick)
	if err != nil {
		r.h.log.Warn("monitor: large counts are shown as lower bounds", "error", err)
	}
	r.ageOfCounts = age
	return census
}

// Staleness says how old the figures on the page are, or is empty if nobody would mind.
func (r *request) Staleness() string {
	const noticeable = 5 * time.Second
	var sentences []string
	if r.age > noticeable {
		sentences = append(sentences, "Counted "+words.Short(r.age)+" ago.")
	}
	if r.ageOfCounts > r.age+noticeable {
		sentences = append(sentences, "Counts above 1,000 are "+words.Short(r.ageOfCounts)+" old.")
	}
	return strings.Join(sentences, " ")
}
