package actor

import (
	"errors"
	"fmt"
	"math"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type member struct {
	Email  string     `json:"email,omitempty"`
	Team   string     `json:",omitempty"`
	Number uint64     `json:",omitempty"`
	Host   netip.Addr `json:",omitzero"`
	Score  float64    `json:",omitempty"`
	Note   string     `json:",omitempty"`
}

// keysCase is a test of keys. Each key of a test contains an @, which no error may.
type keysCase struct {
	*recordsCase
	members, rivals *Records[member]
}

func withKeys(test func(keysCase)) func(*recordsCase) {
	return func(c *recordsCase) {
		test(keysCase{c, RecordsOf[member](c.s, c.definition), RecordsOf[member](c.rival, c.definition)})
	}
}

func TestKeysOnEachEngine(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"lookups":             withKeys(keysCase.lookupsFollowEveryWriter),
		"racers":              withKeys(keysCase.oneRacerGetsAKey),
		"unfinished":          withKeys(keysCase.anUnfinishedFieldIsAnError),
		"duplicates":          withKeys(keysCase.duplicatesWithdrawTheDeclaration),
		"renamed":             withKeys(keysCase.theTypeMustHaveTheField),
		"omitted":             withKeys(keysCase.aDeclarationOutlivesItsCall),
		"empty":               withKeys(keysCase.emptyKeysAreNotIndexed),
		"overlong":            withKeys(keysCase.overlongKeysAreRefused),
		"swap":                withKeys(keysCase.transactionsPassKeysOn),
		"losing swap":         withKeys(keysCase.aLosingSwapKeepsItsKeys),
		"merged":              withKeys(keysCase.mergedUpdatesCannotPassThroughAKey),
		"chain":               withKeys(keysCase.aDuplicateEndsItsChain),
		"erasure":             withKeys(keysCase.keysGoWithTheirRecord),
		"in a transaction":    withKeys(keysCase.transactionsSeeTheirOwnKeys),
		"taken meanwhile":     withKeys(keysCase.aKeyTakenMeanwhileRunsTheFunctionAgain),
		"stale duplicate":     withKeys(keysCase.aStaleRunReportsNoDuplicate),
		"write skew":          withKeys(keysCase.absentKeysAllowNoWriteSkew),
		"changes during list": withKeys(keysCase.listsReturnOnlyMatches),
	})
}

func (c keysCase) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c keysCase) wantIs(err, target error) {
	c.Helper()
	if !errors.Is(err, target) || strings.Contains(err.Error(), "@") {
		c.Errorf("got %v, want %v without a key", err, target)
	}
}

func (c keysCase) unique() { c.Helper(); c.must(c.members.EnsureUnique(c.Context(), "email")) }

func (c keysCase) save(name string, m member) *CommitFuture {
	return c.members.Save(c.Context(), Record[member]{ID: c.id(name), Value: m})
}

func setEmail(email string) func(*member, *store.Commit) error {
	return func(m *member, _ *store.Commit) error {
		m.Email = email
		return nil
	}
}

func (c keysCase) exec(sql string, args ...any) error {
	_, err := c.rival.Sync().Engine().Exec(c.Context(), []engine.Statement{testkit.Statement(sql, args...)})
	return err
}

const insertForeign = `INSERT INTO executions(id,definition_id,version,data) VALUES(?,?,1,?)`

func (c keysCase) document(name, context string) string {
	return fmt.Sprintf(`{"id":%q,"definition_id":%q,"status":"RUNNING","context":%s}`, c.id(name), c.definition, context)
}

// wantHolder checks who has an address. An empty name stands for nobody.
func (c keysCase) wantHolder(email, name string) {
	c.Helper()
	record, err := c.members.LoadBy(c.Context(), "email", email).Await(c.Context())
	if name == "" {
		c.wantIs(err, store.ErrNotFound)
	} else if err != nil || record.ID != c.id(name) || record.Value.Email != email {
		c.Errorf("%s belongs to %+v (%v), want %s", email, record, err, name)
	}
}

func (c keysCase) wantListed(q store.ListQuery, want ...string) {
	c.Helper()
	var got []string
	for record, err := range c.members.All(c.Context(), q) {
		c.must(err)
		got = append(got, strings.TrimPrefix(record.ID, c.id("")))
	}
	if !slices.Equal(got, want) {
		c.Errorf("listed %q, want %q", got, want)
	}
}

