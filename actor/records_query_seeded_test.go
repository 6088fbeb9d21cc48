package actor

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// phase has a text of its own, also for its zero value.
type phase int

var phaseNames = []string{"open", "closed", "archived"}

func (p phase) MarshalText() ([]byte, error) { return []byte(phaseNames[p]), nil }

func (p *phase) UnmarshalText(text []byte) error {
	if *p = phase(slices.Index(phaseNames, string(text))); *p < 0 {
		return errors.New("no such phase")
	}
	return nil
}

type person struct {
	ID   int64  `json:"id,omitempty"`
	Name string `json:"név"`
}

type issue struct {
	Project  string    `json:"project,omitempty"`
	Title    string    `json:"title"`
	Open     bool      `json:"open,omitempty"`
	Priority int64     `json:"priority"`
	Views    uint64    `json:"a.b,omitempty"`
	Score    float64   `json:"score,omitempty"`
	Created  time.Time `json:"created,omitzero"`
	Phase    phase     `json:"phase"`
	Assignee *person   `json:"assignee"`
	Tags     []string  `json:"tags"`
	Sizes    []float64 `json:"sizes,omitempty"`
}

func anyOf[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

func randomIssue(r *rand.Rand) issue {
	text := func() string {
		return anyOf(r, "", "a", "A", "a\x01", "a\x01\x01", "a\x02", "a b", "ab", "B", "é", "É", "\U0001F600", "\uFFFD", `"\u0000`, "x'00'", "2027-01-01T00:00:00Z")
	}
	float := func() float64 {
		return anyOf(r, 0, 0.1, math.Nextafter(0.1, 1), -0.1, 1, 9.5, 10, -10, 1e20, 1e21, -1e300, 1e-7, 5e-324, math.MaxFloat64, r.NormFloat64())
	}
	at := time.Unix(anyOf[int64](r, 0, -1, 1_800_000_000, 1_800_000_001, 951_782_400, 200_000_000_000, -30_000_000_000, -62_150_000_000), anyOf[int64](r, 0, 1, 1e8, 12e7, 999_999_999))
	i := issue{
		Project: anyOf(r, "", "p", "p\x01", "P"), Title: text(), Open: r.IntN(2) == 0, Score: float(), Phase: phase(r.IntN(3)),
		Priority: anyOf[int64](r, 0, 1, -1, 9, 10, math.MaxInt64, math.MaxInt64-1, math.MinInt64),
		Views:    anyOf[uint64](r, 0, 7, math.MaxUint64, math.MaxUint64-1),
		Created:  anyOf(r, time.Time{}, at.UTC(), at.In(time.FixedZone("", 19800)), at.In(time.FixedZone("", -23*3600))),
		Assignee: anyOf(r, nil, &person{r.Int64N(3), text()}),
	}
	for range r.IntN(4) {
		i.Tags, i.Sizes = append(i.Tags, anyOf(r, "bug", "Bug", "", "ui")), append(i.Sizes, anyOf(r, 0, 0.5, 2))
	}
	return i
}

// issueField is a field of a key, with the Go code that reads it.
type issueField struct {
	name                 string
	of                   func(issue) []any
	isSlice, isUnordered bool
	isLower, descends    bool
}

func scalar(name string, of func(issue) any) issueField {
	return issueField{name: name, of: func(i issue) []any { return []any{of(i)} }}
}

func anys[T any](list []T) (all []any) {
	for _, item := range list {
		all = append(all, item)
	}
	return all
}

var issueFields = []issueField{
	scalar("project", func(i issue) any { return i.Project }),
	scalar("title", func(i issue) any { return i.Title }),
	scalar("open", func(i issue) any { return i.Open }),
	scalar("priority", func(i issue) any { return i.Priority }),
	scalar("a.b", func(i issue) any { return i.Views }),
	scalar("score", func(i issue) any { return i.Score }),
	scalar("created", func(i issue) any { return i.Created }),
	scalar("assignee.id", func(i issue) any { return cmp.Or(i.Assignee, &person{}).ID }),
	scalar("assignee.név", func(i issue) any { return cmp.Or(i.Assignee, &person{}).Name }),
	{name: "phase", of: func(i issue) []any { return []any{i.Phase} }, isUnordered: true},
	{name: "tags", of: func(i issue) []any { return anys(i.Tags) }, isSlice: true},
	{name: "sizes", of: func(i issue) []any { return anys(i.Sizes) }, isSlice: true},
}

func (f issueField) isText() bool {
	return f.name == "tags" || !f.isSlice && reflect.TypeOf(f.of(issue{})[0]).Kind() == reflect.String
}

var upperASCII = regexp.MustCompile(`[A-Z]`)

func (f issueField) compare(a, b any) int {
	switch a := a.(type) {
	case string:
		if f.isLower {
			return strings.Compare(upperASCII.ReplaceAllStringFunc(a, strings.ToLower), upperASCII.ReplaceAllStringFunc(b.(string), strings.ToLower))
		}
		return strings.Compare(a, b.(string))
	case time.Time:
		return a.Compare(b.(time.Time))
	case int64:
		return cmp.Compare(a, b.(int64))
	case uint64:
		return cmp.Compare(a, b.(uint64))
	case float64:
		return cmp.Compare(a, b.(float64))
	}
	return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) // false comes first.
}

