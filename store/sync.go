package store

import "context"

// Commit atomically stores an execution's new state and its side effects. It normally takes one
// request.
//
// It returns a [*ConflictError] if the execution has changed since it was loaded, and an
// [*UnknownError] if the outcome could not be determined. It can also fail with a
// [*RolledBackError], an [*InvalidError], [ErrUnavailable], [ErrClosed] or an
// [engine.StatementError].
func (s *Store) Commit(ctx context.Context, c *Commit) (Committed, error) {
	w, err := s.PrepareCommit(c)
	if err != nil {
		return Committed{}, err
	}
	if err := s.applyOne(ctx, w); err != nil {
		return Committed{}, err
	}
	return w.Committed(), nil
}

// Save stores an execution. It is shorthand for a [Store.Commit] without side effects.
func (s *Store) Save(ctx context.Context, e *Execution) (Committed, error) {
	return s.Commit(ctx, &Commit{Execution: e})
}

// applyOne sends one write and waits for its verdict.
func (s *Store) applyOne(ctx context.Context, w *Write) (err error) {
	s.Apply(ctx, []*Write{w}, func(_ int, e error) { err = e })
	return err
}

// AckOutbox removes delivered entries from the outbox. seqs are their [OutboxEntry.Seq] values,
// from [Store.PendingOutbox]. AckOutbox ignores sequence numbers that do not exist, so it is safe
// to retry. It can fail with [ErrInvalid], [ErrOutcomeUnknown], [ErrUnavailable] or [ErrClosed].
func (s *Store) AckOutbox(ctx context.Context, seqs ...int64) error {
	w, err := s.PrepareAckOutbox(seqs...)
	if err != nil || len(seqs) == 0 {
		return err
	}
	return s.applyOne(ctx, w)
}

// AckSpawn removes spawn requests whose children have been created. seqs are their [SpawnEntry.Seq]
// values, from [Store.PendingSpawns]. AckSpawn otherwise behaves like [Store.AckOutbox].
func (s *Store) AckSpawn(ctx context.Context, seqs ...int64) error {
	w, err := s.PrepareAckSpawn(seqs...)
	if err != nil || len(seqs) == 0 {
		return err
	}
	return s.applyOne(ctx, w)
}

// DeleteTimer removes t, a timer from [Store.DueTimers], without a commit. It does nothing if the
// timer no longer exists, or has been rescheduled to a different FireAt. It returns the same errors
// as [Store.AckOutbox].
func (s *Store) DeleteTimer(ctx context.Context, t Timer) error {
	w, err := s.PrepareDeleteTimer(t)
	if err != nil {
		return err
	}
	return s.applyOne(ctx, w)
}

// AppendTrace appends step, any JSON object, to the trace of the execution with the given id,
// without a commit. The trace is a log that you can read with [Store.ReadTrace]. The execution does
// not have to exist. The step is stored once even if the store has to resend the request.
// AppendTrace can fail with [ErrInvalid], [ErrOutcomeUnknown], [ErrUnavailable] or [ErrClosed].
func (s *Store) AppendTrace(ctx context.Context, id string, step Object) error {
	w, err := s.PrepareAppendTrace(id, step)
	if err != nil {
		return err
	}
	return s.applyOne(ctx, w)
}
