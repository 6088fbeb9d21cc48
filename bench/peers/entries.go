package main

import (
	"context"
	"fmt"
	"slices"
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
	variant        // ours, with an option or a remote caller; also compared with the row without that
	peer           // does the same work
	stateless      // a peer that does less
)

func (r role) isOurs() bool { return r == ours || r == variant }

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
	rate        string   // the column that says which peer is the fastest
	others      []string // the columns that ratios compare beside it
	caveats     []string
}

// figures are one round's results, by column.
type figures map[string]float64

// loads are in the order of the report. The last two favour Quorate.
var loads = []*load{
	farJobLoad, coldLoad, farStepLoad, farCallLoad,
	jobLoad, fourWorkersLoad, heavyLoad, sendersLoad, pickupLoad, stepLoad, callLoad, eventLoad, workflowLoad,
}

// entries lists the rows of each load in their order.
var entries = slices.Concat(
	// These amounts are larger, since the last round trips of a phase would weigh much in a short one.
	far(farJobLoad, "postgres", "quorate", ours, jobs{1, 48_000, 4000, quorate{}}),
	far(farJobLoad, "postgres", "river", peer, jobs{1, 48_000, 600, riverSettings{workers: 2000, conns: 16, stateless: true}}),
	far(farJobLoad, "rqlite", "quorate", ours, jobs{1, 24_000, 3000, quorate{}}),

	far(coldLoad, "postgres", "quorate", ours, cold{events{entities: 40_000, callers: 4, batch: 500, system: quorate{remote: true}}}),
	far(coldLoad, "rqlite", "quorate", ours, cold{events{entities: 20_000, callers: 4, batch: 500, system: quorate{remote: true}}}),

	far(farStepLoad, "postgres", "quorate", ours, steps{crowd, quorate{}}),
	far(farStepLoad, "postgres", "dbos", peer, steps{64, dbosSettings{conns: 64}}),
	far(farStepLoad, "rqlite", "quorate", ours, steps{crowd, quorate{}}),

	far(farCallLoad, "postgres", "quorate-remote", ours, calls{crowd, quorate{remote: true}}),
	far(farCallLoad, "rqlite", "quorate-remote", ours, calls{crowd, quorate{remote: true}}),

	nearEntries,

	far(pickupLoad, "postgres", "quorate", ours, pickupsOf(quorate{})),
	far(pickupLoad, "postgres", "river", peer, pickupsOf(riverSettings{workers: 2000, conns: 16, stateless: true})),
)

