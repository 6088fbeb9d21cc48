package actor

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestExpiredKeysOnEachEngine(t *testing.T) {
	cases := make(map[string]func(*expiryCase))
	for name, test := range map[string]func(*expiryCase, keysCase){
		"lookups":          (*expiryCase).lookupsMissAnExpiredRecord,
		"free key":         (*expiryCase).theKeyIsFree,
		"racers":           (*expiryCase).oneRacerGetsAnExpiredKey,
		"sweep in between": (*expiryCase).aSweepDoesNotFailATaker,
		"live holder":      (*expiryCase).aLiveHolderKeepsItsKey,
		"declaration":      (*expiryCase).expiredDuplicatesDoNotFailADeclaration,
	} {
		cases[name] = func(c *expiryCase) { withKeys(func(k keysCase) { test(c, k) })(&c.recordsCase) }
	}
	runWithWrongClocks(t, cases)
}

// hold stores a member whose address is its name.
func (c *expiryCase) hold(k keysCase, name string, left time.Duration) {
	c.Helper()
	await(c, k.members.Save(c.Context(), Record[member]{ID: c.id(name), Value: member{Email: name}, ExpiresAt: c.in(left)}))
}

func (c *expiryCase) lookupsMissAnExpiredRecord(k keysCase) {
	ctx := c.Context()
	k.unique()
	c.hold(k, "expired", -time.Hour)
	c.hold(k, "live", time.Hour)
	wantErr(c, k.members.LoadBy(ctx, "email", "expired"), store.ErrNotFound)
	k.wantListed(k.members.Where("email", "expired"))
	k.wantHolder("live", "live")
	k.wantListed(k.members.Where("email", "live"), "live")
	wantErr(c, c.s.Transact(ctx, func(tx *Tx) error {
		_, err := k.members.In(tx).LoadBy("email", "expired")
		return err
	}), store.ErrNotFound)
}

func (c *expiryCase) theKeyIsFree(k keysCase) {
	ctx := c.Context()
	k.unique()
	for _, name := range []string{"a", "b", "c", "d", "e", "f"} {
		c.hold(k, name, -time.Hour)
	}
	await(c, k.save("saved", member{Email: "a"}))
	k.wantHolder("a", "saved")
	await(c, k.members.Update(ctx, c.id("saved"), setEmail("b")))
	k.wantHolder("b", "saved")
	await(c, k.members.Upsert(ctx, c.id("upserted"), setEmail("c")))
	k.wantHolder("c", "upserted")
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		if err := k.members.In(tx).Upsert(c.id("first"), setEmail("d")); err != nil {
			return err
		}
		if err := c.invoices.In(tx).Upsert(c.id("without a key"), nextNumber); err != nil {
			return err
		}
		if err := RecordsOf[member](c.s, c.definition+" undeclared").In(tx).Upsert(c.id("other"), setEmail("d")); err != nil {
			return err
		}
		return k.members.In(tx).Upsert(c.id("second"), setEmail("e"))
	}))
	k.wantHolder("d", "first")
	k.wantHolder("e", "second")
	await(c, k.save("f", member{Email: "f"})) // The expired record has both the id and the key.
	k.wantHolder("f", "f")
}

func (c *expiryCase) oneRacerGetsAnExpiredKey(k keysCase) {
	ctx := c.Context()
	k.unique()
	c.hold(k, "a", -time.Hour)
	var winners atomic.Int64
	var racers sync.WaitGroup
	for i := range 10 {
		members := RecordsOf[member]([]*Store{c.s, c.rival}[i%2], c.definition)
		racers.Go(func() {
			if _, err := members.Save(ctx, Record[member]{Value: member{Email: "a"}, ExpiresAt: c.in(time.Hour)}).Await(ctx); err == nil {
				winners.Add(1)
			} else {
				k.wantTaken(err)
			}
		})
	}
	racers.Wait()
	if winners.Load() != 1 {
		c.Errorf("%d racers have got the key", winners.Load())
	}
}

func (c *expiryCase) aSweepDoesNotFailATaker(k keysCase) {
	k.unique()
	c.hold(k, "a", -time.Hour)
	c.wire.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		c.wire.OnRead(nil)
		c.sweep() // The write has been refused, and is about to read the holder.
		return send()
	})
	await(c, k.save("taker", member{Email: "a"}))
	k.wantHolder("a", "taker")
}

func (c *expiryCase) aLiveHolderKeepsItsKey(k keysCase) {
	ctx := c.Context()
	k.unique()
	c.hold(k, "a", time.Hour)
	c.hold(k, "b", time.Hour)
	k.wantTaken(wantErr(c, k.save("taker", member{Email: "a"})))
	k.wantTaken(wantErr(c, c.s.Transact(ctx, k.assign("a", "same", "b", "same"))))
	await(c, c.s.Transact(ctx, k.assign("a", "b", "b", "a")))
	k.wantHolder("a", "b")

	await(c, k.save("lasting", member{Email: "lasting"}))
	c.wire.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		c.Errorf("a holder without an expiry has cost the read %q", stmts[0].Name)
		return send()
	})
	k.wantTaken(wantErr(c, k.save("taker", member{Email: "lasting"})))
}

func (c *expiryCase) expiredDuplicatesDoNotFailADeclaration(k keysCase) {
	for _, name := range []string{"a", "b", "c"} {
		c.hold(k, name, -time.Hour)
		await(c, k.save("new "+name, member{Email: name}))
	}
	k.unique()
	k.wantHolder("b", "new b")
}
