package actor

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var errFunds = errors.New("insufficient funds")

// add returns a change that adds to the number, and refuses to make it negative.
func add(n int) func(*invoice, *store.Commit) error {
	return func(v *invoice, _ *store.Commit) error {
		if v.Number += n; v.Number < 0 {
			return errFunds
		}
		return nil
	}
}

// move returns a transaction that moves an amount from one record to another.
func move(records *Records[invoice], from, to string, amount int) func(*Tx) error {
	return func(tx *Tx) error {
		in := records.In(tx)
		if err := in.Update(to, add(amount)); err != nil {
			return err
		}
		return in.Update(from, add(-amount))
	}
}

func TestTransactOnEachEngine(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"all or nothing":          (*recordsCase).transactionsStoreAllOrNothing,
		"own changes":             (*recordsCase).aTransactionSeesItsOwnChanges,
		"effects":                 (*recordsCase).effectsArePartOfTheTransaction,
		"refused SQL":             (*recordsCase).refusedSQLFailsOnlyItsTransaction,
		"changed read":            (*recordsCase).aChangedReadRunsTheFunctionAgain,
		"loser in a batch":        (*recordsCase).aLoserLeavesNothingInItsBatch,
		"skips":                   (*recordsCase).skipsDiscardOnlyTheirOwnLevel,
		"misuse":                  (*recordsCase).misuseFailsTheTransaction,
		"limits":                  (*recordsCase).transactionsHaveLimits,
		"repeats":                 (*recordsCase).aRepeatedEventFailsTheTransaction,
		"repeated commit":         (*recordsCase).everyCommitRefusesARepeat,
		"remove":                  (*recordsCase).removeDeletesAnyVersion,
		"remove and create":       (*recordsCase).aRemovedIDCanBeUsedAgain,
		"absence keeps a stream":  (*recordsCase).anAbsentReadDeletesNothing,
		"lost response":           (*recordsCase).lostResponsesOnABusyRecordAreDecided,
		"transaction after save":  (*recordsCase).transactionsFollowUnawaitedSaves,
		"panic in a transaction":  (*recordsCase).aPanicFailsOnlyItsTransaction,
		"timer that is gone":      (*recordsCase).aMissingTimerFailsOnlyItsTransaction,
		"skipped repeat":          (*recordsCase).aSkippedChangeHandlesItsEvent,
		"ids from a counter":      (*recordsCase).idsMayDependOnACounter,
		"brief existence":         (*recordsCase).aBrieflyPresentRecordIsAConflict,
		"unreadable other record": (*recordsCase).invalidDataFailsOnlyItsTransaction,
	})
}

// createNumbers stores a record for each number, and returns their ids.
func (c *recordsCase) createNumbers(numbers ...int) (all []string) {
	c.Helper()
	for i, n := range numbers {
		all = append(all, c.create(fmt.Sprint(i), invoice{Number: n}).ID)
	}
	return all
}

// wantNumbers checks the records of createNumbers. A negative number stands for an absent record.
func (c *recordsCase) wantNumbers(want ...int) {
	c.Helper()
	got := make([]int, len(want))
	for i := range want {
		record, err := c.invoices.Load(c.Context(), c.id(fmt.Sprint(i))).Await(c.Context())
		got[i] = record.Value.Number
		if errors.Is(err, store.ErrNotFound) {
			got[i] = -1
		} else if err != nil {
			c.Fatal(err)
		}
	}
	if !slices.Equal(got, want) {
		c.Errorf("the numbers are %v, want %v", got, want)
	}
}

// emit adds a message for the case's own target.
func (c *recordsCase) emit(commit *store.Commit, id string) {
	commit.Emits = append(commit.Emits, store.Emit{Target: c.definition, Event: store.Event{ID: id}})
}

func (c *recordsCase) wantEmitted(want ...string) {
	c.Helper()
	var got []string
	for _, entry := range await(c, c.s.PendingOutbox(c.Context(), store.OutboxQuery{Limit: 1000})) {
		if entry.Target == c.definition {
			got = append(got, entry.Event.ID)
		}
	}
	if !slices.Equal(got, want) {
		c.Errorf("the outbox has %q, want %q", got, want)
	}
}

