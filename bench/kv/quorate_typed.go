package main

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// typed uses the calls that the manual recommends.
type typed struct {
	st      *actor.Store
	records *actor.Records[value]
}

func (t typed) close() error { return t.st.Close(context.Background()) }

func (t typed) load(ctx context.Context, key string) (record, error) {
	r, err := t.records.Load(ctx, key).Await(ctx)
	return record{value: r.Value, version: r.Version}, err
}

func (t typed) loadBy(ctx context.Context, name string) (record, error) {
	r, err := t.records.LoadBy(ctx, "name", name).Await(ctx)
	return record{value: r.Value, version: r.Version}, err
}

func (t typed) swap(ctx context.Context, key string, old record, v value) (_ record, err error) {
	r := actor.Record[value]{ID: key}
	if old.version != 0 {
		if r, err = t.records.Load(ctx, key).Await(ctx); err != nil {
			return record{}, err
		}
	}
	r.Version, r.Value = old.version, v
	done, err := t.records.Save(ctx, r).Await(ctx)
	return record{value: v, version: done.Version}, err
}

func (t typed) put(ctx context.Context, key string, v value) (r record, err error) {
	_, err = t.records.Update(ctx, key, func(stored *value, c *store.Commit) error {
		*stored = v
		r = record{value: v, version: c.Execution.Version + 1}
		return nil
	}).Await(ctx)
	return r, err
}

func (t typed) add(ctx context.Context, key string) (r record, err error) {
	v, err := t.records.Update(ctx, key, adding(1, &r)).Await(ctx)
	return record{value: v, version: r.version}, err
}

func (t typed) transfer(ctx context.Context, from, to string) (debit, credit record, err error) {
	_, err = t.st.Transact(ctx, func(tx *actor.Tx) error {
		if err := t.records.In(tx).Update(from, adding(-1, &debit)); err != nil {
			return err
		}
		return t.records.In(tx).Update(to, adding(1, &credit))
	}, from, to).Await(ctx)
	return debit, credit, err
}

// adding returns the function of an update that adds n, and notes in next what it will store.
func adding(n int64, next *record) func(*value, *store.Commit) error {
	return func(v *value, c *store.Commit) error {
		*v = v.plus(n)
		*next = record{value: *v, version: c.Execution.Version + 1}
		return nil
	}
}

func (t typed) list(ctx context.Context, prefix string) ([]record, error) {
	return t.page(ctx, store.ListQuery{IDPrefix: prefix})
}

func (t typed) where(ctx context.Context, group string) ([]record, error) {
	return t.page(ctx, t.records.Where("group", group))
}

const byRank = "group, rank desc"

func (t typed) sorted(ctx context.Context, group string) ([]record, error) {
	return t.page(ctx, t.records.Where(byRank, group))
}

func (t typed) page(ctx context.Context, q store.ListQuery) ([]record, error) {
	q.Limit = groupSize
	page, err := t.records.List(ctx, q).Await(ctx)
	found := make([]record, len(page.Items))
	for i, r := range page.Items {
		found[i] = record{value: r.Value, version: r.Version}
	}
	return found, err
}
