// Package flow runs workflows: sequential Go functions that survive crashes and deployments.
//
//	const paid = flow.Message[Payment]("paid")
//
//	trips := flow.Define(f, "trip", func(r *flow.Run, t Trip) (string, error) {
//		key := r.NextKey("hotel")
//		r.Undo("hotel", func(ctx context.Context, _ string) error { return cancelHotel(ctx, key) })
//		hotel, err := flow.Do(r, "hotel", bookHotel)
//		if err != nil {
//			return "", err
//		}
//		_, err = flow.Receive(r, paid, 48*time.Hour)
//		return hotel, err
//	})
//	hotel, err := trips.Call(ctx, "trip/17", trip).Await(ctx)
//
// A run stores the outcome of each step in its journal. When it has to wait, its function is unwound. Later
// the function is replayed: it runs from its first line, in any process, and steps that have ended return
// what the journal holds. So the function must depend only on its input and on what this package returns.
// Clocks, random numbers and I/O belong inside [Do].
//
// Steps are matched by name, so code may add, remove and reorder them while runs are in flight. A name has
// up to 200 bytes. One that is used again, as in a loop, is numbered: "poll", "poll#2". A value has up to
// 1 MiB of JSON that decodes to the same value. Code that breaks these rules, panics outside a step or does
// not match its journal parks the run, which goes on after [fleet.Fleet.Replay].
//
// Deferred calls run each time the function is unwound, and end at their first step then. Compensate with
// [Run.Undo] instead.
package flow
