// Package batcher collects items from concurrent callers into batches, and passes each batch to a
// function that you provide. Use it when a request has a high fixed cost, such as a round trip or
// an fsync, but can carry many items. Quorate uses it for commits and loads, and it works with any
// item type.
//
//	b, err := batcher.New(batcher.Config[string]{
//		Flush: func(ctx context.Context, batch []*batcher.Ticket[string]) {
//			for _, t := range batch {
//				fmt.Println(t.Item) // a real program would send all items in one request
//			}
//		},
//	})
//	if err != nil {
//		return err
//	}
//	defer b.Close(ctx) // waits for the queued items
//
//	err = b.Submit(ctx, &batcher.Ticket[string]{Item: "hello"}) // returns once the item is queued
//
// An item is queued until the batcher passes it to [Config.Flush], and in flight until Flush
// returns. In both states it counts as pending.
//
// The batcher does not return results or retry failures. To give a caller its result, put a
// buffered channel in the item, and send on it from both Flush and [Config.Drop].
//
// # When a batch is sent
//
// Waiting a fixed time for a batch to fill adds latency under light load. Sending each item
// immediately wastes requests under heavy load. The batcher avoids both: when idle, it flushes an
// item immediately, and the items that arrive during that flush form the next batch. Batches
// therefore grow with the load, up to [Config.MaxItems] and [Config.MaxBytes].
//
// Callers often submit their next item as soon as they have a result. After a batch of several
// items, the batcher may therefore wait briefly for them. It waits at most a quarter of the last
// flush's duration, and never more than 5 ms.
//
// [Config.InFlight] allows concurrent flushes, which could split the load into many small batches.
// To prevent that, a batch that is not full starts alongside others only if it has about as many
// items as are already in flight. It also waits until the latest flush has run for a quarter of the
// usual duration. These two rules ignore a flush that takes much longer than usual.
//
// # Large items
//
// An item is large if its [Ticket.Size] exceeds 1/64 of MaxBytes. Large items are batched
// separately, so that small items do not wait behind megabytes of data. Large batches leave one of
// the concurrent flushes free for small items. If InFlight is 1, waiting small items get about half
// of the time instead.
//
// # Guarantees
//
//   - Every accepted item is passed exactly once either to Flush or to Drop. An item is dropped if
//     it expires, is withdrawn or skipped, or is still queued when Close gives up.
//   - Items with the same non-empty [Ticket.Key] are flushed in the order of submission. A key is
//     never in two batches at once, and a batch has at most one item per key unless the items set
//     [Ticket.Joins]. An item that waits for its key does not delay other keys.
//   - Pending items are limited by [Config.MaxPending] and [Config.MaxPendingBytes]. At either
//     limit, [Batcher.Submit] blocks and [Batcher.TrySubmit] fails.
//   - The batcher starts one goroutine per concurrent flush, on demand. [Batcher.Close] stops them.
package batcher
