package main

import (
	"fmt"
	"time"
)

// distances are the times that are added to each round trip between a system and its database.
var distances = []time.Duration{0, 2 * time.Millisecond, 20 * time.Millisecond}

// crowd is a number of callers that keeps a distant database busy.
const crowd = 2000

var (
	farJobLoad  = jobLoad.atDistances("far-jobs")
	farStepLoad = stepLoad.atDistances("far-steps")
	farCallLoad = callLoad.atDistances("far-calls")
)

// atDistances returns the same work as a load of its own, which is reported apart.
func (l load) atDistances(name string) *load {
	l.about = fmt.Sprintf("The load %s. The time in the name of a row is added to each of its round trips to the database.", l.name)
	l.name = name
	return &l
}

// distant is a contest whose processes all reach the database with a delay.
type distant struct {
	contest
	reported *load
	rtt      time.Duration
}

func (c distant) load() *load { return c.reported }

// far returns a row of a load for each distance.
func far(l *load, engine, system string, r role, c contest) (rows []*entry) {
	for _, rtt := range distances {
		name := fmt.Sprintf("%s@%dms", system, rtt.Milliseconds())
		rows = append(rows, &entry{engine, name, r, distant{c, l, rtt}})
	}
	return rows
}

// undelayed returns the entry's contest without its distance, and that distance.
func (e *entry) undelayed() (contest, time.Duration) {
	if c, ok := e.contest.(distant); ok {
		return c.contest, c.rtt
	}
	return e.contest, 0
}

func (e *entry) rtt() time.Duration {
	_, rtt := e.undelayed()
	return rtt
}
