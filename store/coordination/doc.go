// Package coordination lets processes agree on who does what, through the database
// that they share anyway: locks with fencing tokens, read-write locks, slots shared
// evenly, leader election, periodic jobs, a cache, and rate limits.
//
//	p, err := coordination.New(ctx, s.Engine()) // s is a store; any open engine will do
//	if err != nil {
//		return err
//	}
//	defer p.Close(ctx) // before the store
//	lock, err := p.Lock("invoices", coordination.LockOptions{KeepAlive: true})
//	if err != nil {
//		return err
//	}
//	held, err := lock.Acquire(ctx) // waits until ctx ends
//	if err != nil {
//		return err
//	}
//	defer held.Release(ctx)
//	return send(held.Context(), held.Token())
//
// One [Provider] on an engine serves any number of them. The same code runs on SQLite,
// rqlite and PostgreSQL. Operations that are asked for at the same time share a request,
// and one request renews all leases that a process keeps alive.
//
// # Time
//
// A lease is held while now < deadline, by the engine's clock ([engine.Now]): all processes
// on one SQLite file share their host's, and those on one PostgreSQL server the server's.
// On rqlite each process goes by its own, so leases must be far longer than the clocks
// differ. With clocks kept by NTP, the default of 15 s is plenty; otherwise see
// [WithoutSharedClock].
//
// A holder counts on the monotonic clock of its process from the moment before its request
// was sent, so it is the first to know that its lease has ended, and a context tells the
// work. Writes from just before that are caught by the fencing token. A paused process does
// not notice until it resumes, so what must never be written twice has to check the token: a
// row that keeps the greatest token seen is enough.
//
// A clock that is wrong for a while does little harm. A holder that crashes while its clock
// is ahead blocks the others for one lease at most, and a cached value ends. A job stalls
// for at most three intervals plus one minute, and logs why: see [Runner].
//
// When a process dies, others on its host (Linux, the same PID namespace) see that at once
// and take over without waiting for the lease. That needs a writable /dev/shm, where each process
// leaves a mark that tells machines from one snapshot apart. Take such a snapshot before the
// process starts: its copies would share its mark and its leases. The marks are in the file
// quorate-processes-UID there, which has at most 768 KiB.
//
// # Lost answers
//
// A request without an answer may have been carried out. Acquiring and renewing are sent
// again with the same random token, which is harmless. What a caller that has left may have
// acquired is given back in the background. A release is sent again too, and the row tells
// whether the first one worked, so its result is true.
//
// What must not be done twice is not sent twice: the charge of a [Limiter], a value for a
// [Cache].
//
// # Names
//
// A name has 1 to 200 bytes of A-Z a-z 0-9 . _ : / - and begins with a letter or digit. The
// rows of locks are never deleted, since their tokens must only grow, so do not use names
// without bound. For those there is [Provider.AcquireLease]. Its rows go when they are released,
// or an hour or two after they have expired. On rqlite and with [WithoutSharedClock] only a
// release removes them.
package coordination
