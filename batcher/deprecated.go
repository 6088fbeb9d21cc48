package batcher

// Leftover counts the items that a Close gave up on.
//
// Deprecated: Use [CloseError], which Close returns as its error.
type Leftover = CloseError

// Landing is the former name of ResultsComing.
//
// Deprecated: Use [Batcher.ResultsComing].
func (b *Batcher[T]) Landing(batch []*Ticket[T]) { b.ResultsComing(batch) }