func (c *recordsCase) countRows(from string, args ...engine.Value) int64 {
	c.Helper()
	rows, err := query.Rows(c.Context(), c.rival.Sync(), "", "SELECT count(*) AS n FROM "+from, args...)
	if err != nil {
		c.Fatal(err)
	}
	return rows[0].Int(0)
}

func (c *recordsCase) transactionsStoreAllOrNothing() {
	ctx, id := c.Context(), c.createNumbers(10, 0)
	await(c, c.s.Transact(ctx, move(c.invoices, id[0], id[1], 3), id...))
	await(c, c.s.Transact(ctx, move(c.invoices, id[0], id[1], 2)))
	wantErr(c, c.s.Transact(ctx, move(c.invoices, id[0], id[1], 6)), errFunds)
	wantErr(c, c.s.Transact(ctx, move(c.invoices, c.id("missing"), id[1], 1)), store.ErrNotFound)
	await(c, c.s.Transact(ctx, move(c.invoices, id[0], id[0], 4), id[0], id[0]))
	await(c, c.s.Transact(ctx, func(*Tx) error { return nil }))
	c.wantNumbers(5, 5)
}

func (c *recordsCase) aTransactionSeesItsOwnChanges() {
	id := c.createNumbers(1, 2)
	other := RecordsOf[invoice](c.s, c.definition+" too")
	var seen []string
	await(c, c.s.Transact(c.Context(), func(tx *Tx) error {
		in := c.invoices.In(tx)
		err := errors.Join(in.Update(id[0], add(10)), in.Remove(id[1]), other.In(tx).Upsert(c.id("new"), add(7)))
		changed, _ := in.Load(id[0])
		_, removed := in.Load(id[1])
		created, _ := other.In(tx).Load(c.id("new"))
		_, foreign := in.Load(c.id("new"))
		seen = []string{fmt.Sprint(changed.Value.Number, created.Value.Number, errors.Is(removed, store.ErrNotFound), errors.Is(foreign, store.ErrNotFound))}
		return err
	}))
	if seen[0] != "11 7 true true" {
		c.Errorf("the function saw %s", seen[0])
	}
	c.wantNumbers(11, -1)
	c.wantStored("new", `{"Number":7}`)
}

func (c *recordsCase) effectsArePartOfTheTransaction() {
	ctx, id := c.Context(), c.createNumbers(0, 0)
	if err := c.s.Sync().Engine().Define(ctx, []string{"CREATE TABLE IF NOT EXISTS words(word TEXT)"}); err != nil {
		c.Fatal(err)
	}
	step := func(word string, timer store.TimerOp) func(*invoice, *store.Commit) error {
		return func(_ *invoice, commit *store.Commit) error {
			c.emit(commit, word)
			commit.Timers = []store.TimerOp{timer}
			commit.Labels = []store.Label{{Name: "word", Value: word}}
			commit.Sends = []store.Send{{DefinitionID: c.definition, ExecutionID: "job", Event: store.Event{ID: word}}}
			commit.Exec("UPDATE words SET word=word||?", word)
			return nil
		}
	}
	steps := func(result error) func(*Tx) error {
		return func(tx *Tx) error {
			in := c.invoices.In(tx)
			return errors.Join(
				in.Update(id[0], func(_ *invoice, commit *store.Commit) error { commit.Exec("INSERT INTO words VALUES('')"); return nil }),
				in.Update(id[1], step("a", store.Schedule("kept", time.Unix(1, 0)))),
				in.Update(id[0], step("b", store.Schedule("cancelled", time.Unix(1, 0)))),
				in.Update(id[1], step("c", store.Schedule("kept", time.Unix(2, 0)))),
				in.Update(id[0], step("d", store.CancelTimer("cancelled"))),
				result)
		}
	}
	wantErr(c, c.s.Transact(ctx, steps(errFunds)), errFunds)
	await(c, c.s.Transact(ctx, steps(nil)))
	c.wantEmitted("a", "b", "c", "d")
	var sent []string
	for _, e := range await(c, c.s.Inbox(ctx, store.InboxQuery{})) {
		if e.DefinitionID == c.definition {
			sent = append(sent, e.Event.ID)
		}
	}
	own := []engine.Value{engine.Text(id[0]), engine.Text(id[1])}
	got := fmt.Sprint(sent, c.countRows("words WHERE word='abcd'"), c.countRows("words"),
		c.countRows("timers WHERE execution_id IN (?,?)", own...), c.countRows("timers WHERE path='kept' AND fire_at=2"),
		c.countRows("quorate_labels WHERE name='word' AND value IN ('c','d')"))
	if want := "[a b c d] 1 1 1 1 2"; got != want {
		c.Errorf("got %s, want %s", got, want)
	}
}

