package main

// op is a sort of operation that is measured.
type op struct {
	name, about string

	// Of operations on events: how many each execution gets, and how many callers there are
	// where -callers has no say.
	events, callers int
}

var (
	opCommit     = &op{"commit", "compare-and-swap of an execution's state, nothing beside it", 0, 0}
	opCommitFull = &op{"commit-full", "the same with 2 events for others, an entry in the dedupe ledger, a timer, a spawn and a trace step", 0, 0}
	opLoad       = &op{"load", "linearizable read of an execution", 0, 0}

	opEvent        = &op{"event", "event sent and handled, 2 for each new execution; latency from the call of send to the handler", 2, 0}
	opEventBacklog = &op{"event-backlog", "the same for -ids executions, all sent before the first is handled; latency from then", 2, 256}
	opEventHot     = &op{"event-hot", "event, all for one execution", 2, 0}
	opEventPickup  = &op{"event-pickup", "event, 200 a second, for the latency", 1, 50}
	opEventRemote  = &op{"event-remote", "event-pickup with the sender on a connection of its own, as in another process", 1, 50}
	opTimers       = &op{"timers", "event for each of -ids executions, all due at the same time; latency from then", 1, 256}
)

var ops = []*op{
	opCommit, opCommitFull, opLoad, opList,
	opLatencyCommit, opLatencyLoad, opLatencyList,
	opYCSBA, opYCSBB, opYCSBF, opOverloadCommit, opOverloadLoad,
	opEvent, opEventBacklog, opEventHot, opEventPickup, opEventRemote, opTimers, opIdle,
}