func (c keysCase) wantTaken(err error) {
	c.Helper()
	c.wantIs(err, store.ErrTaken)
	taken, _ := errors.AsType[*store.TakenError](err)
	if taken == nil || taken.Field != "email" || errors.Is(err, store.ErrConflict) || errors.Is(err, store.ErrOutcomeUnknown) {
		c.Errorf("got %v, want a TakenError for the field email", err)
	}
}

func (c keysCase) countKeys() int64 {
	return c.countRows(`quorate_keys WHERE execution_id LIKE ?`, engine.Text(c.id("%")))
}

// beforeWrite calls do once, just before the first write of the case's store.
func (c keysCase) beforeWrite(do func()) {
	var once sync.Once
	c.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		once.Do(do)
		return send()
	})
}

func (c keysCase) lookupsFollowEveryWriter() {
	ctx := c.Context()
	await(c, c.save("ann", member{Email: "ann@x", Team: "red", Number: math.MaxUint64, Host: netip.MustParseAddr("192.0.2.1"), Note: "\x00"}))
	c.must(c.exec(insertForeign, c.id("broken"), c.definition, `{"context`))
	c.createRaw(c.definition+" too", "other", `{"email":"ann@x"}`)
	c.unique()
	for _, field := range []string{"Team", "Number", "Host"} {
		c.must(c.members.EnsureIndex(ctx, field))
	}
	c.wantHolder("ann@x", "ann")
	c.wantHolder("Ann@x", "")
	c.wantListed(c.members.Where("Number", "18446744073709551615"), "ann")
	c.wantListed(c.members.Where("Host", "192.0.2.1"), "ann")
	c.wantListed(c.members.Where("email", "ann@x"), "ann")

	const odd = `x'@"\<é'`
	await(c, c.save("bob", member{Email: odd, Team: "red"}))
	c.wantHolder(odd, "bob")
	c.wantListed(c.members.Where("email", odd), "bob")
	c.createRaw(c.definition, "cy", `{"email":"cy@x","Team":"red"}`)
	c.must(c.exec(insertForeign, c.id("di"), c.definition, c.document("di", `{"email":"di\u0040x","Team":"red"}`)))
	c.wantHolder("di@x", "di")
	red := c.members.Where("Team", "red")
	red.Limit = 3
	c.wantListed(red, "ann", "bob", "cy", "di")
	red.Labels = append(red.Labels, c.members.Where("email", "cy@x").Labels...)
	c.wantListed(red, "cy")
	if n := await(c, c.s.Count(ctx, c.members.Where("Team", "red"))); n.N != 4 {
		c.Errorf("counted %v", n)
	}

	ann := await(c, c.members.LoadBy(ctx, "email", "ann@x"))
	ann.Value.Email = "ann@y"
	await(c, c.members.Save(ctx, ann))
	c.wantHolder("ann@x", "")
	c.wantHolder("ann@y", "ann")
	c.must(c.exec(`UPDATE executions SET definition_id='moved' WHERE id=?`, c.id("di")))
	c.wantHolder("di@x", "")

	c.wantIs(c.exec(insertForeign, c.id("eve"), c.definition, c.document("eve", `{"email":"ann@y"}`)), engine.ErrNotApplied)
	if c.s.Sync().Traits().Dialect == engine.SQLite {
		for _, verb := range []string{"INSERT OR REPLACE", "INSERT OR IGNORE"} {
			err := c.exec(strings.Replace(insertForeign, "INSERT", verb, 1), c.id("eve"), c.definition, c.document("eve", `{"email":"ann@y"}`))
			c.wantIs(err, engine.ErrNotApplied)
		}
		c.must(c.exec(strings.Replace(insertForeign, "INSERT", "REPLACE", 1), c.id("cy"), "moved", `{}`))
		c.wantHolder("cy@x", "")
	}
	c.wantHolder("ann@y", "ann")
	wantErr(c, c.s.Load(ctx, c.id("eve")), store.ErrNotFound)
}

