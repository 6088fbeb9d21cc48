package fleet

import (
	"context"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// EnqueueIn adds a job or a workflow run to the commit of a record, so that it is stored if and only if that commit is. c
// comes from [actor.Records.NewCommit], or is passed to the function of an update or a timer. It must be committed to
// this fleet's database. EnqueueIn sends no request, and leaves c unchanged if it fails.
//
// The receipt is valid only if the commit succeeds. Without [For], each call generates a different id. With For, a
// duplicate is dropped when the commit is stored, so the receipt's Duplicate field is always false.
//
// A commit has no context, so the job inherits no tenant and no values of [Carry], even inside other work. Name its tenant
// with [Under], which is then the scope of For.
//
// EnqueueIn refuses [Once] and [Try] with [store.ErrInvalid]. To make a repeated request harmless, set the commit's
// ProcessedEvent.
func (m *Method[In, Out]) EnqueueIn(c *store.Commit, in In, opts ...SendOption) (Receipt, error) {
	return hidden.Of(&m.addressed).enqueueIn(c, in, opts)
}

func (a *address) enqueueIn(c *store.Commit, in any, opts []SendOption) (Receipt, error) {
	s, err := a.newEnqueuing(context.Background(), in, opts)
	switch {
	case err != nil:
		return Receipt{}, err
	case c == nil:
		return Receipt{}, &store.InvalidError{Field: "Commit", Reason: "is nil"}
	case s.once != "":
		return Receipt{}, &store.InvalidError{Field: "Once", Reason: "does not go with a commit; set the commit's ProcessedEvent, or use For"}
	case s.try:
		return Receipt{}, &store.InvalidError{Field: "Try", Reason: "does not go with a commit; submit the commit through the store's Try"}
	}
	c.Sends = append(c.Sends, s.Send)
	return Receipt{ID: s.ExecutionID}, nil
}
