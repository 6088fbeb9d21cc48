package batcher

// Leftover is the former name of CloseError.
//
// Deprecated: Use [CloseError], which Close returns as its error.
type Leftover = CloseError

// Landing is the former name of ResultsComing.
//
// Deprecated: Use [Batcher.ResultsComing].
func (b *Batcher[T]) Landing(batch []*Ticket[T]) { b.ResultsComing(batch) }
