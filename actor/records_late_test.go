package actor

import (
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// onNextWrite lets a hook take the place of the next request that has a statement of that name.
func onNextWrite(w *wire.Wire, name string, hook func(send wire.Request) ([]engine.Result, error)) {
	w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if !wire.Has(stmts, name) {
			return send()
		}
		w.OnWrite(nil)
		return hook(send)
	})
}

// keepNextWrite keeps a copy of such a request in the network until arrive is called. Its sender gets the result of respond.
func (c *recordsCase) keepNextWrite(name string, respond func(wire.Request) ([]engine.Result, error)) (arrive func()) {
	kept := make(chan wire.Request, 1)
	onNextWrite(c.wire, name, func(send wire.Request) ([]engine.Result, error) {
		kept <- send
		return respond(send)
	})
	return func() {
		select {
		case send := <-kept:
			_, _ = send()
		default:
			c.Errorf("no request had the statement %q", name)
		}
	}
}

func (c *recordsCase) delayNextWrite(name string) (arrive func()) {
	return c.keepNextWrite(name, func(wire.Request) ([]engine.Result, error) { return nil, wire.ErrLost })
}

func (c *recordsCase) repeatNextWrite(name string) (arrive func()) {
	return c.keepNextWrite(name, func(send wire.Request) ([]engine.Result, error) { return send() })
}

// addJob makes a commit send an event to the id of its execution, followed by "/job".
func addJob(_ *invoice, c *store.Commit) error {
	c.Sends = []store.Send{{DefinitionID: "job", ExecutionID: c.Execution.ID + "/job", Event: store.Event{ID: store.NewID(), Kind: "run"}}}
	return nil
}

func (c *recordsCase) commitWithJob(id string) *store.Commit {
	commit, err := c.invoices.NewCommit(Record[invoice]{ID: id})
	if err != nil {
		c.Fatal(err)
	}
	_ = addJob(nil, commit)
	return commit
}

func (c *recordsCase) wantNoError(err error) {
	c.Helper()
	if err != nil {
		c.Error(err)
	}
}

// wantGone checks that a record is absent, and that addJob has taken effect so many times.
func (c *recordsCase) wantGone(id string, jobs int) {
	c.Helper()
	wantErr(c, c.rival.Load(c.Context(), id), store.ErrNotFound)
	rows, err := query.Rows(c.Context(), c.rival.Sync(), "", "SELECT seq AS seq FROM quorate_inbox WHERE execution_id=?", engine.Text(id+"/job"))
	if err != nil || len(rows) != jobs {
		c.Errorf("%d jobs, want %d: %v", len(rows), jobs, err)
	}
}

func (c *recordsCase) rivalInvoices() *Records[invoice] {
	return RecordsOf[invoice](c.rival, c.definition)
}

// creations each store a record and one job.
var creations = map[string]func(c *recordsCase, id string){
	"commit": func(c *recordsCase, id string) { await(c, c.s.Commit(c.Context(), c.commitWithJob(id))) },
	"untyped": func(c *recordsCase, id string) {
		commit := &store.Commit{Execution: store.NewExecution(c.definition)}
		commit.Execution.ID = id
		_ = addJob(nil, commit)
		if _, err := c.s.Sync().Commit(c.Context(), commit); err != nil {
			c.Fatal(err)
		}
	},
	"upsert": func(c *recordsCase, id string) { await(c, c.invoices.Upsert(c.Context(), id, addJob)) },
	"transaction": func(c *recordsCase, id string) {
		await(c, c.s.Transact(c.Context(), func(tx *Tx) error { return c.invoices.In(tx).Upsert(id, addJob) }))
	},
	"chain": func(c *recordsCase, id string) {
		first, err := c.s.Sync().PrepareCommit(c.commitWithJob(id))
		if err != nil {
			c.Fatal(err)
		}
		second, err := c.s.Sync().PrepareCommit(commitOf(first.Next()))
		if err != nil {
			c.Fatal(err)
		}
		chain, isReported := []*store.Write{first, second}, [2]bool{}
		hidden.Of(c.s.st).ApplyChains(c.Context(), chain, func(i int, err error) { isReported[i] = err == nil })
		for i := range chain {
			if !isReported[i] {
				c.s.st.Apply(c.Context(), chain[i:i+1], func(_ int, err error) { c.wantNoError(err) })
			}
		}
	},
}

