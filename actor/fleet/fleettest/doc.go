// Package fleettest tests jobs, workflows and handlers. It runs a whole fleet in one process, with a fake clock and
// an in-memory database.
//
//	func TestTrialIsCharged(t *testing.T) {
//		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
//			ctx := t.Context()
//			trials := defineTrial(f.Fleet) // your workflow
//			receipt, err := trials.Enqueue(ctx, "ann").Await(ctx)
//			if err != nil {
//				t.Fatal(err)
//			}
//			f.Advance(31 * 24 * time.Hour)
//			if got, err := flow.Result(ctx, trials, receipt.ID); got != "charged ann" {
//				t.Errorf("got %q, %v", got, err)
//			}
//		})
//	}
//
// [Fleet.Wait], [Fleet.Advance] and [Fleet.Send] return when the fleet is idle, which means that all due work has
// been handled. So a test needs no sleeps or polling, and a month passes in milliseconds.
//
// # Time
//
// The test runs in a [testing/synctest] bubble. The clock starts at midnight UTC on 2000-01-01, and moves only while
// all goroutines are blocked. So everything that your code uses must be inside the bubble: create channels, contexts
// and fakes in the test function, and use that function's t, not the outer one.
//
// A goroutine that waits for a network connection stops the clock. Give your code fake clients, and see [RunOn] for
// PostgreSQL. A test that is stuck for 30 seconds of real time panics, and prints the goroutines that block it.
//
// # What may vary
//
// Handlers that start at the same instant run in any order, and so does the work that they send. Backoffs and
// generated ids are random, as in production. To test ordering, compare the times at which handlers start.
//
// # Failures
//
// A job or handler that fails or panics is retried, as in production. If it is still retrying or parked when the test
// ends, the test fails. To acknowledge an expected failure, call [Fleet.Waiting]. The fleet's warnings and errors go
// to the test's log. To see lower levels too, pass [fleet.WithLogger].
//
// A workflow is replayed at each step, and the test fails if a replay takes a different path or returns a different
// result. Values that a step's closure captures are not compared, so a random id or a time.Now outside a step can go
// unnoticed.
//
// The test also fails if nothing handles an event or a published message. If your code sends work to another service,
// define a stand-in that records what it gets. For published messages, use a [Target].
//
// To test a program that only enqueues jobs, you need not define fake jobs to handle them. If the fleet has no
// definitions at all, enqueued jobs stay queued, and the test can list them with [fleet.Fleet.Jobs].
package fleettest
