// Package telemetry makes OpenTelemetry metrics and spans of what a fleet does:
//
//	f, err := fleet.Open(ctx, sqlite.File("fleet.db"), fleet.WithObserver(telemetry.New()))
//
// It uses the API of OpenTelemetry only. Your program sets up the SDK, and an exporter.
//
// docs/grafana.json and docs/alerts.yml expect the names as Prometheus writes them, such as quorate_late_seconds.
//
// # How the fleet stands
//
// One process of the whole fleet reports these, from a look at the database every 15 seconds.
// Each has the attribute quorate.definition.
//
//	quorate.late        s           how long the oldest due event has waited
//	quorate.wait.worker s           the longest wait that no limit and no handler of the same id explains: alert on this
//	quorate.wait.held   s           the longest wait at a limit, or behind such a handler
//	quorate.events      {event}     events that wait, by quorate.state: due, retrying, delayed, parked
//	quorate.executions  {execution} executions by quorate.state: running, suspended, failed
//	quorate.jobs        {job}       jobs by quorate.state: scheduled, queued, running, retrying, parked, done, failed, cancelled
//	quorate.processes   {process}   processes that run the definition
//	quorate.paused                  1 if it is paused, otherwise 0
//
// Runs whose step is tried again count among the retrying events. Those, and the ones whose step hangs, are also
// reported by quorate.step and quorate.state, which is retrying or hung.
//
//	quorate.step.runs         {execution} runs that the step holds up
//	quorate.step.failing      s           for how long the first of them has been there
//	quorate.executions.ended  {execution} the latest 200 that ended within an hour, by quorate.state: done, failed
//
// quorate.stranded.runs counts the runs that wait for other code: see flow.WithVersion.
//
// These tell how clean-up stands. The last two are about the whole database, and have no attribute.
//
//	quorate.retention.late    s           for how long the oldest finished execution should have been gone
//	quorate.executions.kept   {execution} executions that finished over a day ago, and that no retention removes
//	quorate.database.unswept              1 if expired keys or replies are not removed in time
//	quorate.database.pinned               1 if an old snapshot or a long reader keeps space from being reused
//
// These are about the timers, outbox entries and spawns of your own commits, which a fleet does not handle. They cover
// the whole database.
//
//	quorate.store.waiting {row} overdue timers and unacknowledged entries, by quorate.table: timers, outbox, spawns
//	quorate.store.late    s     for how long the oldest of those timers has been overdue
//
// These have the attributes quorate.table (outbox, timers or expired), quorate.definition and quorate.queue, which is a
// target or the name of a timer. They are reported only while rows wait.
//
//	quorate.store.queue.waiting {row} messages, overdue timers, or expired records that the sweep has not reached
//	quorate.store.queue.late    s     for how long the oldest of them has waited
//	quorate.store.queue.failing       1 if Relay or RunTimers fails or hangs on them
//
// Counting stops at a thousand, so 1000 stands for more too.
//
// # What this process does
//
//	quorate.event.wait        s         from when an event was due to its first try
//	quorate.timer.late        s         the same for timers
//	quorate.handler.duration  s         how long handlers and publishers run, by quorate.handler; error.type if they fail
//	quorate.event.retries     {event}   failures after which the event is tried again
//	quorate.event.parked      {event}   events that were given up, and wait for somebody to decide
//	quorate.execution.failures {execution} executions that a handler or a workflow has ended as failed
//	quorate.lease.lost        {lease}   parts of a definition that others took over, since this process was too slow
//	quorate.batch.size        {write}   commits and other writes that shared a transaction
//	quorate.commit.conflicts  {commit}  commits that lost against others
//	quorate.commit.unknown    {commit}  writes whose outcome could not be learned in time
//
// The first seven have the attribute quorate.definition. Requests to the database follow the stable
// semantic conventions: db.client.operation.duration in seconds, with db.system.name, error.type,
// and db.operation.name, which is BATCH for a transaction that commits and SELECT for a read.
//
// These show whether the database keeps up with this process. They have the attribute quorate.queue, which is writes
// or reads. For a store without a fleet, call [Observer.ObserveQueues]. If several stores report to one meter provider,
// the gauges show the sum of their lengths and the greatest age.
//
//	quorate.store.queue.length {operation} operations that are queued or in flight
//	quorate.store.queue.age    s           time since the oldest of them was accepted
//
// These add up the caches of typed records in the same stores.
//
//	quorate.cache.records  {record}  records in memory
//	quorate.cache.size     By        their estimated memory
//	quorate.cache.age      s         time since the oldest cache was known to be current; it grows while nobody reads
//	quorate.cache.requests {request} requests to the database
//
// # Traces
//
// Each run of a handler is the root span of a trace, named by definition and handler. It has an error if the
// handler fails, or ends its execution as failed. It links to the span that has sent the event, and is no
// child of it, since a timer may come months later. Events carry their sender's span as
// traceparent and tracestate: that of the context given to Fleet.Send, or the handler's. Ids of executions and
// events are attributes of spans only.
//
// The run of a workflow is one trace: its later turns are children of its first, until it continues as new. Each attempt
// of a step is a child of its turn, named by the definition and "step", with quorate.step.name and quorate.step.attempt.
package telemetry