func (c keysCase) oneRacerGetsAKey() {
	c.unique()
	const racers, addresses = 50, 10
	var saves []*CommitFuture
	for i := range racers {
		commit, err := c.members.NewCommit(Record[member]{ID: c.id(fmt.Sprint(i)), Value: member{Email: fmt.Sprint(i%addresses, "@x")}})
		c.must(err)
		commit.Labels = []store.Label{{Name: c.definition, Value: "stored"}}
		saves = append(saves, []*Store{c.s, c.rival}[i/addresses%2].Commit(c.Context(), commit))
	}
	winners := 0
	for i, save := range saves {
		if _, err := save.Await(c.Context()); err != nil {
			c.wantTaken(err)
			continue
		}
		winners++
		c.wantHolder(fmt.Sprint(i%addresses, "@x"), fmt.Sprint(i))
	}
	records := c.countRows(`executions WHERE definition_id=?`, engine.Text(c.definition))
	labels := c.countRows(`quorate_labels WHERE name=?`, engine.Text(c.definition))
	if winners != addresses || records != addresses || labels != addresses {
		c.Errorf("%d racers won, and stored %d records and %d labels", winners, records, labels)
	}
}

func (c keysCase) wantUndeclared(field string) {
	c.Helper()
	ctx := c.Context()
	c.wantIs(wantErr(c, c.members.LoadBy(ctx, field, "a@x")), store.ErrSchema)
	c.wantIs(wantErr(c, c.members.List(ctx, c.members.Where(field, "a@x"))), store.ErrSchema)
	c.wantIs(wantErr(c, c.s.Count(ctx, c.members.Where(field, "a@x"))), store.ErrSchema)
	c.wantIs(wantErr(c, c.s.Transact(ctx, func(tx *Tx) error {
		_, _ = c.members.In(tx).LoadBy(field, "a@x")
		return nil
	})), store.ErrSchema)
}

// The first copy of the save may still arrive once the key is free, so the refusal of the second decides nothing.
func TestAnUnknownOutcomeIsNotTaken(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		c, open := newCluster(t)
		s := open()
		defer mustClose(t, s)
		members := RecordsOf[member](s, "member")
		if err := members.EnsureUnique(t.Context(), "email"); err != nil {
			t.Fatal(err)
		}
		await(t, members.Save(t.Context(), Record[member]{Value: member{Email: "ann@x"}}))
		await(t, members.Save(t.Context(), Record[member]{ID: "bob"}))
		bob := await(t, members.Load(t.Context(), "bob"))
		bob.Value.Email = "ann@x"
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute, Times: 1}, rqlitetest.ResetApplied())
		_, err := members.Save(t.Context(), bob).Await(t.Context())
		if !errors.Is(err, store.ErrOutcomeUnknown) || errors.Is(err, store.ErrTaken) || errors.As(err, new(*store.TakenError)) {
			t.Errorf("got %v, want only an unknown outcome", err)
		}
	})
}

func TestLookupsWithoutTablesFailAlone(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){"member": withKeys(func(c keysCase) {
		ctx := c.Context()
		await(c, c.save("a", member{Email: "a@x"}))
		c.wantUndeclared("email")
		release := c.holdReads()
		var loads, lookups []*Future[Record[member]]
		for i := range 50 {
			loads, lookups = append(loads, c.members.Load(ctx, c.id("a"))), append(lookups, c.members.LoadBy(ctx, "email", fmt.Sprint(i)))
		}
		release()
		for i := range loads {
			await(c, loads[i])
			wantErr(c, lookups[i], store.ErrSchema)
		}
	})})
}

func (c keysCase) anUnfinishedFieldIsAnError() {
	ctx := c.Context()
	await(c, c.save("a", member{Email: "a@x", Team: "a@x"}))
	c.must(c.members.EnsureIndex(ctx, "Team"))
	c.wantUndeclared("email")
	c.wantIs(wantErr(c, c.members.LoadBy(ctx, "Team", "a@x")), store.ErrSchema)

	c.wire.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if wire.Has(stmts, "fill keys") {
			return nil, notApplied("exec", store.ErrUnavailable)
		}
		return send()
	})
	c.wantIs(c.members.EnsureUnique(ctx, "email"), store.ErrUnavailable)
	c.wantUndeclared("email")
	c.wire.OnWrite(nil)
	c.unique()
	c.wantHolder("a@x", "a")
}

func (c keysCase) duplicatesWithdrawTheDeclaration() {
	ctx := c.Context()
	for name, email := range map[string]string{"a": "same@x", "b": "own@x", "c": "same@x"} {
		await(c, c.save(name, member{Email: email}))
	}
	err := c.members.EnsureUnique(ctx, "email")
	c.wantTaken(err)
	if text := fmt.Sprint(err); !strings.Contains(text, c.id("a")) || !strings.Contains(text, c.id("c")) || c.countKeys() != 0 {
		c.Errorf("got %v, and %d keys are left", err, c.countKeys())
	}
	c.wantUndeclared("email")
	await(c, c.save("d", member{Email: "own@x"}))

	c.must(c.members.EnsureIndex(ctx, "email"))
	c.wantTaken(c.members.EnsureUnique(ctx, "email"))
	c.wantListed(c.members.Where("email", "same@x"), "a", "c")
	await(c, c.members.Remove(ctx, c.id("c")))
	await(c, c.members.Remove(ctx, c.id("d")))
	c.unique()
	c.wantListed(c.members.Where("email", "same@x"), "a")
	if n := c.countKeys(); n != 2 {
		c.Errorf("two records have %d keys", n)
	}
}

