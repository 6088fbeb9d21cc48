package actor

import (
	"cmp"
	"context"

	"github.com/quorate/quorate/store"
)

// RejectSend returns the future of a send that failed with err before it reached the store, such
// as one whose data cannot be encoded. Unlike with [Failed], the failure is reported like that of
// any write: see [WithOnFailure]. A nil err stands for [store.ErrInvalid].
//
// It serves the fleet, which encodes events before it calls the store.
func (s *Store) RejectSend(ctx context.Context, err error) *DoneFuture {
	return s.sendTo(ctx, "", false, nil, cmp.Or(err, store.ErrInvalid))
}
