package main

import (
	"context"
	"fmt"
)

// entry is a system with its settings, under one load on one engine.
type entry struct {
	engine, system string
	role           role
	contest
}

func (e *entry) String() string { return e.load().name + " " + e.engine + " " + e.system }

// role says how an entry takes part in the ratios.
type role int

const (
	ours      role = iota
	peer           // does the same work
	stateless      // a peer that does less
)

// contest is a load, sized for one system. String returns its settings.
type contest interface {
	fmt.Stringer
	load() *load
	measure(ctx context.Context, j job) (figures, error)
}

// load is work that several systems do.
type load struct {
	name, about string
	columns     []string
	rate        string // the column that ratios compare
	latency     string // likewise
	caveats     []string
}

// figures are one round's results, by column.
type figures map[string]float64

// entries lists the rows in the order of the report. The amounts make a phase last a second or two.
var entries = []*entry{
	{"sqlite", "quorate", ours, events{entities: 15_000, callers: 4, batch: 500, system: quorate{}}},
	{"sqlite", "quorate-remote", ours, events{entities: 10_000, callers: 4, batch: 500, system: quorate{remote: true}}},
	{"sqlite", "quorate-single", ours, events{entities: 5000, callers: 64, batch: 1, system: quorate{}}},
	{"sqlite", "river", peer, events{entities: 1000, callers: 4, batch: 500, system: riverSettings{workers: 1000, conns: 1}}},
	{"sqlite", "dbos", peer, events{entities: 500, callers: 4, batch: 200, system: dbosSettings{conns: 1}}},

	{"postgres", "quorate", ours, events{entities: 15_000, callers: 4, batch: 500, system: quorate{}}},
	{"postgres", "quorate-remote", ours, events{entities: 10_000, callers: 4, batch: 500, system: quorate{remote: true}}},
	{"postgres", "quorate-single", ours, events{entities: 5000, callers: 64, batch: 1, system: quorate{}}},
	{"postgres", "river", peer, events{entities: 5000, callers: 4, batch: 500, system: riverSettings{workers: 1000, conns: 20}}},
	{"postgres", "dbos", peer, events{entities: 1000, callers: 4, batch: 200, system: dbosSettings{conns: 20}}},
	{"postgres", "river-no-state", stateless, events{entities: 10_000, callers: 4, batch: 500, system: riverSettings{workers: 2000, conns: 16, stateless: true}}},

	{"sqlite", "quorate", ours, workflows{runs: 5000, callers: 1000, system: quorate{}}},
	{"sqlite", "quorate-16", ours, workflows{runs: 1000, callers: 16, system: quorate{}}},
	{"sqlite", "dbos", peer, workflows{runs: 500, callers: 2, system: dbosSettings{conns: 1}}},

	{"postgres", "quorate", ours, workflows{runs: 5000, callers: 1000, system: quorate{}}},
	{"postgres", "quorate-16", ours, workflows{runs: 1000, callers: 16, system: quorate{}}},
	{"postgres", "dbos", peer, workflows{runs: 1000, callers: 16, system: dbosSettings{conns: 20}}},
}