func (c keysCase) theTypeMustHaveTheField() {
	for _, field := range []string{"Email", "mail", "Team.x", "Host desc", "lower(Score)", "Score time", "Team,,Note", ""} {
		c.wantIs(c.members.EnsureIndex(c.Context(), field), store.ErrInvalid)
	}
	c.wantIs(RecordsOf[map[string]any](c.s, c.definition).EnsureUnique(c.Context(), "email"), store.ErrInvalid)
	c.wantIs(RecordsOf[member](c.s, "").EnsureUnique(c.Context(), "email"), store.ErrInvalid)
	wantErr(c, c.members.LoadBy(c.Context(), `a"b`, "a@x"), store.ErrInvalid)
}

func (c keysCase) aDeclarationOutlivesItsCall() {
	ctx := c.Context()
	c.unique()
	await(c, c.save("a", member{Email: "a@x"}))
	c.wire.OnWrite(func([]engine.Statement, wire.Request) ([]engine.Result, error) {
		return nil, notApplied("exec", errors.New("a declaration that is in force needs no write"))
	})
	c.unique()
	c.must(c.members.EnsureIndex(ctx, "email")) // as an older build would
	c.wire.OnWrite(nil)
	c.wantTaken(wantErr(c, c.rivals.Upsert(ctx, c.id("b"), setEmail("a@x"))))

	_, err := keys.Drop(ctx, c.wire, keys.Field{Definition: c.definition, Name: "email"})
	c.must(err)
	await(c, c.rivals.Upsert(ctx, c.id("b"), setEmail("a@x")))
	c.wantUndeclared("email")
	if n := c.countKeys(); n != 0 {
		c.Errorf("%d keys are left", n)
	}
}

func (c keysCase) emptyKeysAreNotIndexed() {
	for i := range 2 {
		for k, context := range []string{`{}`, `{"email":""}`, `{"email":null}`} {
			c.createRaw(c.definition, fmt.Sprint(i, k), context)
		}
		c.unique()
	}
	if n := c.countKeys(); n != 0 {
		c.Errorf("there are %d keys", n)
	}
	wantErr(c, c.members.LoadBy(c.Context(), "email", ""), store.ErrInvalid)
	wantErr(c, c.members.List(c.Context(), c.members.Where("email", "")), store.ErrInvalid)
}

func (c keysCase) overlongKeysAreRefused() {
	ctx, longest := c.Context(), "@@"+strings.Repeat("é", 511)
	await(c, c.save("old", member{Email: longest + "x"}))
	err := c.members.EnsureUnique(ctx, "email")
	c.wantIs(err, store.ErrTooLarge)
	if !strings.Contains(fmt.Sprint(err), c.id("old")) {
		c.Errorf("%v does not name the record", err)
	}
	await(c, c.members.Update(ctx, c.id("old"), setEmail(longest)))
	c.unique()
	c.wantHolder(longest, "old")
	c.wantIs(wantErr(c, c.save("new", member{Email: longest + "x"}), store.ErrInvalid), store.ErrTooLarge)
	wantErr(c, c.members.Load(ctx, c.id("new")), store.ErrNotFound)
	c.wantIs(wantErr(c, c.members.LoadBy(ctx, "email", longest+"x")), store.ErrInvalid)
}

// assign returns a transaction that sets the addresses of records, which are given as pairs of a name and an address.
func (c keysCase) assign(pairs ...string) func(*Tx) error {
	return func(tx *Tx) (err error) {
		for pair := range slices.Chunk(pairs, 2) {
			err = errors.Join(err, c.members.In(tx).Upsert(c.id(pair[0]), setEmail(pair[1])))
		}
		return err
	}
}

