package actor

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func withIssues(test func(queriesCase)) func(*recordsCase) {
	return withKeys(func(c keysCase) { test(queriesCase{keysCase: c, issues: RecordsOf[issue](c.s, c.definition)}) })
}

func TestQueriesOnEachEngine(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"compound":    withIssues(queriesCase.aCompoundKeyIsUnique),
		"instants":    withIssues(queriesCase.timesAreUniqueAsInstants),
		"elements":    withIssues(queriesCase.noTwoRecordsShareAnElement),
		"expired":     withIssues(queriesCase.anExpiredRecordFreesItsKey),
		"values":      withIssues(queriesCase.valuesConvertWithoutLoss),
		"invalid":     withIssues(queriesCase.invalidQueriesAreRefused),
		"misfits":     withIssues(queriesCase.unstorableKeysAreRefused),
		"other kinds": withIssues(queriesCase.aKeyHasOneSetOfKinds),
		"combined":    withIssues(queriesCase.noFilterIsDropped),
		"reverse":     withIssues(queriesCase.listsByIDTurnAround),
		"remove all":  withIssues(queriesCase.removeAllChecksEachRecord),
		"shared read": withIssues(queriesCase.queriesDifferByTheirZones),
	})
}

func (c queriesCase) put(name string, i issue) *Future[issue] {
	return c.issues.Upsert(c.Context(), c.id(name), func(stored *issue, _ *store.Commit) error {
		*stored = i
		return nil
	})
}

func (c queriesCase) declare(keys ...string) {
	c.Helper()
	for _, key := range keys {
		c.must(c.issues.EnsureIndex(c.Context(), key))
	}
}

func (c queriesCase) wantIDs(q store.ListQuery, want ...string) {
	c.Helper()
	q.Limit = 2
	var got []string
	for _, record := range c.collect(q) {
		got = append(got, strings.TrimPrefix(record.ID, c.id("")))
	}
	if !slices.Equal(got, want) {
		c.Errorf("%+v selects %q, want %q", q, got, want)
	}
}

func (c queriesCase) wantTakenIn(key string, err error) {
	c.Helper()
	c.wantIs(err, store.ErrTaken)
	if taken, _ := errors.AsType[*store.TakenError](err); taken == nil || taken.Field != key {
		c.Errorf("got %v, want a TakenError for %s", err, key)
	}
}

func (c queriesCase) aCompoundKeyIsUnique() {
	const key = "project, lower(title)"
	ctx := c.Context()
	c.wantNamed(wantErr(c, c.issues.LoadBy(ctx, key, "p", "a@x"), store.ErrSchema), `EnsureUnique(ctx, "project, lower(title)")`)
	await(c, c.put("a", issue{Project: "p", Title: "A@x"}))
	await(c, c.put("b", issue{Project: "p", Title: "a@X"}))
	c.wantTakenIn(key, c.issues.EnsureUnique(ctx, key))
	await(c, c.put("b", issue{Project: "q", Title: "a@X"}))
	await(c, c.put("untitled", issue{Project: "p"}))
	c.must(c.issues.EnsureUnique(ctx, " project ,lower( title ) "))
	c.wantTakenIn(key, wantErr(c, c.put("c", issue{Project: "p", Title: "a@x"})))
	await(c, c.put("untitled too", issue{Project: "p"}))
	c.wantIDs(c.issues.Where(key, "p"), "untitled", "untitled too", "a")
	wantErr(c, c.issues.LoadBy(ctx, key, "p", ""), store.ErrInvalid)
	wantErr(c, c.issues.LoadBy(ctx, key, "p"), store.ErrInvalid)

	// b hands its key to a new record, and takes that of a, which takes one that was absent.
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		in := c.issues.In(tx)
		move := func(name, project string) error {
			return in.Upsert(c.id(name), func(i *issue, _ *store.Commit) error {
				i.Project, i.Title = project, "A@X"
				return nil
			})
		}
		if _, err := in.LoadBy(key, "r", "a@x"); !errors.Is(err, store.ErrNotFound) {
			return errors.Join(errFunds, err)
		}
		return errors.Join(move("heir", "q"), move("b", "p"), move("a", "r"))
	}))
	for project, name := range map[string]string{"p": "b", "q": "heir", "r": "a"} {
		if got := await(c, c.issues.LoadBy(ctx, key, project, "a@x")); got.ID != c.id(name) {
			c.Errorf("the key in %s belongs to %s", project, got.ID)
		}
	}

	release := c.holdReads() // The updates are merged, and the first must not pass through a key that is taken.
	first, second := c.put("a", issue{Project: "p", Title: "a@x"}), c.put("a", issue{Project: "s", Title: "a@x"})
	release()
	c.wantTakenIn(key, wantErr(c, first))
	await(c, second)
}