var removals = map[string]func(c *recordsCase, id string){
	"remove": func(c *recordsCase, id string) { await(c, c.rivalInvoices().Remove(c.Context(), id)) },
	"delete": func(c *recordsCase, id string) {
		if err := c.rival.Sync().Delete(c.Context(), await(c, c.rival.Load(c.Context(), id))); err != nil {
			c.Fatal(err)
		}
	},
	"expiry": func(c *recordsCase, id string) {
		await(c, c.rivalInvoices().Update(c.Context(), id, expireAt(time.Now().Add(-time.Hour))))
		await(c, c.rivalInvoices().Save(c.Context(), Record[invoice]{ID: id}))
		await(c, c.rivalInvoices().Remove(c.Context(), id))
	},
	"purge": func(c *recordsCase, id string) {
		e := await(c, c.rival.Load(c.Context(), id))
		e.Status = store.StatusDone
		await(c, c.rival.Save(c.Context(), e))
		q := store.ListQuery{DefinitionID: c.definition, FinishedBefore: time.Now().Add(time.Hour)}
		if n, err := c.rival.Sync().Purge(c.Context(), q, 1); n != 1 || err != nil {
			c.Fatal(n, err)
		}
	},
	"erasure": func(c *recordsCase, id string) {
		rows, err := query.Rows(c.Context(), c.rival.Sync(), "", "SELECT quorate_created AS created FROM executions WHERE id=?", engine.Text(id))
		if err != nil {
			c.Fatal(err)
		}
		db := cleanup.Over(c.wire.Engine, time.Minute, func(bool, time.Duration, error) {})
		if _, err := cleanup.Erase(c.Context(), db, cleanup.Erasure{IDs: []cleanup.Erased{{ID: id, Created: new(rows[0].Int(0))}}}); err != nil {
			c.Fatal(err)
		}
	},
	"SQL": (*recordsCase).deleteInSQL,
}

// deleteInSQL leaves no tombstone.
func (c *recordsCase) deleteInSQL(id string) {
	deletion := engine.Statement{SQL: "DELETE FROM executions WHERE id=?", Args: query.Args(engine.Text, id)}
	if _, err := c.wire.Engine.Exec(c.Context(), []engine.Statement{deletion}); err != nil {
		c.Error(err)
	}
}

// overANetwork skips a test on an engine whose requests cannot be late.
func overANetwork(test func(*recordsCase)) func(*recordsCase) {
	return func(c *recordsCase) {
		if !nature.CanLoseResponses(c.wire.Traits()) {
			c.Skip("the engine is embedded")
		}
		test(c)
	}
}

func TestALateCreationDoesNotBringARecordBack(t *testing.T) {
	cases := make(map[string]func(*recordsCase))
	for fault, play := range map[string]func(*recordsCase, string) func(){"delayed": (*recordsCase).delayNextWrite, "repeated": (*recordsCase).repeatNextWrite} {
		for creation, create := range creations {
			for removal, remove := range removals {
				cases[fault+" "+creation+" and "+removal] = overANetwork(func(c *recordsCase) {
					id, arrive := c.id("a"), play(c, "create")
					create(c, id)
					remove(c, id)
					arrive()
					c.wantGone(id, 1)
				})
			}
		}
	}
	runOnEachEngine(t, cases)
}

func TestLateRequestsHaveNoEffect(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"lost creation":     overANetwork((*recordsCase).aCreationThatHasLostStaysLost),
		"settled creation":  overANetwork((*recordsCase).aSettledCreationStopsItsOriginal),
		"applied creation":  overANetwork((*recordsCase).anAppliedCreationIsNotResent),
		"update by version": overANetwork((*recordsCase).aLateUpdateMissesTheNextExecution),
		"deletion":          overANetwork((*recordsCase).aLateDeletionMissesTheNextExecution),
	})
}

