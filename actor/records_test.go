package actor

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type invoice struct {
	Number int
	Lines  []invoiceLine  `json:",omitempty"`
	Taxes  map[string]int `json:",omitempty"`
}

type invoiceLine struct{ Item string }

// newerInvoice is invoice in a later version of the program.
type newerInvoice struct {
	Number   int
	Currency string
	Lines    []newerInvoiceLine
}

type newerInvoiceLine struct{ Item, Size string }

func nextNumber(v *invoice, _ *store.Commit) error {
	v.Number++
	return nil
}

// recordsCase is one test of typed records. The cases share a database, so each has its own definition, which is also
// the prefix of its ids.
type recordsCase struct {
	*testing.T
	s, rival   *Store
	wire       *wire.Wire // carries the requests of s
	definition string
	invoices   *Records[invoice]
}

func (c *recordsCase) id(name string) string { return c.definition + "/" + name }

// create stores a record, and returns it as loaded.
func (c *recordsCase) create(name string, v invoice) Record[invoice] {
	c.Helper()
	await(c, c.invoices.Save(c.Context(), Record[invoice]{ID: c.id(name), Value: v}))
	return c.load(name)
}

func (c *recordsCase) load(name string) Record[invoice] {
	c.Helper()
	return await(c, c.invoices.Load(c.Context(), c.id(name)))
}

// createRaw stores an execution of a definition with an untyped call.
func (c *recordsCase) createRaw(definition, name, context string) {
	c.Helper()
	e := store.NewExecution(definition)
	e.ID = c.id(name)
	var err error
	if e.Context, err = store.ParseObject(context); err != nil {
		c.Fatal(err)
	}
	await(c, c.s.Save(c.Context(), e))
}

func (c *recordsCase) wantStored(name, context string) {
	c.Helper()
	e, err := c.s.Load(c.Context(), c.id(name)).Await(c.Context())
	if err != nil {
		c.Fatal(err)
	}
	if e.Context.Raw() != context {
		c.Errorf("%s has %s, want %s", name, e.Context.Raw(), context)
	}
}

// holdReads delays the reads of s until release is called, so that the updates submitted meanwhile share a commit.
func (c *recordsCase) holdReads() (release func()) {
	released := make(chan struct{})
	c.wire.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		<-released
		return send()
	})
	return func() { close(released) }
}

func TestRecordsOnEachEngine(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"save creates":              (*recordsCase).saveCreates,
		"save checks the version":   (*recordsCase).saveChecksTheVersion,
		"one edit per version":      (*recordsCase).oneEditPerVersion,
		"delete":                    (*recordsCase).deleteChecksTheVersion,
		"new commit":                (*recordsCase).newCommitTakesEffects,
		"other fields":              (*recordsCase).otherFieldsStay,
		"two versions of a type":    (*recordsCase).twoVersionsOfAType,
		"unknown fields in a map":   (*recordsCase).mapEntriesKeepUnknownFields,
		"unstorable values":         (*recordsCase).unstorableValuesAreRefused,
		"own results":               (*recordsCase).updatesGetTheirOwnResults,
		"upsert":                    (*recordsCase).upsertCreates,
		"upsert loses a race":       (*recordsCase).upsertLosesARace,
		"one upsert sees version 0": (*recordsCase).onlyTheCreatorSeesVersionZero,
		"copies":                    (*recordsCase).copiesKeepUnknownFields,
		"removed field":             (*recordsCase).aRemovedFieldCanBeCleared,
		"invalid updates":           (*recordsCase).invalidUpdatesFailAlone,
		"another definition":        (*recordsCase).anotherDefinitionIsLeftAlone,
		"invalid data":              (*recordsCase).invalidDataHidesNoOtherRecord,
		"panics":                    (*recordsCase).panicsFailTheirOwnCall,
		"pages":                     (*recordsCase).pagesTakeOneRequest,
		"large records in a page":   (*recordsCase).largeRecordsAreListedInOrder,
		"rollback in a page":        (*recordsCase).aListReportsARollback,
		"changes during a list":     (*recordsCase).changesDuringAList,
		"results share no memory":   (*recordsCase).resultsShareNoMemory,
		"own states":                (*recordsCase).untypedUpdatesGetTheirOwnStates,
		"version check in updates":  (*recordsCase).oneUpdatePassesAVersionCheck,
		"update after save":         (*recordsCase).updatesFollowUnawaitedSaves,
		"recreation":                (*recordsCase).oldVersionsDoNotMatchANewRecord,
		"repeated events":           (*recordsCase).repeatedEventsFailAlone,
		"one-time token":            (*recordsCase).oneDeleteSucceeds,
		"many deletes":              (*recordsCase).eachDeleteHasItsOwnResult,
		"maps and untyped contexts": (*recordsCase).mapsAndObjectsAreValues,
	})
}

