package telemetry

import (
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// "quorate serve" has the same gauges, and a test in package cli compares the two.

// jobsByState returns nothing for a definition that is no job.
func jobsByState(c *fleet.JobCounts) map[fleet.JobState]store.Count {
	if c == nil {
		return nil
	}
	return map[fleet.JobState]store.Count{
		fleet.JobScheduled: c.Scheduled,
		fleet.JobQueued:    c.Queued,
		fleet.JobRunning:   c.Running,
		fleet.JobRetrying:  c.Retrying,
		fleet.JobParked:    c.Parked,
		fleet.JobDone:      c.Done,
		fleet.JobFailed:    c.Failed,
		fleet.JobCancelled: c.Cancelled,
	}
}

type stepKey struct{ step, state string }

type stepGauge struct {
	runs    int
	longest time.Duration
}

// stepGauges adds up a definition's failing steps, since metrics have no label for the error.
func stepGauges(s *fleet.Status) map[stepKey]stepGauge {
	gauges := make(map[stepKey]stepGauge)
	for _, failing := range s.FailingSteps.All() {
		key := stepKey{step: failing.Step, state: "retrying"}
		if failing.Hung {
			key.state = "hung"
		}
		g := gauges[key]
		g.runs += failing.Runs.N
		g.longest = max(g.longest, time.Since(failing.Since))
		gauges[key] = g
	}
	return gauges
}
