// Package fleettest tests what you have defined with package fleet: the whole fleet in one
// process, in fake time, on a database in memory.
//
//	func TestUnpaidOrderExpires(t *testing.T) {
//		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
//			define(f.Fleet) // your definitions
//			f.Send("order", "o-17", "placed", Order{Item: "teapot"})
//			f.Advance(2 * time.Hour)
//			if got := f.Execution("o-17").Outcome; got != "expired" {
//				t.Errorf("the order is %q", got)
//			}
//		})
//	}
//
// Send and Advance return when the fleet is idle: all that was due has been handled, and what
// is left waits for its time. So a test needs no sleeps and no loops, and a month passes in
// milliseconds.
//
// # Time
//
// The test runs in a bubble of [testing/synctest]. Its clock begins at midnight UTC on
// 2000-01-01 and moves on only while all goroutines wait, so everything that the definitions
// use must live in the bubble as well. Make channels, contexts and fakes inside the test
// function, and use its t, not the outer one. A goroutine that waits for a network connection
// stops the clock: give your definitions a fake in place of a client, or see [RunOn] for PostgreSQL. A test that stands still
// for 30 s of real time ends in a panic that shows such goroutines.
//
// # What may vary
//
// Handlers that begin at the same instant are goroutines, and run in any order. So does the work that they send. Backoffs
// and generated ids are random, as in production. To test an order, compare the times at which handlers begin.
//
// # Failures
//
// A handler that fails or panics runs again later, as in production. If its event is still
// not handled when the test ends, the test fails, unless it has seen the event with
// [Fleet.Waiting]. What the fleet logs is in the test's log.
//
// A workflow is replayed at each step, and the test fails if a replay takes another path or returns something else.
// The values that a step captures are not compared, so a random id or a time from outside a step can go unnoticed.
//
// An event or a message that nobody handles ends the test. For what is sent to another service,
// define a stand-in whose handlers note what they get; for what is published, use a [Target].
package fleettest
