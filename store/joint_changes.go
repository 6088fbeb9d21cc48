package store

// joints has what the asynchronous store needs while a transaction is still making its changes.
type joints bridge

// Joints returns the methods for the changes of a joint write.
func (b bridge) Joints() joints { return joints(b) }

// Advance is [Write.Next] without a copy, so the result must not be modified. Call it once for each change of a joint.
func (joints) Advance(w *Write) *Execution {
	w.advance(w.state)
	return w.state
}

// Supersede releases the state of a change, because a later change of the same transaction replaces it. It returns the
// bytes that the transaction saves. A change that has no side effects can be left out of the joint, unless it is the first
// of its execution.
func (joints) Supersede(w *Write) (saved int, hasSideEffects bool) {
	saved = stateSize(&w.encoded)
	w.size -= int32(len(w.encoded.Data))
	w.encoded.Data = ""
	*w.state = Execution{ID: w.state.ID, Version: w.state.Version}
	return saved, w.encoded.SideEffects != nil
}

// CheckSize returns an error if a transaction of this many bytes is too large.
func (j joints) CheckSize(size int) error {
	if size > j.s.limits.MaxCommit {
		return tooLarge("size of the transaction in bytes", size, j.s.limits.MaxCommit)
	}
	return nil
}
