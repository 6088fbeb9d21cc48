package main

import "context"

// mode is one way of doing the same work.
type mode struct {
	Name, About string
	// does reports whether the mode can do an operation in a run with these flags.
	does func(cfg *config, o *op) bool
	open func(ctx context.Context, env *environment) (target, error)
}

// target is a mode at work, on a connection of its own.
type target interface {
	// round measures an operation once.
	round(ctx context.Context, o *op, callers int) (*round, error)
	// requests returns how many were sent so far.
	requests() uint64
	// verify checks that the database holds what the answers imply: nothing acknowledged is
	// lost, nothing was done twice.
	verify(ctx context.Context) error
	close(ctx context.Context) error
}

// environment is what targets are made from.
type environment struct {
	cfg     *config
	backend *backend
	data    *dataset
}

var (
	poolMode  = &mode{"sync-pool", "the synchronous store with a connection for each caller; on rqlite, loads share requests, and only bare is unbatched", usesStore, openPool}
	actorMode = &mode{"actor", "the asynchronous store, each caller awaits each future", usesStore, openActor}
)

// usesStore reports whether a store without a fleet can do an operation.
func usesStore(cfg *config, o *op) bool {
	if o.base() == opList {
		return cfg.engine != "null" && !cfg.contended
	}
	return o.events == 0
}

func (m *mode) isAsynchronous() bool { return m == actorMode || m == tryMode }

// modesFor returns the modes that may take part in a contest.
func modesFor(o *op) []*mode {
	if o.isYCSB() {
		return ycsbModes
	}
	return modes
}

// modes lists all modes, in the order in which reports show them. The first one that takes
// part is what the others are compared with.
var modes = []*mode{
	bareMode,
	{"sync", "the synchronous store with the engine's default number of connections", usesStore, openSync},
	poolMode,
	{"gorqlite", "gorqlite alone, one guarded commit per request and a connection for each caller: a program without Quorate",
		func(cfg *config, o *op) bool {
			return cfg.engine == "rqlite" && !cfg.contended && (o == opCommit || o == opCommitFull)
		}, openGorqlite},
	{"raw-batch", "a loop by hand that sends full batches with as many operations outstanding, makes no futures and decodes nothing: the ceiling",
		func(cfg *config, o *op) bool {
			isBatched := o == opCommit || o == opCommitFull || o == opLoad
			return (cfg.engine == "sqlite" || cfg.engine == "rqlite") && !cfg.contended && isBatched
		}, openRaw},
	actorMode,
	tryMode,
	{"channel", "actor, with commits and loads sent through the store's Mailbox", usesStore, openChannel},
	idleMode("cron-ten", "for idle: ten schedules", func(*config) int { return 10 }),
	idleMode("cron-many", "for idle: -ids schedules", func(cfg *config) int { return cfg.ids }),
	{"fleet", "package actor/fleet as it comes",
		func(cfg *config, o *op) bool {
			return cfg.engine != "null" && o.events > 0 && o != opIdle
		}, openEvents(openFleet)},
}