func (c *recordsCase) aCreationThatHasLostStaysLost() {
	id := c.create("a", invoice{}).ID
	arrive := c.delayNextWrite("create")
	wantErr(c, c.s.Commit(c.Context(), c.commitWithJob(id)), store.ErrConflict)
	await(c, c.invoices.Remove(c.Context(), id))
	arrive()
	c.wantGone(id, 0)
}

func (c *recordsCase) aSettledCreationStopsItsOriginal() {
	ctx, id := c.Context(), c.id("a")
	original, err := c.s.st.PrepareCommit(c.commitWithJob(id))
	if err != nil {
		c.Fatal(err)
	}
	onNextWrite(c.wire, "create", func(send wire.Request) ([]engine.Result, error) {
		if _, err := c.s.st.Settle(ctx, original.Unknown(nil)); err != nil {
			c.Error(err)
		}
		await(c, c.rivalInvoices().Remove(ctx, id))
		return send()
	})
	c.s.st.Apply(ctx, []*store.Write{original}, func(_ int, err error) { c.wantNoError(err) })
	c.wantGone(id, 1)
}

func (c *recordsCase) anAppliedCreationIsNotResent() {
	id := c.id("a")
	onNextWrite(c.wire, "create", func(send wire.Request) ([]engine.Result, error) {
		_, _ = send()
		c.deleteInSQL(id)
		return nil, wire.ErrLost
	})
	wantErr(c, c.s.Commit(c.Context(), c.commitWithJob(id)), store.ErrOutcomeUnknown)
	c.wantGone(id, 1)
}

func (c *recordsCase) aLateUpdateMissesTheNextExecution() {
	c.createRaw(c.definition, "a", `{"Number":1}`)
	byVersion := store.NewExecution(c.definition)
	byVersion.ID, byVersion.Version = c.id("a"), 1
	arrive := c.delayNextWrite("relist")
	await(c, c.s.Save(c.Context(), byVersion))
	await(c, c.invoices.Remove(c.Context(), byVersion.ID))
	c.createRaw(c.definition, "a", `{"Number":2}`)
	arrive()
	c.wantStored("a", `{"Number":2}`)
}

func (c *recordsCase) aLateDeletionMissesTheNextExecution() {
	c.createRaw(c.definition, "a", `{"Number":1}`)
	arrive := c.delayNextWrite("delete")
	if err := c.s.Sync().Delete(c.Context(), &store.Execution{ID: c.id("a"), Version: 1}); err != nil {
		c.Fatal(err)
	}
	c.createRaw(c.definition, "a", `{"Number":2}`)
	arrive()
	c.wantStored("a", `{"Number":2}`)
}

func TestACreationWhoseResponseIsLostReplacesAnExpiredRecord(t *testing.T) {
	runWithWrongClocks(t, map[string]func(*expiryCase){"invoice": func(c *expiryCase) {
		c.createUntil("a", -time.Hour)
		pass(time.Millisecond) // Creations in the same millisecond have the same tombstone.
		onNextWrite(c.wire, "create", func(send wire.Request) ([]engine.Result, error) {
			_, _ = send()
			return nil, wire.ErrLost
		})
		c.create("a", invoice{Number: 2})
		c.wantStored("a", `{"Number":2}`)
	}})
}

func TestACreationThatTheClusterHoldsUpIsAppliedOnce(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		cluster, open := newCluster(t)
		s := open()
		defer mustClose(t, s)
		c := &recordsCase{T: t, s: s, rival: s, invoices: RecordsOf[invoice](s, "token")}
		const delay = 20 * time.Second
		cluster.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute, Times: 1}, rqlitetest.Slow(delay, 0))
		began := time.Now()
		await(t, s.Commit(t.Context(), c.commitWithJob("a")))
		await(t, c.invoices.Remove(t.Context(), "a"))
		if took := time.Since(began); took >= delay {
			t.Fatalf("the commit has waited %v for its first request", took)
		}
		pass(delay)
		c.wantGone("a", 1)
	})
}
