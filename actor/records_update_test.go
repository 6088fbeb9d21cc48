package actor

import (
	"errors"
	"fmt"
	"sync"

	"github.com/quorate/quorate/store"
)

// These are the cases of TestRecordsOnEachEngine for Update and Upsert.

func (c *recordsCase) updatesGetTheirOwnResults() {
	ctx := c.Context()
	id := c.create("a", invoice{}).ID
	errRefused := errors.New("refused")
	spoil := func(err error) func(*invoice, *store.Commit) error {
		return func(v *invoice, _ *store.Commit) error {
			v.Number = -1
			return err
		}
	}
	release := c.holdReads()
	var drawn, skipped, failed []*Future[invoice]
	for range 160 {
		drawn = append(drawn, c.invoices.Update(ctx, id, nextNumber))
		skipped = append(skipped, c.invoices.Update(ctx, id, spoil(fmt.Errorf("wrapped: %w", store.ErrSkip))))
		failed = append(failed, c.invoices.Update(ctx, id, spoil(errRefused)))
	}
	untyped := c.s.Update(ctx, id, func(commit *store.Commit) error { return commit.Execution.Context.Set("untyped", true) })
	release()
	for i := range drawn {
		if got, given := await(c, drawn[i]).Number, await(c, skipped[i]).Number; got != i+1 || given != i+1 {
			c.Errorf("caller %d drew %d, and the skip after it got %d", i+1, got, given)
		}
		if v, err := failed[i].Await(ctx); err != errRefused || v.Number != 0 {
			c.Errorf("a failed update gave %+v, %v", v, err)
		}
	}
	await(c, untyped)
	if v := await(c, c.invoices.Update(ctx, id, spoil(store.ErrSkip))); v.Number != 160 {
		c.Errorf("a skip without a commit got %+v", v)
	}
	c.wantStored("a", `{"Number":160,"untyped":true}`)
}

func (c *recordsCase) upsertCreates() {
	ctx, id := c.Context(), c.id("a")
	skip := func(v *invoice, _ *store.Commit) error {
		v.Number = -1
		return store.ErrSkip
	}
	if v := await(c, c.invoices.Upsert(ctx, c.id("skipped"), skip)); v.Number != 0 {
		c.Errorf("a skipped creation gave %+v", v)
	}
	wantErr(c, c.invoices.Update(ctx, c.id("skipped"), nextNumber), store.ErrNotFound)

	release := c.holdReads()
	early := c.invoices.Update(ctx, id, nextNumber)
	earlyUntyped := c.s.Update(ctx, id, count)
	first := c.invoices.Upsert(ctx, id, nextNumber)
	second := c.invoices.Update(ctx, id, nextNumber)
	third := c.invoices.Upsert(ctx, id, nextNumber)
	release()
	wantErr(c, early, store.ErrNotFound)
	wantErr(c, earlyUntyped, store.ErrNotFound)
	for i, f := range []*Future[invoice]{first, second, third} {
		if v := await(c, f); v.Number != i+1 {
			c.Errorf("update %d gave %+v", i+1, v)
		}
	}
	c.wantStored("a", `{"Number":3}`)

	// Another process deletes the record between the load and the commit.
	deleteOnce := sync.OnceValue(func() error { return c.rival.Sync().Delete(ctx, await(c, c.rival.Load(ctx, id))) })
	v := await(c, c.invoices.Upsert(ctx, id, func(v *invoice, commit *store.Commit) error {
		return errors.Join(deleteOnce(), nextNumber(v, commit))
	}))
	if v.Number != 1 {
		c.Errorf("after a deletion, Upsert gave %+v", v)
	}
	c.wantStored("a", `{"Number":1}`)
}

func (c *recordsCase) onlyTheCreatorSeesVersionZero() {
	ctx, id := c.Context(), c.id("a")
	draw := func(v *invoice, commit *store.Commit) error {
		if commit.Execution.Version == 0 {
			v.Number = 1000
		}
		return nextNumber(v, commit)
	}
	release := c.holdReads()
	drawn := []*Future[invoice]{c.invoices.Upsert(ctx, id, draw), c.invoices.Upsert(ctx, id, draw), c.invoices.Update(ctx, id, draw)}
	invalid := c.invoices.Upsert(ctx, id, func(_ *invoice, commit *store.Commit) error {
		commit.Execution.Version++
		return nil
	})
	release()
	for i, f := range drawn {
		if got := await(c, f).Number; got != 1001+i {
			c.Errorf("caller %d drew %d", i+1, got)
		}
	}
	wantErr(c, invalid, store.ErrInvalid)
	c.wantStored("a", `{"Number":1003}`)
}

func (c *recordsCase) upsertLosesARace() {
	ctx := c.Context()
	// overtaken upserts a record that another process creates between the load and the commit.
	overtaken := func(name, definition string) *Future[invoice] {
		createOnce := sync.OnceFunc(func() { await(c, RecordsOf[invoice](c.rival, definition).Upsert(ctx, c.id(name), nextNumber)) })
		return c.invoices.Upsert(ctx, c.id(name), func(v *invoice, commit *store.Commit) error {
			createOnce()
			return nextNumber(v, commit)
		})
	}
	if v := await(c, overtaken("a", c.definition)); v.Number != 2 {
		c.Errorf("the loser got %+v", v)
	}
	c.wantStored("a", `{"Number":2}`)
	wantErr(c, overtaken("b", "another"), store.ErrInvalid)
	c.wantStored("b", `{"Number":1}`)
}

func (c *recordsCase) invalidUpdatesFailAlone() {
	ctx, id := c.Context(), c.id("a")
	release := c.holdReads()
	invalid := []*Future[invoice]{c.invoices.Upsert(ctx, id, nil), c.invoices.Upsert(ctx, "", nextNumber)}
	for _, spoil := range []func(*store.Commit){
		func(commit *store.Commit) { commit.Execution = nil },
		func(commit *store.Commit) { commit.Execution.ID += "x" },
		func(commit *store.Commit) { commit.Execution.Version++ },
		func(commit *store.Commit) { commit.Execution.Status = "paid" },
		func(commit *store.Commit) { _ = commit.Execution.Context.Set("Number", 9) },
	} {
		invalid = append(invalid, c.invoices.Upsert(ctx, id, func(_ *invoice, commit *store.Commit) error {
			spoil(commit)
			return nil
		}))
	}
	valid := c.invoices.Upsert(ctx, id, nextNumber)
	release()
	for _, f := range invalid {
		wantErr(c, f, store.ErrInvalid)
	}
	await(c, valid)
	c.wantStored("a", `{"Number":1}`)
}
