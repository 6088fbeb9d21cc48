// Package quorate is the overview of Quorate, a library for work that must outlive its process: background
// jobs, workflows, and long-lived records such as orders. Quorate stores this work in SQLite, PostgreSQL or
// rqlite and retries it when it fails. When a process dies, the remaining processes take over its work.
//
// This package has no code. Most programs import package fleet and one engine, which is the adapter for their
// database.
//
// # A job
//
// Open a fleet, define the job, and call Run in each process that should do the work. Any process can enqueue
// jobs.
//
//	f, err := fleet.Open(ctx, sqlite.File("fleet.db"))
//	if err != nil {
//		return err
//	}
//	defer f.Close(context.Background())
//	welcome := fleet.Job(f, "welcome", func(ctx context.Context, user string) (string, error) {
//		return mail(ctx, fleet.Current(ctx).Key, user)
//	})
//	go func() { log.Print(f.Run(ctx)) }()
//	_, err = welcome.Enqueue(ctx, "ann").Await(ctx)
//
// The job is stored once Await returns without an error. It can run more than once, for example after a
// crash, so it passes its idempotency key to the mail service.
//
// # A workflow
//
// A workflow is a sequence of steps and waits, written as one function. After a crash or a deployment, it
// continues after the last step whose result was stored.
//
//	trials := flow.Define(f, "trial", func(r *flow.Run, user string) (string, error) {
//		if err := flow.Sleep(r, "free month", 30*24*time.Hour); err != nil {
//			return "", err
//		}
//		return flow.Do(r, "charge", func(ctx context.Context, key string) (string, error) {
//			return charge(ctx, key, user)
//		})
//	})
//
// # Packages
//
// To define the work:
//
//   - [github.com/quorate/quorate/actor/fleet] has jobs, handlers, calls, timers, schedules and limits.
//   - [github.com/quorate/quorate/actor/fleet/flow] has workflows.
//   - [github.com/quorate/quorate/actor/fleet/fleettest] tests jobs and workflows in fake time.
//   - [github.com/quorate/quorate/actor/fleet/fleethttp] serves them over HTTP.
//
// To store the work, choose an engine:
//
//   - [github.com/quorate/quorate/store/sqlite] needs neither a server nor cgo.
//   - [github.com/quorate/quorate/store/postgres] is for PostgreSQL 14 or later.
//   - [github.com/quorate/quorate/client] is for an rqlite cluster.
//
// To operate a fleet:
//
//   - [github.com/quorate/quorate/client/quorate] is the CLI, which also serves the web UI.
//   - [github.com/quorate/quorate/actor/fleet/monitor] embeds the web UI in your own HTTP server.
//   - [github.com/quorate/quorate/actor/fleet/health] answers health probes.
//   - [github.com/quorate/quorate/actor/telemetry] reports metrics and traces to OpenTelemetry.
//   - [github.com/quorate/quorate/client/quoratevet] is a vet check for workflow code.
//
// The layers below the fleet also work on their own:
//
//   - [github.com/quorate/quorate/actor] is an asynchronous store of versioned records.
//   - [github.com/quorate/quorate/store] is the same store, with calls that block.
//   - [github.com/quorate/quorate/store/coordination] has locks and leader election.
//   - [github.com/quorate/quorate/store/workspace] has event logs.
//
// # The manual
//
// The repository's README has a complete program, and docs/README.md is the index of the guides. Read
// docs/traps.md before you go to production.
package quorate