func (c keysCase) transactionsPassKeysOn() {
	ctx := c.Context()
	c.unique()
	await(c, c.s.Transact(ctx, c.assign("a", "a@x", "b", "b@x", "c", "c@x")))
	await(c, c.s.Transact(ctx, c.assign("a", "b@x", "b", "a@x")))
	c.wantTaken(wantErr(c, c.s.Transact(ctx, c.assign("a", "a@x", "b", "c@x"))))
	c.wantTaken(wantErr(c, c.s.Transact(ctx, c.assign("d", "d@x", "e", "d@x"))))
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		return errors.Join(c.members.In(tx).Remove(c.id("c")), c.assign("heir", "c@x")(tx))
	}))
	for email, name := range map[string]string{"a@x": "b", "b@x": "a", "c@x": "heir", "d@x": ""} {
		c.wantHolder(email, name)
	}
}

func (c keysCase) aLosingSwapKeepsItsKeys() {
	ctx := c.Context()
	c.unique()
	await(c, c.s.Transact(ctx, c.assign("a", "a@x", "b", "b@x")))
	var hasLost atomic.Bool
	c.wire.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if wire.Has(stmts, "release keys") && !hasLost.Swap(true) {
			await(c, c.rivals.Update(ctx, c.id("b"), setEmail("b@y")))
		}
		return send()
	})
	wantErr(c, c.s.Transact(ctx, func(tx *Tx) error {
		if hasLost.Load() {
			return errFunds
		}
		return c.assign("a", "b@x", "b", "c@x", "heir", "a@x")(tx)
	}), errFunds)
	c.wantHolder("a@x", "a")
	c.wantHolder("b@y", "b")
}

func (c keysCase) mergedUpdatesCannotPassThroughAKey() {
	ctx := c.Context()
	c.unique()
	await(c, c.s.Transact(ctx, c.assign("holder", "taken@x", "a", "a@x")))
	later := newStore(c, c.wire) // It learns the declaration when it is opened.
	defer mustClose(c, later)
	for _, members := range []*Records[member]{c.members, RecordsOf[member](later, c.definition)} {
		release := c.holdReads()
		first, second := members.Update(ctx, c.id("a"), setEmail("taken@x")), members.Update(ctx, c.id("a"), setEmail("free@x"))
		release()
		c.wantTaken(wantErr(c, first))
		await(c, second)
	}
}

func (c keysCase) aDuplicateEndsItsChain() {
	c.unique()
	await(c, c.save("holder", member{Email: "taken@x"}))
	e := store.NewExecution(c.definition)
	e.ID = c.id("a")
	var saves []*CommitFuture
	for _, email := range []string{"a@x", "taken@x", "free@x"} {
		c.must(e.Context.Set("email", email))
		saves = append(saves, c.s.Save(c.Context(), e))
		e = saves[len(saves)-1].Next()
	}
	await(c, saves[0])
	c.wantTaken(wantErr(c, saves[1]))
	wantErr(c, saves[2], store.ErrConflict)
	c.wantHolder("a@x", "a")
}

func (c keysCase) keysGoWithTheirRecord() {
	ctx := c.Context()
	c.unique()
	await(c, c.s.Transact(ctx, c.assign("a", "a@x", "b", "b@x", "c", "c@x")))
	await(c, c.members.Remove(ctx, c.id("a")))
	c.must(c.members.Delete(ctx, await(c, c.members.LoadBy(ctx, "email", "b@x"))))
	c.must(c.exec(`DELETE FROM executions WHERE id=?`, c.id("c")))
	if n := c.countKeys(); n != 0 {
		c.Errorf("%d keys are left", n)
	}
}

func (c keysCase) transactionsSeeTheirOwnKeys() {
	ctx := c.Context()
	c.unique()
	await(c, c.save("a", member{Email: "a@x"}))
	var seen []string
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		seen = nil
		look := func() {
			for _, email := range []string{"a@x", "b@x"} {
				record, _ := c.members.In(tx).LoadBy("email", email)
				seen = append(seen, strings.TrimPrefix(record.ID, c.id("")))
			}
		}
		look()
		err := c.assign("a", "b@x")(tx)
		look()
		return err
	}))
	if !slices.Equal(seen, []string{"a", "", "", "a"}) {
		c.Errorf("the transaction saw %q", seen)
	}
	c.wantHolder("b@x", "a")
	wantErr(c, c.s.Transact(ctx, func(tx *Tx) error {
		for i := range maxTransactionIDs + 1 {
			_, _ = c.members.In(tx).LoadBy("email", fmt.Sprint(i))
		}
		return nil
	}), store.ErrTooLarge)
}

