// Package fleet runs executions: it hands each event to the handler of its execution, one
// at a time and in order, and stores what the handler made of it in one commit.
//
//	f, err := fleet.Open(ctx, sqlite.File("orders.db"))
//	orders := fleet.Define[Order](f, "order")
//	fleet.On(orders, "paid", func(ctx context.Context, s *fleet.Step[Order], e Paid) error {
//		s.State.Paid = e.At
//		s.Stop("expire")
//		s.Publish("mail", Receipt{Order: s.ID})
//		return nil
//	})
//	fleet.OnTimer(orders, "expire", func(ctx context.Context, s *fleet.Step[Order]) error {
//		s.Finish("expired")
//		return nil
//	})
//	f.Publisher("mail", sendMail)
//	go f.Run(ctx) // handles events until ctx ends; any number of processes may do so
//	f.Send(ctx, "order", "o-17", "paid", Paid{At: now})
//
// # What holds
//
//   - The events of one execution are handled in the order in which they were accepted, one
//     at a time. One that fails or hangs holds up no other execution.
//   - Each event takes effect once: the new state, everything that the handler asked for, and
//     the removal of the event are one commit. A handler may run again, after a crash or a
//     lost race; [Step.Key] is the same then, for calls to the outside.
//   - A handler that fails runs again, after pauses that grow. Later events of its execution
//     wait meanwhile. After enough attempts the event is parked with its error.
//   - An event whose kind no process knows waits for one that does.
//
// The executions of a definition are shared among the processes that run it. Each has one
// owner, which keeps its state in memory; the store finds out if somebody else has changed
// it. When a process stops or dies, the others take its executions over.
package fleet