func (c queriesCase) timesAreUniqueAsInstants() {
	ctx, ten := c.Context(), time.Date(2027, 3, 1, 10, 0, 0, 0, time.UTC)
	c.must(c.issues.EnsureUnique(ctx, "created"))
	await(c, c.put("a", issue{Created: ten}))
	c.wantTakenIn("created", wantErr(c, c.put("b", issue{Created: ten.In(time.FixedZone("", 3600))})))
	await(c, c.put("b", issue{Created: ten.Add(1)}))
	await(c, c.put("never", issue{}))
	await(c, c.put("never either", issue{}))
	c.wantIDs(c.issues.Where("created", "2027-03-01T11:00:00+01:00"), "a")
	if got := await(c, c.issues.LoadBy(ctx, "created", ten.In(time.FixedZone("", 17)))); got.ID != c.id("a") {
		c.Errorf("found %s", got.ID)
	}
}

func (c queriesCase) noTwoRecordsShareAnElement() {
	ctx := c.Context()
	c.must(c.issues.EnsureUnique(ctx, "lower(tags)"))
	await(c, c.put("a", issue{Tags: []string{"a@x", "A@x", "b@x", ""}}))
	c.wantTakenIn("lower(tags)", wantErr(c, c.put("b", issue{Tags: []string{"c@x", "B@x"}})))
	await(c, c.put("a", issue{Tags: []string{"a@x", ""}}))
	await(c, c.put("b", issue{Tags: []string{"c@x", "B@x", ""}}))
	if got := await(c, c.issues.LoadBy(ctx, "lower(tags)", "b@x")); got.ID != c.id("b") {
		c.Errorf("found %s", got.ID)
	}
	await(c, c.issues.Remove(ctx, c.id("b")))
	if n := c.countRows(`quorate_sorted_keys WHERE execution_id LIKE ?`, engine.Text(c.id("%"))); n != 2 {
		c.Errorf("%d keys are left", n)
	}
}

func (c queriesCase) anExpiredRecordFreesItsKey() {
	ctx, value := c.Context(), issue{Project: "p", Tags: []string{"a", "b"}}
	c.must(c.issues.EnsureUnique(ctx, "project, tags"))
	c.s.updates.sweeper.close()
	await(c, c.issues.Save(ctx, Record[issue]{ID: c.id("old"), Value: value, ExpiresAt: time.Now().Add(-time.Second)}))
	await(c, c.issues.Save(ctx, Record[issue]{ID: c.id("new"), Value: value}))
	c.wantIDs(c.issues.Where("project, tags", "p", "b"), "new")
}