// unlessHeld returns a transaction that gives a record an address, if nobody has the other address.
func (c keysCase) unlessHeld(members *Records[member], other, name, email string) func(*Tx) error {
	return func(tx *Tx) error {
		if _, err := members.In(tx).LoadBy("email", other); !errors.Is(err, store.ErrNotFound) {
			return errors.Join(errFunds, err)
		}
		return members.In(tx).Upsert(c.id(name), setEmail(email))
	}
}

func (c keysCase) aKeyTakenMeanwhileRunsTheFunctionAgain() {
	ctx := c.Context()
	c.unique()
	for i, own := range []string{"0@x", "other@x"} {
		absent := fmt.Sprint(i, "@x")
		c.beforeWrite(func() { await(c, c.rivals.Upsert(ctx, c.id(fmt.Sprint("rival", i)), setEmail(absent))) })
		wantErr(c, c.s.Transact(ctx, c.unlessHeld(c.members, absent, "a", own)), errFunds)
	}
	if n := c.countKeys(); n != 2 {
		c.Errorf("two records have %d keys", n)
	}
}

func (c keysCase) aStaleRunReportsNoDuplicate() {
	ctx := c.Context()
	c.unique()
	await(c, c.save("counter", member{Number: 1}))
	invite := func(members *Records[member], name string) func(*Tx) error {
		return func(tx *Tx) error {
			return members.In(tx).Update(c.id("counter"), func(counter *member, _ *store.Commit) error {
				counter.Number++
				return members.In(tx).Upsert(c.id(name), setEmail(fmt.Sprint(counter.Number, "@x")))
			})
		}
	}
	c.beforeWrite(func() { await(c, c.rival.Transact(ctx, invite(c.rivals, "first"))) })
	await(c, c.s.Transact(ctx, invite(c.members, "second")))
	c.wantHolder("3@x", "second")
}

// Each of two transactions takes an address if the other's is free. They read before either writes, in two stores or in one.
func (c keysCase) absentKeysAllowNoWriteSkew() {
	ctx := c.Context()
	c.unique()
	const pairs = 6
	var haveRead sync.WaitGroup
	haveRead.Add(2 * pairs)
	var all [2 * pairs]*DoneFuture
	for i := range all {
		s, name := c.s, fmt.Sprint(i)
		if i%4 == 1 {
			s = c.rival
		}
		take := c.unlessHeld(RecordsOf[member](s, c.definition), fmt.Sprint(i^1, "@x"), name, name+"@x")
		arrive := sync.OnceFunc(haveRead.Done)
		all[i] = s.Transact(ctx, func(tx *Tx) error {
			err := take(tx)
			if err == nil {
				arrive()
				haveRead.Wait()
			}
			return err
		}, c.id(name))
	}
	for pair := range slices.Chunk(all[:], 2) {
		_, first := pair[0].Await(ctx)
		_, second := pair[1].Await(ctx)
		if (first == nil) == (second == nil) || !errors.Is(errors.Join(first, second), errFunds) {
			c.Errorf("a pair ended with %v and %v", first, second)
		}
	}
	if n := c.countRows(`quorate_keys WHERE name IN (SELECT name FROM quorate_fields WHERE definition_id=?)`, engine.Text(c.definition)); n != pairs {
		c.Errorf("%d records have %d keys", pairs, n)
	}
}

func (c keysCase) listsReturnOnlyMatches() {
	ctx := c.Context()
	c.must(c.members.EnsureIndex(ctx, "Team"))
	join := func(name, team string, status store.Status) {
		await(c, c.rivals.Upsert(ctx, c.id(name), func(m *member, commit *store.Commit) error {
			m.Team, commit.Execution.Status = team, status
			commit.Labels = []store.Label{{Name: "team", Value: team}, {Name: "all", Value: "1"}}
			return nil
		}))
	}
	byLabels := store.ListQuery{Labels: []store.Label{{Name: "all", Value: "1"}, {Name: "team", Value: "red"}}}
	byStatus := store.ListQuery{Status: []store.Status{store.StatusRunning}}
	for _, q := range []store.ListQuery{c.members.Where("Team", "red"), byLabels, byStatus} {
		for _, name := range []string{"edited", "leaves", "stays"} {
			join(name, "red", store.StatusRunning)
		}
		c.wire.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if !wire.Has(stmts, "list") {
				join("edited", "red", store.StatusRunning)
				join("leaves", "blue", store.StatusDone)
			}
			return send()
		})
		c.wantListed(q, "edited", "stays")
	}
}