// issueKey is a key whose first fields, up to given, need a value.
type issueKey struct {
	text   string
	fields []issueField
	given  int
	// idsDescend tells that the last text descends.
	idsDescend bool
}

// randomKey begins with the given field, so that a few keys cover all.
func randomKey(r *rand.Rand, first int) (k issueKey) {
	var texts []string
	for _, n := range append([]int{first}, r.Perm(len(issueFields))[:r.IntN(5)]...) {
		f := issueFields[n]
		if slices.ContainsFunc(k.fields, func(other issueField) bool { return other.name == f.name || other.isSlice && f.isSlice }) {
			continue
		}
		f.isLower, f.descends = f.isText() && r.IntN(2) == 0, !f.isUnordered && r.IntN(2) == 0
		k.fields = append(k.fields, f)
		text := map[bool]string{false: "%s", true: "lower( %s )"}[f.isLower] + map[bool]string{false: " asc", true: "  desc"}[f.descends]
		texts = append(texts, fmt.Sprintf(text, f.name))
		if f.isText() || f.isUnordered {
			k.idsDescend = f.descends
		}
	}
	for i, f := range k.fields {
		if f.isSlice || f.isUnordered || f.isText() && f.descends != k.idsDescend {
			k.given = i + 1
		}
	}
	k.text = strings.Join(texts, ",")
	return k
}

// queriesCase compares queries with Go's own filter and sort.
type queriesCase struct {
	keysCase
	issues *Records[issue]
	random *rand.Rand
}

const issueCount = 300 // more than a page of a declaration

func TestQueriesMatchGo(t *testing.T) {
	testkit.SlowConcurrent(t)
	cases := make(map[string]func(*recordsCase))
	for seed := range uint64(testkit.Size(2, 24)) {
		cases[fmt.Sprint("seed", seed)] = withKeys(func(c keysCase) {
			queriesCase{c, RecordsOf[issue](c.s, c.definition), rand.New(rand.NewPCG(seed, 1))}.play(int(seed))
		})
	}
	runOnEachEngine(t, cases)
}

func (c queriesCase) play(seed int) {
	ctx, r := c.Context(), c.random
	var writers sync.WaitGroup
	for n := range issueCount {
		random := rand.New(rand.NewPCG(r.Uint64(), 0))
		writers.Go(func() { c.write(random, n) })
	}
	writers.Wait()

	// Other writes race with each request of the declarations.
	// The store's own requests, such as the sweep's, also call the hook, so each call has its own generator.
	var requests atomic.Uint64
	race := func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		random := rand.New(rand.NewPCG(uint64(seed), requests.Add(1)))
		var racing sync.WaitGroup
		defer racing.Wait()
		racing.Go(func() { c.write(random, random.IntN(issueCount)) })
		return send()
	}
	const keysPerSeed = 6
	var all []issueKey
	for i := range keysPerSeed {
		all = append(all, randomKey(r, (seed*keysPerSeed+i)%len(issueFields)))
	}
	c.wire.OnWrite(race)
	for _, k := range all {
		c.must(c.issues.EnsureIndex(ctx, k.text))
	}
	c.wire.OnWrite(nil)
	for range 30 {
		c.write(r, r.IntN(issueCount))
	}

	records := c.collect(store.ListQuery{Limit: 1000})
	c.wantGoToComputeTheStoredKeys(records)
	for _, k := range all {
		var pages []store.ListQuery
		for range 8 {
			pages = append(pages, c.compareRandomQuery(k, records)...)
		}
		c.compareInOneRequest(pages)
	}
	var byPrefix []store.ListQuery
	for i := range 12 {
		byPrefix = append(byPrefix, store.ListQuery{IDPrefix: c.id(fmt.Sprint(i + 22)), Limit: 5 + i%2, NewestFirst: i%3 == 0})
	}
	c.compareInOneRequest(byPrefix)
	c.walkWhileChanging(records)
}