func (c *recordsCase) refusedSQLFailsOnlyItsTransaction() {
	ctx, id := c.Context(), c.createNumbers(100, 0)
	release := c.holdReads()
	var futures []*DoneFuture
	for i := range 40 {
		futures = append(futures, c.s.Transact(ctx, func(tx *Tx) error {
			return errors.Join(move(c.invoices, id[0], id[1], 1)(tx), c.invoices.In(tx).Update(id[1], func(_ *invoice, commit *store.Commit) error {
				if i == 25 {
					commit.Exec("INSERT INTO no_such_table VALUES(1)")
				}
				return nil
			}))
		}, id...))
	}
	release()
	for i, f := range futures {
		if i == 25 {
			wantErr(c, f, engine.ErrNotApplied)
		} else {
			await(c, f)
		}
	}
	c.wantNumbers(61, 39)
}

// A rival changes what the function has only read, or found absent, before the commit.
func (c *recordsCase) aChangedReadRunsTheFunctionAgain() {
	ctx, id := c.Context(), c.createNumbers(0, 0)
	rivals := RecordsOf[invoice](c.rival, c.definition)
	changes := []func(){
		func() { await(c, rivals.Update(ctx, id[1], add(1))) },
		func() { await(c, rivals.Remove(ctx, id[1])) },
		func() { await(c, rivals.Save(ctx, Record[invoice]{ID: id[1], Value: invoice{Number: 5}})) },
	}
	var seen []int
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		in := c.invoices.In(tx)
		read, err := in.Load(id[1])
		if errors.Is(err, store.ErrNotFound) {
			read.Value.Number = -1
		}
		if run := len(seen); run < len(changes) {
			changes[run]()
		}
		seen = append(seen, read.Value.Number)
		return errors.Join(in.Update(id[0], add(read.Value.Number+10)), in.Upsert(c.id("2"), add(1)))
	}, id[0], id[1], c.id("2")))
	if !slices.Equal(seen, []int{0, 1, -1, 5}) {
		c.Errorf("the runs saw %v", seen)
	}
	c.wantNumbers(15, 5, 1)
}

// Transactions share a request, and some lose by a change, a read or a creation. The second round uses the conditional form.
func (c *recordsCase) aLoserLeavesNothingInItsBatch() {
	const transactions = 12
	ctx, rivals := c.Context(), RecordsOf[invoice](c.rival, c.definition)
	var want []string
	for round := range 2 {
		held := make(chan struct{})
		c.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) { <-held; return send() })
		var futures []*DoneFuture
		var runs atomic.Int64
		var sets [][]string
		for i := range transactions {
			set := ids(c.id(fmt.Sprint(round, "-", i)), 5) // two changed, one read, one created and one absent
			createAll(c, rivals, set[:3])
			sets = append(sets, set)
			isFirstRun := true
			futures = append(futures, c.s.Transact(ctx, func(tx *Tx) error {
				if !isFirstRun {
					return errFunds
				}
				isFirstRun = false
				defer runs.Add(1)
				in := c.invoices.In(tx)
				_, _ = in.Load(set[2])
				_, _ = in.Load(set[4])
				return errors.Join(in.Update(set[0], add(1)), in.Remove(set[1]), in.Upsert(set[3], func(_ *invoice, commit *store.Commit) error {
					c.emit(commit, set[3])
					return nil
				}))
			}, set...))
		}
		for runs.Load() < transactions {
			runtime.Gosched()
		}
		for i, set := range sets {
			if i%2 == 1 {
				await(c, rivals.Upsert(ctx, set[i/2%len(set)], add(100)))
			}
		}
		close(held)
		for i, set := range sets {
			numbers := []int{1, -1, 0, 0, -1}
			if i%2 == 1 {
				wantErr(c, futures[i], errFunds)
				numbers = []int{0, 0, 0, -1, -1}
				numbers[i/2%len(set)] = 100
			} else {
				await(c, futures[i])
				want = append(want, set[3])
			}
			for k, id := range set {
				record, err := rivals.Load(ctx, id).Await(ctx)
				if isAbsent := errors.Is(err, store.ErrNotFound); isAbsent != (numbers[k] < 0) || !isAbsent && record.Value.Number != numbers[k] {
					c.Errorf("%s is %+v, %v; want %d", id, record.Value, err, numbers[k])
				}
			}
		}
	}
	if n := c.countRows("outbox WHERE target_id=?", engine.Text(c.definition)); n != int64(len(want)) {
		c.Errorf("%d messages for %d winners", n, len(want))
	}
	if n := c.countRows("executions WHERE definition_id=''"); n > 0 {
		c.Errorf("%d placeholders are left", n)
	}
}