// nearEntries are the rows that are measured only beside the database. The amounts make most phases last a second or two.
var nearEntries = []*entry{
	{"sqlite", "quorate", ours, jobs{1, 24_000, 12_000, quorate{}}},
	{"sqlite", "quorate-no-record", variant, jobs{1, 24_000, 12_000, quorate{option: noRecord}}},
	{"sqlite", "quorate-enqueue", variant, jobs{1, 24_000, 12_000, quorate{enqueues: true}}},
	{"sqlite", "quorate-history", variant, jobs{1, 24_000, 12_000, quorate{enqueues: true, option: history}}},
	{"sqlite", "quorate-reuse", variant, jobs{1, 24_000, 12_000, quorate{reusesIDs: true}}},
	{"sqlite", "quorate-reuse-kept", variant, jobs{1, 24_000, 12_000, quorate{reusesIDs: true, option: history}}},
	{"sqlite", "river", peer, jobs{1, 4000, 1000, riverSettings{workers: 2000, conns: 1, stateless: true}}},
	{"postgres", "quorate", ours, jobs{1, 24_000, 12_000, quorate{}}},
	{"postgres", "quorate-no-record", variant, jobs{1, 24_000, 12_000, quorate{option: noRecord}}},
	{"postgres", "quorate-enqueue", variant, jobs{1, 24_000, 12_000, quorate{enqueues: true}}},
	{"postgres", "quorate-history", variant, jobs{1, 24_000, 12_000, quorate{enqueues: true, option: history}}},
	{"postgres", "quorate-reuse", variant, jobs{1, 24_000, 12_000, quorate{reusesIDs: true}}},
	{"postgres", "quorate-reuse-kept", variant, jobs{1, 24_000, 12_000, quorate{reusesIDs: true, option: history}}},
	{"postgres", "river", peer, jobs{1, 24_000, 3000, riverSettings{workers: 2000, conns: 16, stateless: true}}},
	{"rqlite", "quorate", ours, jobs{1, 12_000, 4000, quorate{}}},
	{"rqlite", "quorate-no-record", variant, jobs{1, 12_000, 4000, quorate{option: noRecord}}},
	{"rqlite", "quorate-enqueue", variant, jobs{1, 12_000, 4000, quorate{enqueues: true}}},
	{"rqlite", "quorate-history", variant, jobs{1, 12_000, 4000, quorate{enqueues: true, option: history}}},
	{"rqlite", "quorate-reuse", variant, jobs{1, 12_000, 4000, quorate{reusesIDs: true}}},
	{"rqlite", "quorate-reuse-kept", variant, jobs{1, 12_000, 4000, quorate{reusesIDs: true, option: history}}},
	{"rqlite", "quorate-tuned", variant, jobs{1, 12_000, 4000, quorate{option: tuned}}},

	{"sqlite", "quorate", ours, jobs{4, 20_000, 8000, quorate{}}},
	{"postgres", "quorate", ours, jobs{4, 20_000, 8000, quorate{}}},
	{"postgres", "river", peer, jobs{4, 20_000, 2000, riverSettings{workers: 2000, conns: 12, stateless: true}}},
	{"rqlite", "quorate", ours, jobs{4, 9000, 3000, quorate{}}},

	{"sqlite", "quorate", ours, heavyJobsOf(quorate{})},
	{"sqlite", "river", peer, heavyJobsOf(riverSettings{workers: 100, conns: 1, stateless: true})},
	{"postgres", "quorate", ours, heavyJobsOf(quorate{})},
	{"postgres", "river", peer, heavyJobsOf(riverSettings{workers: 100, conns: 16, stateless: true})},
	{"rqlite", "quorate", ours, heavyJobsOf(quorate{})},

	{"postgres", "quorate", ours, senders{quorate{enqueues: true}, "quorate_inbox"}},
	{"postgres", "river", peer, senders{riverSettings{workers: 1, conns: senderCallers, stateless: true, defaultCooldown: true}, "river_job"}},

	{"sqlite", "quorate", ours, pickupsOf(quorate{})},
	{"sqlite", "river", peer, pickupsOf(riverSettings{workers: 2000, conns: 1, stateless: true})},
	{"rqlite", "quorate", ours, pickupsOf(quorate{})},

	{"sqlite", "quorate", ours, steps{256, quorate{}}},
	{"sqlite", "quorate-remote", variant, steps{256, quorate{remote: true}}},
	{"sqlite", "quorate-shared", variant, steps{256, quorate{option: sharedCommit}}},
	{"sqlite", "dbos", peer, steps{64, dbosSettings{conns: 1}}},
	{"postgres", "quorate", ours, steps{256, quorate{}}},
	{"postgres", "quorate-remote", variant, steps{256, quorate{remote: true}}},
	{"postgres", "quorate-shared", variant, steps{256, quorate{option: sharedCommit}}},
	{"postgres", "dbos", peer, steps{64, dbosSettings{conns: 20}}},
	{"rqlite", "quorate", ours, steps{256, quorate{}}},
	{"rqlite", "quorate-remote", variant, steps{256, quorate{remote: true}}},
	{"rqlite", "quorate-shared", variant, steps{256, quorate{option: sharedCommit}}},
	{"rqlite", "quorate-tuned", variant, steps{256, quorate{option: tuned}}},

	{"sqlite", "quorate", ours, calls{256, quorate{}}},
	{"sqlite", "quorate-remote", variant, calls{256, quorate{remote: true}}},
	{"sqlite", "quorate-direct", variant, calls{256, quorate{option: direct}}},
	{"postgres", "quorate", ours, calls{256, quorate{}}},
	{"postgres", "quorate-remote", variant, calls{256, quorate{remote: true}}},
	{"postgres", "quorate-direct", variant, calls{256, quorate{option: direct}}},
	{"rqlite", "quorate", ours, calls{256, quorate{}}},
	{"rqlite", "quorate-remote", variant, calls{256, quorate{remote: true}}},
	{"rqlite", "quorate-direct", variant, calls{256, quorate{option: direct}}},
	{"rqlite", "quorate-tuned", variant, calls{256, quorate{option: tuned}}},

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