func runOnEachEngine(t *testing.T, cases map[string]func(*recordsCase)) {
	for name, source := range chainEngines {
		t.Run(name, func(t *testing.T) {
			if name != "sqlite" {
				testkit.Slow(t)
			}
			eng, err := source(t)(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			defer eng.Close()
			w := &wire.Wire{Engine: eng}
			s, rival := newStore(t, w), newStore(t, eng)
			defer mustClose(t, s)
			defer mustClose(t, rival)
			for definition, test := range cases {
				t.Run(definition, func(t *testing.T) {
					defer w.OnRead(nil)
					defer w.OnWrite(nil)
					test(&recordsCase{t, s, rival, w, definition, RecordsOf[invoice](s, definition)})
				})
			}
		})
	}
}

func (c *recordsCase) saveCreates() {
	ctx := c.Context()
	fresh := Record[invoice]{Value: invoice{Number: 7}}
	first, second := await(c, c.invoices.Save(ctx, fresh)), await(c, c.invoices.Save(ctx, fresh))
	if first.ID == "" || first.ID == second.ID {
		c.Errorf("the generated ids are %q and %q", first.ID, second.ID)
	}
	if got := await(c, c.invoices.Load(ctx, first.ID)); got.ID != first.ID || got.Version != first.Version || got.Value.Number != 7 {
		c.Errorf("loaded %+v", got)
	}
	original := c.create("a", invoice{Number: 1})
	wantErr(c, c.invoices.Save(ctx, Record[invoice]{ID: original.ID}), store.ErrConflict)
	c.wantStored("a", `{"Number":1}`)

	original.ID, original.Version = c.id("copy"), 0
	await(c, c.invoices.Save(ctx, original))
	c.wantStored("copy", `{"Number":1}`)
	wantErr(c, c.invoices.Load(ctx, c.id("missing")), store.ErrNotFound)
}

// misusesOf returns variants of a loaded record that Save and Delete refuse, and the error for each.
func (c *recordsCase) misusesOf(loaded Record[invoice]) (records []Record[invoice], errs []error) {
	for _, version := range []int64{-1, 0, loaded.Version - 1, loaded.Version + 1} {
		changed := loaded
		changed.Version = version
		records, errs = append(records, changed), append(errs, store.ErrConflict)
	}
	moved := loaded
	moved.ID = c.create("other", invoice{}).ID
	built := Record[invoice]{ID: loaded.ID, Version: loaded.Version}
	return append(records, moved, built), append(errs, store.ErrInvalid, store.ErrInvalid)
}

func (c *recordsCase) saveChecksTheVersion() {
	ctx := c.Context()
	stale := c.create("a", invoice{Number: 1})
	stale.Value.Number = 2
	if done := await(c, c.invoices.Save(ctx, stale)); done.Version != stale.Version+1 {
		c.Errorf("saved version %d", done.Version)
	}
	wantErr(c, c.invoices.Save(ctx, stale), store.ErrConflict)
	stale.Version++ // This is the stored version, so the error must not claim that the database has another.
	if err := wantErr(c, c.invoices.Save(ctx, stale), store.ErrConflict); !strings.Contains(fmt.Sprint(err), "when the record was loaded") {
		c.Errorf("the error is %q", err)
	}
	records, errs := c.misusesOf(c.load("a"))
	for i, record := range records {
		wantErr(c, c.invoices.Save(ctx, record), errs[i])
		checkErr(c, errOf(c.invoices.NewCommit(record)), errs[i])
	}
	c.wantStored("a", `{"Number":2}`)
}

func (c *recordsCase) oneEditPerVersion() {
	ifMatch := c.create("a", invoice{}).Version
	errs := make([]error, 5)
	var wg sync.WaitGroup
	for i := range errs {
		wg.Go(func() {
			record := c.load("a")
			record.Version = ifMatch
			record.Value.Number = 10 + i
			errs[i] = errOf(c.invoices.Save(c.Context(), record).Await(c.Context()))
		})
	}
	wg.Wait()
	winner := slices.Index(errs, nil)
	c.wantStored("a", fmt.Sprintf(`{"Number":%d}`, 10+winner))
	for i, err := range errs {
		if i != winner {
			checkErr(c, err, store.ErrConflict)
		}
	}
}

func (c *recordsCase) deleteChecksTheVersion() {
	ctx := c.Context()
	stale := c.create("a", invoice{})
	await(c, c.invoices.Update(ctx, stale.ID, nextNumber))
	checkErr(c, c.invoices.Delete(ctx, stale), store.ErrConflict)
	checkErr(c, c.invoices.Delete(ctx, Record[invoice]{ID: stale.ID}), store.ErrInvalid)
	current := c.load("a")
	records, errs := c.misusesOf(current)
	for i, record := range records {
		checkErr(c, c.invoices.Delete(ctx, record), errs[i])
	}
	c.wantStored("a", `{"Number":1}`)

	if err := c.invoices.Delete(ctx, current); err != nil {
		c.Error(err)
	}
	checkErr(c, c.invoices.Delete(ctx, current), store.ErrNotFound)
	wantErr(c, c.invoices.Save(ctx, current), store.ErrConflict)
	current.Version = 0
	wantErr(c, c.invoices.Save(ctx, current), store.ErrConflict)
	wantErr(c, c.invoices.Load(ctx, current.ID), store.ErrNotFound)

	// Another definition takes the id.
	c.createRaw("successor", "a", `{"kept":true}`)
	checkErr(c, c.invoices.Delete(ctx, stale), store.ErrConflict)
	wantErr(c, c.invoices.Save(ctx, stale), store.ErrConflict)
	c.wantStored("a", `{"kept":true}`)
}

func (c *recordsCase) newCommitTakesEffects() {
	ctx := c.Context()
	labels := []store.Label{{Name: "customer", Value: c.definition}}
	commit, err := c.invoices.NewCommit(Record[invoice]{ID: c.id("a"), Value: invoice{Number: 1}})
	if err != nil {
		c.Fatal(err)
	}
	commit.Labels = labels
	commit.Timers = []store.TimerOp{store.Schedule("due", time.Unix(1, 0))}
	request, future, err := c.s.PrepareCommit(ctx, commit)
	if err != nil {
		c.Fatal(err)
	}
	c.s.Mailbox() <- request
	await(c, future)
	c.create("unlabelled", invoice{})
	page := await(c, c.invoices.List(ctx, store.ListQuery{Labels: labels}))
	if len(page.Items) != 1 || page.Items[0].Value.Number != 1 {
		c.Fatalf("listed %+v", page)
	}

	// A change to one commit reaches neither the record nor its next commit.
	if commit, err = c.invoices.NewCommit(page.Items[0]); err != nil {
		c.Fatal(err)
	}
	commit.Execution.Status = store.StatusDone
	if saved := await(c, c.invoices.Save(ctx, page.Items[0])).Execution(); saved.Status != store.StatusPending {
		c.Errorf("the status is %s", saved.Status)
	}

	due := await(c, c.s.DueTimers(ctx, store.TimerQuery{}))
	fire := func(v *invoice, commit *store.Commit) error {
		commit.Fires = due
		return nextNumber(v, commit)
	}
	await(c, c.invoices.Update(ctx, c.id("a"), fire))
	wantErr(c, c.invoices.Update(ctx, c.id("a"), fire), store.ErrGone)
	c.wantStored("a", `{"Number":2}`)
}

func (c *recordsCase) otherFieldsStay() {
	ctx := c.Context()
	var e store.Execution
	document := `{"id":%q,"definition_id":%q,"status":"RUNNING","outcome":"o","history":{"h":1},"priority":3,"foreign":1e400,"context":{"Number":1}}`
	if err := e.UnmarshalJSON(fmt.Appendf(nil, document, c.id("a"), c.definition)); err != nil {
		c.Fatal(err)
	}
	await(c, c.s.Save(ctx, &e))
	want := await(c, c.s.Load(ctx, e.ID))
	await(c, c.invoices.Save(ctx, c.load("a")))
	await(c, c.invoices.Update(ctx, e.ID, nextNumber))
	await(c, c.invoices.Upsert(ctx, e.ID, nextNumber))
	want.Version = 4
	if err := want.Context.Set("Number", 3); err != nil {
		c.Fatal(err)
	}
	wantText, _ := want.MarshalJSON()
	if got, err := await(c, c.s.Load(ctx, e.ID)).MarshalJSON(); err != nil || string(got) != string(wantText) {
		c.Errorf("stored %s, %v; want %s", got, err, wantText)
	}
}

func (c *recordsCase) twoVersionsOfAType() {
	ctx := c.Context()
	value := newerInvoice{Number: 1, Currency: "EUR", Lines: []newerInvoiceLine{{"shirt", "L"}}}
	await(c, RecordsOf[newerInvoice](c.rival, c.definition).Save(ctx, Record[newerInvoice]{ID: c.id("a"), Value: value}))

	record := c.load("a")
	record.Value.Lines = append(record.Value.Lines, invoiceLine{"tea"})
	await(c, c.invoices.Save(ctx, record))
	await(c, c.invoices.Update(ctx, record.ID, nextNumber))
	const stored = `{"Number":2,"Currency":"EUR","Lines":[{"Item":"shirt","Size":"L"},{"Item":"tea"}]}`
	c.wantStored("a", stored)

	err := wantErr(c, c.invoices.Update(ctx, record.ID, func(v *invoice, _ *store.Commit) error {
		slices.Reverse(v.Lines)
		return nil
	}), store.ErrInvalid)
	if text := fmt.Sprint(err); !strings.Contains(text, "Lines.Size") || strings.Contains(text, "handler") {
		c.Errorf("the error is %q", text)
	}
	c.wantStored("a", stored)
}

func (c *recordsCase) copiesKeepUnknownFields() {
	const original = `{"Number":1,"Currency":"EUR","Lines":[{"Item":"shirt","Size":"L"}]}`
	const copied = `{"Number":2,"Currency":"EUR","Lines":[{"Item":"shirt","Size":"L"}]}`
	c.createRaw(c.definition, "a", original)
	record := c.load("a")
	record.Version = 0
	record.Value.Number = 2
	for name, definition := range map[string]string{"copy": c.definition, "archived": "archive"} {
		record.ID = c.id(name)
		await(c, RecordsOf[invoice](c.s, definition).Save(c.Context(), record))
		c.wantStored(name, copied)
	}
	c.wantStored("a", original)
}

func (c *recordsCase) aRemovedFieldCanBeCleared() {
	ctx, id := c.Context(), c.id("a")
	c.createRaw(c.definition, "a", `{"Number":1,"Lines":[{"Item":"shirt","Size":"L"}]}`)
	edit := func(v *invoice, _ *store.Commit) error {
		v.Lines[0].Item = "coat"
		return nil
	}
	err := wantErr(c, c.invoices.Update(ctx, id, edit), store.ErrInvalid)
	if !strings.Contains(fmt.Sprint(err), "declare it") {
		c.Errorf("the error %q names no remedy", err)
	}

	type clearingInvoice struct {
		Lines []struct {
			Item string
			Size string `json:",omitzero"`
		}
	}
	await(c, RecordsOf[clearingInvoice](c.s, c.definition).Update(ctx, id, func(v *clearingInvoice, _ *store.Commit) error {
		v.Lines[0].Size = ""
		return nil
	}))
	await(c, c.invoices.Update(ctx, id, edit))
	c.wantStored("a", `{"Number":1,"Lines":[{"Item":"coat"}]}`)
}

func (c *recordsCase) mapEntriesKeepUnknownFields() {
	type basket struct{ Lines map[string]invoiceLine }
	c.createRaw(c.definition, "a", `{"Lines":{"a":{"Item":"shirt","Size":"L"},"b":{"Item":"hat","Size":"S"}}}`)
	update := func(change func(map[string]invoiceLine)) *Future[basket] {
		return RecordsOf[basket](c.s, c.definition).Update(c.Context(), c.id("a"), func(b *basket, _ *store.Commit) error {
			change(b.Lines)
			return nil
		})
	}
	wantErr(c, update(func(lines map[string]invoiceLine) {
		lines["moved"] = lines["a"]
		delete(lines, "a")
	}), store.ErrInvalid)
	await(c, update(func(lines map[string]invoiceLine) { lines["a"] = invoiceLine{"coat"} }))
	await(c, update(func(lines map[string]invoiceLine) { lines["c"] = invoiceLine{"tea"} }))
	await(c, update(func(lines map[string]invoiceLine) { delete(lines, "b") }))
	c.wantStored("a", `{"Lines":{"a":{"Item":"coat","Size":"L"},"c":{"Item":"tea"}}}`)
}

// wantUnstorable expects that neither Save nor Upsert stores a value, and that both name the reason.
func wantUnstorable[T any](c *recordsCase, value T, reason string) {
	c.Helper()
	ctx := c.Context()
	records := RecordsOf[T](c.s, c.definition)
	saveErr := wantErr(c, records.Save(ctx, Record[T]{ID: c.id("a"), Value: value}), store.ErrInvalid)
	upsertErr := wantErr(c, records.Upsert(ctx, c.id("a"), func(v *T, _ *store.Commit) error {
		*v = value
		return nil
	}), store.ErrInvalid)
	for _, err := range []error{saveErr, upsertErr} {
		if !strings.Contains(fmt.Sprint(err), reason) || errors.Is(err, store.ErrInvalidData) {
			c.Errorf("the error for a %T is %q, want one about %q", value, err, reason)
		}
	}
	wantErr(c, c.s.Load(ctx, c.id("a")), store.ErrNotFound)
}

func (c *recordsCase) unstorableValuesAreRefused() {
	wantUnstorable(c, struct{ Shown, hidden int }{1, 2}, "hidden")
	wantUnstorable(c, struct{ Rate float64 }{math.NaN()}, "Rate")
	wantUnstorable(c, struct{ Name string }{"\xff"}, "Name")
	wantUnstorable(c, 5, "JSON object")
	wantUnstorable(c, []int{1}, "JSON object")
	wantUnstorable(c, (*invoice)(nil), "JSON object")
}

func (c *recordsCase) anotherDefinitionIsLeftAlone() {
	ctx, id := c.Context(), c.id("a")
	c.createRaw("another", "a", `{"Number":5}`)
	mustNotRun := func(*invoice, *store.Commit) error {
		c.Error("the function ran on another definition")
		return nil
	}
	wantErr(c, c.invoices.Load(ctx, id), store.ErrNotFound)
	wantErr(c, c.invoices.Update(ctx, id, mustNotRun), store.ErrNotFound)
	wantErr(c, c.invoices.Upsert(ctx, id, mustNotRun), store.ErrInvalid)
	wantErr(c, c.s.Transact(ctx, func(tx *Tx) error { return c.invoices.In(tx).Upsert(id, mustNotRun) }), store.ErrInvalid)
	wantErr(c, c.invoices.Save(ctx, Record[invoice]{ID: id}), store.ErrInvalid)
	foreign := await(c, RecordsOf[invoice](c.s, "another").Load(ctx, id))
	wantErr(c, c.invoices.Save(ctx, foreign), store.ErrInvalid)
	checkErr(c, c.invoices.Delete(ctx, foreign), store.ErrInvalid)
	wantErr(c, c.invoices.List(ctx, store.ListQuery{DefinitionID: "another"}), store.ErrInvalid)
	if page := await(c, c.invoices.List(ctx, store.ListQuery{DefinitionID: c.definition})); len(page.Items) != 0 {
		c.Errorf("listed %+v", page)
	}

	unnamed := RecordsOf[invoice](c.s, "")
	wantErr(c, unnamed.Load(ctx, id), store.ErrInvalid)
	wantErr(c, unnamed.Save(ctx, Record[invoice]{}), store.ErrInvalid)
	wantErr(c, unnamed.Update(ctx, id, mustNotRun), store.ErrInvalid)
	wantErr(c, unnamed.List(ctx, store.ListQuery{}), store.ErrInvalid)
	c.wantStored("a", `{"Number":5}`)
}

// explosive panics when it encodes or decodes the text "boom".
type explosive string

func (e explosive) MarshalJSON() ([]byte, error) {
	if e == "boom" {
		panic("encoding")
	}
	return []byte(`"` + e + `"`), nil
}

func (e *explosive) UnmarshalJSON(text []byte) error {
	*e = explosive(strings.Trim(string(text), `"`))
	if *e == "boom" {
		panic("decoding")
	}
	return nil
}

func (c *recordsCase) panicsFailTheirOwnCall() {
	type parcel struct{ Content explosive }
	ctx := c.Context()
	parcels := RecordsOf[parcel](c.s, c.definition)
	wantPanic := func(err error, value string) {
		c.Helper()
		checkErr(c, err, engine.ErrNotApplied)
		if p, ok := errors.AsType[*PanicError](err); !ok || p.Value != value || len(p.Stack) == 0 {
			c.Errorf("the error is %v, want a panic in %s", err, value)
		}
	}
	fill := func(content explosive) func(*parcel, *store.Commit) error {
		return func(p *parcel, _ *store.Commit) error {
			p.Content = content
			return nil
		}
	}
	c.createRaw(c.definition, "bad", `{"Content":"boom"}`)
	c.createRaw(c.definition, "good", `{"Content":"tea"}`)

	release := c.holdReads()
	badLoad, untypedLoad, goodLoad := parcels.Load(ctx, c.id("bad")), c.s.Load(ctx, c.id("bad")), parcels.Load(ctx, c.id("good"))
	badUpdate, goodUpdate := parcels.Update(ctx, c.id("good"), fill("boom")), parcels.Update(ctx, c.id("good"), fill("milk"))
	list := parcels.List(ctx, store.ListQuery{})
	release()
	wantPanic(wantErr(c, badLoad), "decoding")
	await(c, untypedLoad)
	await(c, goodLoad)
	wantPanic(wantErr(c, badUpdate), "encoding")
	await(c, goodUpdate)
	page, err := list.Await(ctx)
	wantPanic(err, "decoding")
	if len(page.Items) != 1 || page.Items[0].ID != c.id("good") {
		c.Errorf("listed %+v", page)
	}
	wantPanic(wantErr(c, parcels.Update(ctx, c.id("bad"), fill("tea"))), "decoding")
	wantPanic(wantErr(c, parcels.Save(ctx, Record[parcel]{Value: parcel{"boom"}})), "encoding")
	wantPanic(errOf(parcels.NewCommit(Record[parcel]{Value: parcel{"boom"}})), "encoding")
	c.wantStored("good", `{"Content":"milk"}`)
}

func (c *recordsCase) resultsShareNoMemory() {
	ctx, id := c.Context(), c.id("a")
	taxes := map[string]int{"vat": 19}
	saved := c.invoices.Save(ctx, Record[invoice]{ID: id, Value: invoice{Taxes: taxes}})
	taxes["vat"] = 7
	await(c, saved)
	c.wantStored("a", `{"Number":0,"Taxes":{"vat":19}}`)

	release := c.holdReads()
	var loads []*Future[Record[invoice]]
	var lists []*Future[RecordPage[invoice]]
	var updates []*Future[invoice]
	for range 20 { // more than there are concurrent requests, so that some share a read
		loads = append(loads, c.invoices.Load(ctx, id))
		lists = append(lists, c.invoices.List(ctx, store.ListQuery{}))
		updates = append(updates, c.invoices.Update(ctx, id, func(v *invoice, _ *store.Commit) error {
			v.Taxes = taxes
			return nil
		}))
	}
	release()
	all := []map[string]int{taxes}
	for i := range loads {
		all = append(all, await(c, loads[i]).Value.Taxes, await(c, lists[i]).Items[0].Value.Taxes, await(c, updates[i]).Taxes)
	}
	for i, m := range all {
		if _, isMarked := m["mark"]; isMarked {
			c.Fatalf("result %d shares its map with an earlier one", i)
		}
		m["mark"] = i
	}
}

func (c *recordsCase) mapsAndObjectsAreValues() {
	ctx := c.Context()
	c.createRaw(c.definition, "a", `{"big":9007199254740993}`)
	got := await(c, RecordsOf[map[string]int64](c.s, c.definition).Update(ctx, c.id("a"), func(m *map[string]int64, _ *store.Commit) error {
		(*m)["small"] = 1
		return nil
	}))
	if !maps.Equal(got, map[string]int64{"big": 9007199254740993, "small": 1}) {
		c.Errorf("the map is %v", got)
	}
	await(c, RecordsOf[store.Object](c.s, c.definition).Update(ctx, c.id("a"), func(o *store.Object, _ *store.Commit) error {
		return o.Set("small", 2)
	}))
	c.wantStored("a", `{"big":9007199254740993,"small":2}`)
}