var memberName = regexp.MustCompile(`"[^"]+":`)

// write stores or removes a random issue, as this program would, or as another service might spell it.
func (c queriesCase) write(r *rand.Rand, n int) {
	ctx, name, value := c.Context(), fmt.Sprint(n), randomIssue(r)
	text, err := json.Marshal(value)
	c.must(err)
	context := string(text)
	switch r.IntN(10) {
	case 0:
		err = c.exec(`DELETE FROM executions WHERE id=?`, c.id(name))
	case 1, 2, 3:
		context = anyOf(r,
			memberName.ReplaceAllStringFunc(context, strings.ToUpper),
			strings.NewReplacer(`"phase":"open",`, ``, `"priority":0,`, `"priority":null,`, `"title":"",`, ``, `"score":10,`, `"score":1.00E+1,`, `,0.5`, `, 50e-2`, `"a"`, `"\u0061"`).Replace(context),
		)
		if n%10 == 0 { // Typed writes refuse to change such a record.
			name, context = name+"/repeats", `{"Title":"overwritten","PRIORITY":77,`+string(text[1:])
		}
		const replace = ` ON CONFLICT(id) DO UPDATE SET data=excluded.data,version=executions.version+1`
		err = c.exec(insertForeign+replace, c.id(name), c.definition, c.document(name, context))
	default:
		expiry := anyOf(r, time.Time{}, time.Time{}, time.Now().Add(time.Hour))
		_, err = RecordsOf[issue](c.rival, c.definition).Upsert(ctx, c.id(name), func(i *issue, commit *store.Commit) error {
			*i, commit.Execution.ExpiresAt = value, expiry
			return nil
		}).Await(ctx)
	}
	if err != nil {
		c.Error(err)
	}
	if r.IntN(10) == 0 {
		expired := Record[issue]{ID: c.id(fmt.Sprint("expired/", r.Uint64())), Value: value, ExpiresAt: time.Now().Add(-time.Second)}
		await(c, RecordsOf[issue](c.rival, c.definition).Save(ctx, expired))
	}
}

func (c queriesCase) collect(q store.ListQuery) (all []Record[issue]) {
	c.Helper()
	for record, err := range c.issues.All(c.Context(), q) {
		c.must(err)
		all = append(all, record)
	}
	return all
}

// Transactions and the cache rely on that.
func (c queriesCase) wantGoToComputeTheStoredKeys(records []Record[issue]) {
	rows, err := query.Rows(c.Context(), c.rival.Sync(), "", `SELECT k.execution_id AS id,f.field AS field,k.value AS value`+
		` FROM quorate_sorted_fields f JOIN quorate_sorted_keys k ON k.name=f.name WHERE f.definition_id=? ORDER BY k.value`, engine.Text(c.definition))
	c.must(err)
	stored := make(map[string]map[string][]string)
	for _, row := range rows {
		if stored[row.Text(1)] == nil {
			stored[row.Text(1)] = make(map[string][]string)
		}
		stored[row.Text(1)][row.Text(0)] = append(stored[row.Text(1)][row.Text(0)], row.Text(2))
	}
	for name, byID := range stored {
		for _, record := range records {
			want, _ := keys.Field{Definition: c.definition, Name: name}.In(record.loaded.Context.Raw())
			if want = slices.Compact(slices.Sorted(slices.Values(want))); !slices.Equal(byID[record.ID], want) {
				c.Fatalf("%s has the keys %q in %q, want %q", record.loaded.Context.Raw(), byID[record.ID], name, want)
			}
		}
	}
}