func (c queriesCase) valuesConvertWithoutLoss() {
	type label string
	c.declare("phase", "priority", "phase, priority", "score", "assignee.id", "title, open")
	await(c, c.put("a", issue{Phase: 1, Priority: 7, Score: 2, Title: "t", Open: true}))
	for _, q := range []store.ListQuery{
		c.issues.Where("phase", phase(1)), c.issues.Where("phase", "closed"), c.issues.Where("phase", 1), c.issues.Where("phase", new(phase(1))),
		c.issues.Where("priority", 7), c.issues.Where("priority", "7"), c.issues.Where("priority", uint8(7)), c.issues.Where("priority", 7.0),
		c.issues.Where("phase, priority", "closed", "7"), c.issues.Where("score", 2), c.issues.Where("title, open", label("t"), true),
		c.issues.Where("assignee.id", nil), c.issues.Where("assignee.id", 0),
		RecordsOf[map[string]any](c.s, c.definition).Where("phase", "closed"), RecordsOf[struct{}](c.s, c.definition).Where("priority", 7),
	} {
		c.wantIDs(q, "a")
	}
}

func (c queriesCase) invalidQueriesAreRefused() {
	const byDate, byPhase, byTexts, byTag = "project, created desc", "project, phase", "project, title desc", "project, tags"
	c.declare("priority", "phase", byDate, byPhase, byTexts, byTag)
	with := func(q store.ListQuery, change func(*store.ListQuery)) store.ListQuery {
		change(&q)
		return q
	}
	from := func(q store.ListQuery, bound any) store.ListQuery {
		return with(q, func(q *store.ListQuery) { q.From = bound })
	}
	where := c.issues.Where
	for i, q := range []store.ListQuery{
		where("priority", "seven@"), where("priority", 7.5), where("priority", uint64(math.MaxUint64)), where("priority", nil), where("priority", true),
		where("priority"), where("priority", 1, 2), where("phase", "Open@"), where("phase", 9), where("score", math.NaN()), where("a.b", -1),
		where(byDate, 7), where(byDate, "p", "yesterday@"), where(byDate, "\xff"), where(byDate, "\x00"), where(byDate, strings.Repeat("@", 1025)),
		where(byDate, "p", time.Now(), 3), where(byTexts), where(byTag, "p"), where(byTag, "p", []string{"bug"}), where("project, nothing", "p"),
		from(where(byDate, "p"), 7), from(where(byDate, "p"), "2027"), from(where(byDate), "\x00"), from(where(byDate, "p", time.Now()), time.Now()),
		from(where(byPhase, "p"), "open"), from(where("priority", 7), 7), from(store.ListQuery{}, "a"),
		with(where(byDate, "p"), func(q *store.ListQuery) { q.NewestFirst = true }),
		with(where(byDate, "p"), func(q *store.ListQuery) { q.Cursor = "malformed" }),
		with(where(byDate, "p"), func(q *store.ListQuery) { q.Labels[0].Value = "p" }),
		with(where(byDate, "p"), func(q *store.ListQuery) { q.Before = time.Time{} }),
		{NewestFirst: true, Reverse: true},
	} {
		_, listErr := c.issues.List(c.Context(), q).Await(c.Context())
		_, countErr := c.s.Sync().Count(c.Context(), q)
		if !errors.Is(listErr, store.ErrInvalid) || !errors.Is(countErr, store.ErrInvalid) || strings.Contains(listErr.Error(), "@") {
			c.Errorf("query %d: got %v and %v", i, listErr, countErr)
		}
	}
	c.wantNamed(wantErr(c, c.issues.List(c.Context(), where("score desc")), store.ErrSchema), `EnsureIndex(ctx, "score desc")`)
}