func createAll(t testing.TB, records *Records[invoice], ids []string) {
	t.Helper()
	var saves []*CommitFuture
	for _, id := range ids {
		saves = append(saves, records.Save(t.Context(), Record[invoice]{ID: id}))
	}
	if _, err := AwaitAll(t.Context(), saves...); err != nil {
		t.Fatal(err)
	}
}

func (c *recordsCase) skipsDiscardOnlyTheirOwnLevel() {
	ctx, id := c.Context(), c.createNumbers(0, 0, 0)
	skip := func(v *invoice, _ *store.Commit) error { v.Number = 99; return store.ErrSkip }
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		in := c.invoices.In(tx)
		_ = in.Update(id[2], add(-1)) // The function ignores that this change is refused.
		return errors.Join(in.Update(id[0], add(1)), in.Update(id[1], skip), in.Upsert(c.id("3"), skip))
	}))
	await(c, c.s.Transact(ctx, func(tx *Tx) error { return errors.Join(c.invoices.In(tx).Update(id[0], add(1)), store.ErrSkip) }, id[0]))
	c.wantNumbers(1, 0, 0, -1)
}

func (c *recordsCase) misuseFailsTheTransaction() {
	ctx, id := c.Context(), c.createNumbers(0, 0)
	trace := func(_ *invoice, commit *store.Commit) error { commit.Trace = &store.Object{}; return nil }
	var escaped *Tx
	for _, misuse := range []func(*Tx, TxRecords[invoice]){
		func(_ *Tx, in TxRecords[invoice]) {
			_ = in.Update(id[1], func(*invoice, *store.Commit) error { _ = in.Update(id[1], add(1)); return nil })
		},
		func(_ *Tx, in TxRecords[invoice]) { _, _ = in.Remove(id[1]), in.Upsert(id[1], add(1)) },
		func(_ *Tx, in TxRecords[invoice]) { _, _ = in.Update(id[1], trace), in.Update(id[1], trace) },
		func(tx *Tx, _ TxRecords[invoice]) {
			_, _ = RecordsOf[invoice](c.rival, c.definition).In(tx).Load(id[1])
		},
	} {
		wantErr(c, c.s.Transact(ctx, func(tx *Tx) error {
			escaped = tx
			err := c.invoices.In(tx).Update(id[0], add(1))
			misuse(tx, c.invoices.In(tx))
			return err
		}), store.ErrInvalid)
	}
	checkErr(c, c.invoices.In(escaped).Update(id[0], add(1)), store.ErrInvalid)
	wantErr(c, c.s.Transact(ctx, nil), store.ErrInvalid)
	wantErr(c, c.s.Transact(ctx, move(c.invoices, id[0], "", 0)), store.ErrInvalid)
	wantErr(c, c.s.Transact(ctx, move(c.invoices, id[0], id[1], 0), ""), store.ErrInvalid)
	c.wantNumbers(0, 0)
}