// compareInOneRequest checks that queries which share a request get the same pages as they do alone.
func (c queriesCase) compareInOneRequest(queries []store.ListQuery) {
	for i := range queries {
		queries[i].DefinitionID = c.definition
	}
	pages, _, err := hidden.Of(c.s.st).ListAndCount(c.Context(), store.Linearizable, nil, nil, queries...)
	c.must(err)
	for i, q := range queries {
		alone := await(c, c.issues.List(c.Context(), q))
		var ids []string
		for _, e := range pages[i].Executions {
			ids = append(ids, e.ID)
		}
		if want := idsOfIssues(alone.Items); !slices.Equal(ids, want) || pages[i].Next != alone.Next {
			c.Fatalf("%+v: got the page %q in a batch, want %q", q, ids, want)
		}
	}
}

// compareRandomQuery returns the query of each page.
func (c queriesCase) compareRandomQuery(k issueKey, records []Record[issue]) (pages []store.ListQuery) {
	ctx, r := c.Context(), c.random
	given := k.given + r.IntN(min(2, len(k.fields)-k.given+1))
	model, want := anyOf(r, records...).Value, slices.Clone(records)
	keep := func(f issueField, matches func(any) bool) {
		want = slices.DeleteFunc(want, func(record Record[issue]) bool { return !slices.ContainsFunc(f.of(record.Value), matches) })
	}
	model.Tags, model.Sizes = append(model.Tags, "bug"), append(model.Sizes, 0)
	var values []any
	for _, f := range k.fields[:given] {
		value := f.of(model)[0]
		values = append(values, value)
		keep(f, func(v any) bool { return f.compare(v, value) == 0 })
	}
	q, open := c.issues.Where(k.text, values...), k.fields[given:]
	q.Reverse, q.Limit = r.IntN(2) == 0, 1+len(want)/4
	if len(open) > 0 && r.IntN(2) == 0 {
		q.From = open[0].of(randomIssue(r))[0]
		keep(open[0], func(v any) bool { return open[0].compare(v, q.From) >= 0 })
	}
	if bound := randomIssue(r); len(open) > 0 && r.IntN(2) == 0 && !bound.Created.IsZero() {
		q.Before = open[0].of(bound)[0]
		keep(open[0], func(v any) bool { return open[0].compare(v, q.Before) < 0 })
	}
	sign := map[bool]int{false: 1, true: -1}
	slices.SortFunc(want, func(a, b Record[issue]) int {
		for _, f := range open {
			if order := f.compare(f.of(a.Value)[0], f.of(b.Value)[0]); order != 0 {
				return order * sign[f.descends != q.Reverse]
			}
		}
		return strings.Compare(a.ID, b.ID) * sign[(k.idsDescend && len(open) > 0) != q.Reverse]
	})

	what := fmt.Sprintf("Where(%q, %#v) from %v before %v, reverse %t", k.text, values, q.From, q.Before, q.Reverse)
	for page := range slices.Chunk(want, q.Limit) {
		got := await(c, c.issues.List(ctx, q))
		if !slices.Equal(idsOfIssues(got.Items), idsOfIssues(page)) {
			c.Fatalf("%s: got the page %q, want %q", what, idsOfIssues(got.Items), idsOfIssues(page))
		}
		pages = append(pages, q)
		q.Cursor = got.Next
	}
	if q.Cursor != "" {
		c.Fatalf("%s: a page follows the last", what)
	}
	q.Limit = 0
	if n := await(c, c.issues.Count(ctx, q)); n.N != len(want) {
		c.Fatalf("%s: counted %v, want %d", what, n, len(want))
	}
	return pages
}

func idsOfIssues(records []Record[issue]) (ids []string) {
	for _, record := range records {
		ids = append(ids, record.ID)
	}
	return ids
}

// The loop moves some records ahead of itself.
func (c queriesCase) walkWhileChanging(records []Record[issue]) {
	ctx := c.Context()
	c.must(c.issues.EnsureIndex(ctx, "score asc"))
	q := c.issues.Where("score asc")
	q.Limit = 40
	var visited []string
	for record, err := range c.issues.All(ctx, q) {
		c.must(err)
		visited = append(visited, record.ID)
		if c.random.IntN(10) == 0 && !strings.HasSuffix(record.ID, "/repeats") {
			record.Value.Score = math.MaxFloat64
			await(c, c.issues.Save(ctx, record))
		}
	}
	if slices.Sort(visited); !slices.Equal(visited, idsOfIssues(records)) {
		c.Errorf("the walk has visited %d records, of %d", len(visited), len(records))
	}
}
