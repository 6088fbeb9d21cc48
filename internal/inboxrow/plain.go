package inboxrow

import "slices"

// Plain returns the plain rows, by sequence number. The slice is valid until the queue changes.
func (q *Queue[T]) Plain() []Item[T] { return q.plain }

// KeepPlain removes all plain rows but the first n, and frees their memory.
func (q *Queue[T]) KeepPlain(n int) { q.plain = slices.Clone(q.plain[:n]) }