func (c *recordsCase) transactionsHaveLimits() {
	ctx, all := c.Context(), ids(c.id("many"), maxTransactionIDs+1)
	upsert := func(ids []string, fn func(*invoice, *store.Commit) error) func(*Tx) error {
		return func(tx *Tx) error {
			for _, id := range ids {
				_ = c.invoices.In(tx).Upsert(id, fn)
			}
			return nil
		}
	}
	wantErr(c, c.s.Transact(ctx, upsert(all, add(1))), store.ErrTooLarge, store.ErrInvalid)
	wantErr(c, c.s.Transact(ctx, upsert(all[:1], add(1)), all...), store.ErrTooLarge)
	large := strings.Repeat("x", 12<<20)
	wantErr(c, c.s.Transact(ctx, upsert(all[:3], func(v *invoice, _ *store.Commit) error {
		v.Lines = []invoiceLine{{large}}
		return nil
	})), store.ErrTooLarge)
	if page := await(c, c.invoices.List(ctx, store.ListQuery{})); len(page.Items) > 0 {
		c.Errorf("%d records were stored", len(page.Items))
	}
	await(c, c.s.Transact(ctx, upsert(all[1:], add(1))))
	if n := c.countRows("executions WHERE definition_id=?", engine.Text(c.definition)); n != maxTransactionIDs {
		c.Errorf("%d records were stored", n)
	}
}

func (c *recordsCase) aRepeatedEventFailsTheTransaction() {
	ctx, id := c.Context(), c.createNumbers(3, 0, 0)
	pay := func(event, to string) *DoneFuture {
		return c.s.Transact(ctx, func(tx *Tx) error {
			in := c.invoices.In(tx)
			once := func(n int) func(*invoice, *store.Commit) error {
				return func(v *invoice, commit *store.Commit) error { commit.ProcessedEvent = event; return add(n)(v, commit) }
			}
			if err := in.Update(id[0], once(-2)); errors.Is(err, errFunds) {
				return in.Update(id[2], add(1)) // It counts the declined payments, and a repeat is none.
			}
			return in.Update(to, once(2))
		}, id...)
	}
	await(c, pay("to itself", id[0]))
	await(c, pay("first", id[1]))
	wantErr(c, pay("first", id[1]), store.ErrGone)
	await(c, pay("second", id[1]))
	c.wantNumbers(1, 2, 1)

	await(c, c.invoices.Update(ctx, id[0], add(100)))
	release := c.holdReads()
	futures := []*DoneFuture{pay("third", id[1]), pay("first", id[1]), pay("third", id[1]), pay("fourth", id[1])}
	release()
	await(c, futures[0])
	wantErr(c, futures[1], store.ErrGone)
	wantErr(c, futures[2], store.ErrGone)
	await(c, futures[3])
	c.wantNumbers(97, 6, 1)
}

func (c *recordsCase) everyCommitRefusesARepeat() {
	ctx := c.Context()
	c.createNumbers(0)
	commit := func() *store.Commit {
		record := c.load("0")
		record.Value.Number++
		commit, err := c.invoices.NewCommit(record)
		if err != nil {
			c.Fatal(err)
		}
		commit.ProcessedEvent = "payment"
		return commit
	}
	await(c, c.s.Commit(ctx, commit()))
	wantErr(c, c.s.Commit(ctx, commit()), store.ErrGone)
	_, err := c.s.Sync().Commit(ctx, commit())
	checkErr(c, err, store.ErrGone)
	c.wantNumbers(1)
}