func (c queriesCase) unstorableKeysAreRefused() {
	const key = "project, title, priority, created, tags"
	ctx := c.Context()
	c.createRaw(c.definition, "old", `{"priority":"high@","tags":["a"]}`)
	err := c.issues.EnsureIndex(ctx, key)
	c.wantIs(err, store.ErrInvalid)
	c.wantNamed(err, c.id("old"))
	await(c, c.issues.Remove(ctx, c.id("old")))
	c.declare(key)
	for i, member := range []string{`"priority":"1"`, `"priority":1e999999999999`, `"priority":[1]`, `"title":{}`, `"created":17`, `"created":"2027-13-01T00:00:00Z"`,
		`"created":"2027-01-01 00:00:00Z"`, `"created":""`, `"created":"2027-01-01T00:00:00"`, `"Tags":"a"`, `"Tags":[["a"]]`, `"Tags":{"a":"b"}`} {
		e := store.NewExecution(c.definition)
		e.Context, err = store.ParseObject(`{"tags":["a"],` + member + `}`)
		c.must(err)
		if _, err := c.s.Save(ctx, e).Await(ctx); !errors.Is(err, store.ErrInvalid) {
			c.Errorf("member %d: got %v", i, err)
		}
	}
	largest := issue{Project: strings.Repeat("é", 500), Title: strings.Repeat("t", 22)}
	for i := range 100 {
		largest.Tags = append(largest.Tags, fmt.Sprintf("%02d", i))
	}
	await(c, c.put("largest", largest))
	c.wantIDs(c.issues.Where(key, largest.Project, largest.Title, 0, time.Time{}, "99"), "largest")
	longer, more := largest, largest
	longer.Title += "t"
	more.Tags = append(more.Tags, "")
	wantErr(c, c.put("longer", longer), store.ErrTooLarge)
	wantErr(c, c.put("more", more), store.ErrTooLarge)
	c.must(c.exec(insertForeign, c.id("broken"), c.definition, `{"context`))
	c.must(c.exec(insertForeign, c.id("text"), c.definition, `{"context":"{no"}`))
}

func (c queriesCase) aKeyHasOneSetOfKinds() {
	type retyped struct {
		Project string `json:"project"`
		Created string `json:"created"`
	}
	c.declare("project, created", "created")
	for key, stored := range map[string]string{"project, created": "project text, created time", "created": "created time"} {
		err := RecordsOf[retyped](c.s, c.definition).EnsureIndex(c.Context(), key)
		c.wantIs(err, store.ErrSchema)
		c.wantNamed(err, "-drop-key '"+c.definition+":"+stored+"'")
	}
}

func (c queriesCase) noFilterIsDropped() {
	ctx := c.Context()
	c.declare("project", "score desc", "tags", "open, title")
	for n := range 8 {
		await(c, c.issues.Upsert(ctx, c.id(fmt.Sprint(n)), func(i *issue, commit *store.Commit) error {
			*i = issue{Project: fmt.Sprint(n % 2), Score: float64(n), Open: n < 6, Tags: []string{fmt.Sprint(n % 3), "all"}}
			commit.Labels = []store.Label{{Name: "half", Value: fmt.Sprint(n / 4)}}
			return nil
		}))
	}
	and := func(q, other store.ListQuery) store.ListQuery {
		q.Labels = append(q.Labels, other.Labels...)
		return q
	}
	best, secondHalf := c.issues.Where("score desc"), store.ListQuery{Labels: []store.Label{{Name: "half", Value: "1"}}}
	c.wantIDs(and(best, c.issues.Where("project", "1")), "7", "5", "3", "1")
	c.wantIDs(and(c.issues.Where("project", "1"), best), "7", "5", "3", "1")
	c.wantIDs(and(and(best, c.issues.Where("tags", "0")), c.issues.Where("open, title", true)), "3", "0")
	c.wantIDs(and(c.issues.Where("project", "0"), c.issues.Where("tags", "0")), "0", "6")
	c.wantIDs(and(secondHalf, c.issues.Where("tags", "1")), "4", "7")
	best.IDPrefix = c.id("3")
	c.wantIDs(best, "3")

	// The cursor of a wider query stays within the bounds, and that of another key is refused.
	best = c.issues.Where("score desc")
	best.Limit = 1
	best.Cursor = await(c, c.issues.List(ctx, best)).Next
	best.From, best.Before = 1, 3.5
	c.wantIDs(best, "3", "2", "1")
	tagged := c.issues.Where("tags", "all")
	tagged.Cursor = best.Cursor
	wantErr(c, c.issues.List(ctx, tagged), store.ErrInvalid)
	tagged.Cursor, tagged.NewestFirst = "", true
	if n := len(c.collect(tagged)); n != 8 {
		c.Errorf("a list by time has %d records", n)
	}
}

