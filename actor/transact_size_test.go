package actor

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func heapInUse() int64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

func TestATransactionHoldsOnlyWhatItCommits(t *testing.T) {
	testkit.Slow(t)
	for _, tc := range []struct {
		name           string
		bytes, changes int
		emits          bool
	}{
		{"a large record", 100_000, 300, false},
		{"a large record with messages", 100_000, 300, true},
		{"a small record", 10, 20_000, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s, ctx := newSQLite(t), t.Context()
			invoices := RecordsOf[invoice](s, "invoice")
			created := await(t, invoices.Save(ctx, Record[invoice]{ID: "a", Value: invoice{Lines: []invoiceLine{{strings.Repeat("x", tc.bytes)}}}}))
			var held int64
			await(t, s.Transact(ctx, func(tx *Tx) error {
				before := heapInUse()
				for range tc.changes {
					err := invoices.In(tx).Update("a", func(v *invoice, c *store.Commit) error {
						if tc.emits {
							c.Emits = []store.Emit{{Event: store.Event{ID: "changed"}}}
						}
						return nextNumber(v, c)
					})
					if err != nil {
						return err
					}
				}
				held = heapInUse() - before
				return nil
			}, "a"))
			if held > 4<<20 {
				t.Errorf("the transaction held %d MiB", held>>20)
			}
			if got := await(t, invoices.Load(ctx, "a")); got.Value.Number != tc.changes || got.Version != created.Version+int64(tc.changes) {
				t.Errorf("the number is %d, after %d versions", got.Value.Number, got.Version-created.Version)
			}
		})
	}
}

func TestATransactionIsRefusedWhenItPassesItsLimit(t *testing.T) {
	s, err := New(openSync(t, newFake(t), store.WithLimits(store.Limits{MaxState: 20_000, MaxCommit: 100_000})), quiet)
	if err != nil {
		t.Fatal(err)
	}
	defer mustClose(t, s)
	invoices, all := RecordsOf[invoice](s, "invoice"), ids("a", 50)
	large := invoice{Lines: []invoiceLine{{strings.Repeat("x", 10_000)}}}
	for name, change := range map[string]func(in TxRecords[invoice], i int) error{
		"states": func(in TxRecords[invoice], i int) error {
			return in.Upsert(all[i], func(v *invoice, _ *store.Commit) error { *v = large; return nil })
		},
		"messages": func(in TxRecords[invoice], _ int) error {
			return in.Upsert(all[0], func(_ *invoice, c *store.Commit) error {
				message, err := store.NewEvent("large", large)
				c.Emits = []store.Emit{{Event: message}}
				return err
			})
		},
	} {
		accepted := 0
		wantErr(t, s.Transact(t.Context(), func(tx *Tx) error {
			accepted = 0
			for i := range all {
				if change(invoices.In(tx), i) == nil { // Ignoring the error does not help.
					accepted++
				}
			}
			return nil
		}, all...), store.ErrTooLarge)
		if accepted != 9 {
			t.Errorf("%s: %d changes were accepted", name, accepted)
		}
	}
}

func TestRepeatedChangesOnEachEngine(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){"repeated changes": (*recordsCase).repeatedChangesKeepTheirEffects})
}

func (c *recordsCase) repeatedChangesKeepTheirEffects() {
	ctx, old := c.Context(), c.create("0", invoice{})
	var midway Record[invoice]
	await(c, c.s.Transact(ctx, func(tx *Tx) (err error) {
		in := c.invoices.In(tx)
		for i := range 10 {
			for _, name := range []string{"0", "1"} {
				err = errors.Join(err, in.Upsert(c.id(name), func(v *invoice, commit *store.Commit) error {
					if i%4 == 2 {
						c.emit(commit, fmt.Sprint(name, "/", i))
					}
					return nextNumber(v, commit)
				}))
			}
			if i == 4 {
				midway, _ = in.Load(old.ID)
			}
		}
		return err
	}))
	c.wantNumbers(10, 10)
	c.wantEmitted("0/2", "1/2", "0/6", "1/6")
	if versions := c.load("0").Version - old.Version; versions != 10 {
		c.Errorf("ten changes took %d versions", versions)
	}
	wantErr(c, c.invoices.Save(ctx, midway), store.ErrConflict)
}