func (c *recordsCase) removeDeletesAnyVersion() {
	ctx, id := c.Context(), c.createNumbers(0)[0]
	own := engine.Text(id)
	effects := func(_ *invoice, commit *store.Commit) error {
		commit.ProcessedEvent = store.NewID()
		commit.Labels = []store.Label{{Name: "removed", Value: "soon"}}
		commit.Timers = []store.TimerOp{store.Schedule(store.NewID(), time.Unix(1, 0))}
		commit.Sends = []store.Send{{DefinitionID: c.definition, ExecutionID: id, Event: store.Event{ID: store.NewID()}}}
		commit.Spawns = []store.Spawn{{ChildID: store.NewID()}}
		c.emit(commit, "stays")
		return nil
	}
	await(c, c.invoices.Update(ctx, id, effects))
	release := c.holdReads()
	update := c.invoices.Update(ctx, id, effects)
	first, second := c.invoices.Remove(ctx, id), c.invoices.Remove(ctx, id)
	release()
	await(c, update)
	await(c, first)
	wantErr(c, second, store.ErrNotFound)
	for _, table := range []string{"processed_events", "timers", "quorate_labels", "quorate_inbox"} {
		if n := c.countRows(table+" WHERE execution_id=?", own); n > 0 {
			c.Errorf("%d rows are left in %s", n, table)
		}
	}
	if n := c.countRows("spawns WHERE parent_id=?", own); n > 0 {
		c.Errorf("%d spawns are left", n)
	}
	c.wantEmitted("stays", "stays")

	c.createRaw("another", "foreign", `{}`)
	wantErr(c, c.invoices.Remove(ctx, c.id("foreign")), store.ErrNotFound)
	c.wantStored("foreign", `{}`)
	c.createRaw(c.definition, "unfit", `{"Number":"text"}`)
	await(c, c.invoices.Remove(ctx, c.id("unfit")))
	wantErr(c, RecordsOf[invoice](c.s, "").Remove(ctx, id), store.ErrInvalid)
}

func (c *recordsCase) aRemovedIDCanBeUsedAgain() {
	ctx, id := c.Context(), c.createNumbers(5)[0]
	once := func(v *invoice, commit *store.Commit) error { commit.ProcessedEvent = "e"; v.Number++; return nil }
	release := c.holdReads()
	before, removal, after := c.invoices.Update(ctx, id, once), c.invoices.Remove(ctx, id), c.invoices.Upsert(ctx, id, once)
	release()
	await(c, removal)
	if got := []int{await(c, before).Number, await(c, after).Number}; !slices.Equal(got, []int{6, 1}) {
		c.Errorf("the updates gave %v", got)
	}
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		return errors.Join(c.invoices.In(tx).Upsert(c.id("1"), add(1)), c.invoices.In(tx).Remove(c.id("1")))
	}))
	c.wantNumbers(1, -1)
}

// A running job has a stream before it has an execution.
func (c *recordsCase) anAbsentReadDeletesNothing() {
	ctx, id, job := c.Context(), c.createNumbers(0)[0], engine.Text(c.id("job"))
	insert := `INSERT INTO quorate_streams(execution_id,place,next_place,scope,token,entry) VALUES(?,1,2,0,'t','{}')`
	if _, err := c.s.Sync().Engine().Exec(ctx, []engine.Statement{{SQL: insert, Args: []engine.Value{job}}}); err != nil {
		c.Fatal(err)
	}
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		_, _ = c.invoices.In(tx).Load(c.id("job"))
		return c.invoices.In(tx).Update(id, add(1))
	}))
	if n := c.countRows("quorate_streams WHERE execution_id=?", job); n != 1 {
		c.Errorf("the stream has %d rows", n)
	}
}

// Before the sender can look, a rival overwrites what the row shows of the commit.
func (c *recordsCase) lostResponsesOnABusyRecordAreDecided() {
	if c.s.Sync().Traits().Name == "sqlite" {
		c.Skip("a file loses no response")
	}
	ctx, id := c.Context(), c.createNumbers(0)[0]
	rivals := RecordsOf[invoice](c.rival, c.definition)
	overwrite := func() {
		for range 3 {
			await(c, rivals.Update(ctx, id, add(100)))
		}
	}
	var late []wire.Request
	for _, fault := range []func(wire.Request){
		func(send wire.Request) { _, _ = send(); overwrite() },
		func(send wire.Request) { overwrite(); _, _ = send() },
		func(wire.Request) { overwrite() },
		func(send wire.Request) { late = append(late, send) },
	} {
		c.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			c.wire.OnWrite(nil)
			fault(send)
			return nil, wire.ErrLost
		})
		await(c, c.invoices.Update(ctx, id, add(1)))
	}
	c.wantNumbers(904)

	c.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		c.wire.OnWrite(nil)
		late = append(late, send)
		return nil, wire.ErrLost
	})
	await(c, c.invoices.Upsert(ctx, c.id("1"), add(1)))
	await(c, c.invoices.Remove(ctx, c.id("1")))
	for _, send := range late {
		_, err := send()
		checkErr(c, err, engine.ErrNotApplied)
	}
	c.wantNumbers(904, -1)
}

