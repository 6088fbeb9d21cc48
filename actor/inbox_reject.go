package actor

import (
	"cmp"
	"context"

	"github.com/quorate/quorate/store"
)

// RejectSend returns a failed future for a send that could not be submitted, for example because its data
// cannot be encoded. Unlike [Failed], it also reports err through the store's usual handling of failed writes (see
// [WithOnFailure]). A nil err is replaced by [store.ErrInvalid].
func (b bridge) RejectSend(ctx context.Context, err error) *DoneFuture {
	return b.s.sendTo(ctx, "", false /* joins */, nil, cmp.Or(err, store.ErrInvalid))
}