func (c queriesCase) listsByIDTurnAround() {
	c.declare("project")
	for n, name := range []string{"a", "b/1", "b/2", "b/3", "c"} {
		await(c, c.issues.Upsert(c.Context(), c.id(name), func(i *issue, commit *store.Commit) error {
			i.Project, commit.Execution.Status = "p", []store.Status{store.StatusRunning, store.StatusDone}[n%2]
			return nil
		}))
	}
	for _, q := range []store.ListQuery{{}, c.issues.Where("project", "p")} {
		q.Reverse = true
		c.wantIDs(q, "c", "b/3", "b/2", "b/1", "a")
		q.IDPrefix = c.id("b/")
		c.wantIDs(q, "b/3", "b/2", "b/1")
	}
	q := store.ListQuery{IDPrefix: c.id("b/"), Reverse: true, Limit: 2}
	q.Cursor = await(c, c.s.List(c.Context(), q)).Next
	if page := await(c, c.s.List(c.Context(), q)); len(page.Items) != 1 || page.Items[0].ID != c.id("b/1") {
		c.Errorf("the second page is %v", page)
	}
}

func (c queriesCase) removeAllChecksEachRecord() {
	const key = "project, priority"
	ctx, rivals := c.Context(), RecordsOf[issue](c.rival, c.definition)
	c.declare(key)
	join := func(name, project string) {
		await(c, rivals.Upsert(ctx, c.id(name), func(i *issue, commit *store.Commit) error {
			i.Project, commit.Labels = project, []store.Label{{Name: "project", Value: project}}
			return nil
		}))
	}
	for _, q := range []store.ListQuery{c.issues.Where(key, "p"), {Labels: []store.Label{{Name: "project", Value: "p"}}}} {
		for _, name := range []string{"edited", "leaves", "plain", "removed"} {
			join(name, "p")
		}
		c.beforeWrite(func() {
			join("edited", "p")
			join("leaves", "q")
			await(c, rivals.Remove(ctx, c.id("removed")))
		})
		if n, err := c.issues.RemoveAll(ctx, q); n != 2 || err != nil {
			c.Errorf("removed %d: %v", n, err)
		}
		c.wantIDs(store.ListQuery{}, "leaves")
	}
	limited := c.issues.Where(key, "q")
	limited.Limit = 1
	for _, q := range []store.ListQuery{{}, {Reverse: true, NewestFirst: true}, c.issues.Where(key), limited, c.issues.Where(key, 7)} {
		_, err := c.issues.RemoveAll(ctx, q)
		c.wantIs(err, store.ErrInvalid)
	}
	c.wantIDs(store.ListQuery{}, "leaves")
}

// Go's syntax is the same for these two times.
func (c queriesCase) queriesDifferByTheirZones() {
	ctx := c.Context()
	c.declare("created asc")
	await(c, c.put("a", issue{Created: time.Date(2027, 3, 1, 10, 0, 0, 0, time.UTC)}))
	hold := make(chan struct{})
	c.wire.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		<-hold
		return send()
	})
	var counts []*Future[store.Count]
	for i := range 100 {
		q := c.issues.Where("created asc")
		q.From = time.Date(2027, 3, 1, 10, 30, 0, 0, time.FixedZone("", i%2*3600))
		counts = append(counts, c.issues.Count(ctx, q))
	}
	close(hold)
	for i, count := range counts {
		if n := await(c, count); n.N != i%2 {
			c.Fatalf("count %d is %v", i, n)
		}
	}
}