func (c *recordsCase) transactionsFollowUnawaitedSaves() {
	ctx := c.Context()
	for i := range 20 {
		from, to := c.id(fmt.Sprint("from", i)), c.id(fmt.Sprint("to", i))
		c.invoices.Save(ctx, Record[invoice]{ID: from, Value: invoice{Number: 1}})
		c.invoices.Save(ctx, Record[invoice]{ID: to})
		moved := c.s.Transact(ctx, move(c.invoices, from, to, 1), from, to)
		after := c.invoices.Update(ctx, to, add(-1))
		await(c, moved)
		await(c, after)
	}
}

func (c *recordsCase) aPanicFailsOnlyItsTransaction() {
	ctx, id := c.Context(), c.createNumbers(10, 0)
	release := c.holdReads()
	var futures []*DoneFuture
	for _, end := range []func(){func() {}, func() { panic("boom") }, func() {}, runtime.Goexit, func() {}} {
		futures = append(futures, c.s.Transact(ctx, func(tx *Tx) error {
			err := move(c.invoices, id[0], id[1], 1)(tx)
			end()
			return err
		}, id...))
	}
	release()
	for i, f := range futures {
		_, err := f.Await(context.Background())
		if _, hasPanicked := errors.AsType[*PanicError](err); hasPanicked != (i%2 == 1) || !hasPanicked && err != nil {
			c.Errorf("transaction %d: %v", i, err)
		}
	}
	// A panic that follows from an ignored error belongs to a run that is discarded.
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		record, _ := c.invoices.In(tx).Load(id[0])
		return c.invoices.In(tx).Update(id[1], add(70/record.Value.Number))
	}))
	c.wantNumbers(7, 13)
}

func (c *recordsCase) aMissingTimerFailsOnlyItsTransaction() {
	ctx, id := c.Context(), c.createNumbers(0, 0)
	await(c, c.invoices.Update(ctx, id[0], func(_ *invoice, commit *store.Commit) error {
		commit.Timers = []store.TimerOp{store.Schedule("due", time.Unix(1, 0))}
		return nil
	}))
	fire := func(tx *Tx) error {
		return errors.Join(c.invoices.In(tx).Update(id[1], add(1)), c.invoices.In(tx).Update(id[0], func(_ *invoice, commit *store.Commit) error {
			commit.Fires = []store.Timer{{ExecutionID: id[0], Path: "due", FireAt: time.Unix(1, 0)}}
			return store.ErrSkip
		}))
	}
	release := c.holdReads()
	first, second := c.s.Transact(ctx, fire, id...), c.s.Transact(ctx, fire, id...)
	other := c.s.Transact(ctx, move(c.invoices, id[1], id[0], 1), id...)
	release()
	await(c, first)
	wantErr(c, second, store.ErrGone)
	await(c, other)
	c.wantNumbers(1, 0)
}

func (c *recordsCase) invalidDataFailsOnlyItsTransaction() {
	ctx, id := c.Context(), c.createNumbers(5, 5, 0)
	spoil := engine.Statement{SQL: `UPDATE executions SET data='{"context' WHERE id=?`, Args: []engine.Value{engine.Text(id[1])}}
	if _, err := c.s.Sync().Engine().Exec(ctx, []engine.Statement{spoil}); err != nil {
		c.Fatal(err)
	}
	release := c.holdReads()
	bad, good := c.s.Transact(ctx, move(c.invoices, id[1], id[2], 1), id...), c.s.Transact(ctx, move(c.invoices, id[0], id[2], 1), id...)
	release()
	wantErr(c, bad, store.ErrInvalidData)
	await(c, good)
	c.wantStored("2", `{"Number":1}`)
}
