package cleanup

import (
	"context"
	"hash/maphash"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// queue is rows that have no index by execution, because it would cost each of them a page. To find
// those of an execution, one has to go through all.
type queue struct {
	name string
	// page selects seq and id of the rows behind ?1, up to ?2 of them.
	page string
	args []engine.Value // from ?3 on
}

// dueEvents are the events of a definition that were sent to be handled at once.
func dueEvents(db DB, definition string) queue {
	return queue{"backlog", `SELECT seq AS seq,execution_id AS id FROM quorate_inbox WHERE ` + plan.BehindInDefinition(db.Engine.Traits().Dialect, "?3", "?1") + ` AND due=0 AND parked=0 ORDER BY definition_id,seq LIMIT ?2`,
		[]engine.Value{engine.Text(definition)}}
}

var waitingChildren = queue{"waiting children", `SELECT seq AS seq,parent_id AS id FROM spawns WHERE seq>?1 ORDER BY seq LIMIT ?2`, nil}

const queuePage = 5000

// scan visits the rows of a queue, page by page. With an id, the database leaves out most rows of others.
func (q queue) scan(ctx context.Context, db DB, id string, visit func(seq engine.Value, id string)) error {
	return db.search(ctx, q.pagesAfter(0, id, visit))
}

func (q queue) pagesAfter(after int64, id string, visit func(seq engine.Value, id string)) search {
	args := append([]engine.Value{engine.Int(after), engine.Int(queuePage)}, q.args...)
	stmts := []engine.Statement{{Name: q.name, SQL: `SELECT count(*) AS n,max(seq) AS last FROM (` + q.page + `) q`, Args: args}, {Name: q.name, SQL: q.page, Args: args}}
	if id != "" {
		stmts[1].SQL, stmts[1].Args = `SELECT seq AS seq,id AS id FROM (`+q.page+`) q WHERE id=?`+strconv.Itoa(len(args)+1), append(slices.Clip(args), engine.Text(id))
	}
	return search{stmts, func(results []engine.Result) []search {
		for _, row := range query.RowsOf(results[1]) {
			visit(row.At(0), row.Text(1))
		}
		page := query.FirstOf(results[0])
		if page.Int(0) < queuePage || page.Int(1) <= after {
			return nil
		}
		return []search{q.pagesAfter(page.Int(1), id, visit)}
	}}
}

// rowsOf gives each victim its rows of the queue. There must be a victim.
func (q queue) rowsOf(victims []*Victim, add func(*Victim, engine.Value)) search {
	only, at := "", byID(victims)
	if len(victims) == 1 {
		only = victims[0].ID
	}
	return q.pagesAfter(0, only, func(seq engine.Value, id string) {
		if v := at[id]; v != nil {
			add(v, seq)
		}
	})
}

// members are the executions that had rows in a queue at one time. It takes four bytes for each row, and
// now and then takes another execution for one of them, each time a different one.
type members struct {
	seed    maphash.Seed
	hashes  []uint32
	asked   int       // about so many executions
	renewal time.Time // no other look before
}

func (q queue) members(ctx context.Context, db DB) (members, error) {
	m, began := members{seed: maphash.MakeSeed()}, time.Now()
	err := q.scan(ctx, db, "", func(_ engine.Value, id string) { m.hashes = append(m.hashes, uint32(maphash.String(m.seed, id))) })
	slices.Sort(m.hashes)
	m.renewal = time.Now().Add(restAfter(time.Since(began), lookShare))
	return m, err
}

func (m *members) has(v *Victim) bool {
	m.asked++
	_, found := slices.BinarySearch(m.hashes, uint32(maphash.String(m.seed, v.ID)))
	return found
}

// stale reports whether another look costs little beside the work that this one has served.
func (m *members) stale() bool { return m.asked >= len(m.hashes) && !time.Now().Before(m.renewal) }

func byID(victims []*Victim) map[string]*Victim {
	at := make(map[string]*Victim, len(victims))
	for _, v := range victims {
		at[v.ID] = v
	}
	return at
}

// findAll looks for all that waits for the victims, before the transaction that purges them.
func findAll(ctx context.Context, db DB, victims []*Victim) error {
	if err := db.search(ctx, searchDue(db, victims)...); err != nil {
		return err
	}
	if err := findChildren(ctx, db, victims); err != nil {
		return err
	}
	return findIndexed(ctx, db, victims)
}

func searchDue(db DB, victims []*Victim) (searches []search) {
	definitions := make(map[string][]*Victim)
	for _, v := range victims {
		definitions[v.Definition] = append(definitions[v.Definition], v)
	}
	for name, some := range definitions {
		searches = append(searches, dueEvents(db, name).rowsOf(some, func(v *Victim, seq engine.Value) { v.events, v.due = append(v.events, seq), true }))
	}
	return searches
}

// searchOwn looks for all that a deletion removes with the victims, except for their due events.
func searchOwn(db DB, victims []*Victim) []search {
	return []search{searchChildren(victims), searchIndexed(db, victims), searchTokens(db, victims)}
}

func findChildren(ctx context.Context, db DB, victims []*Victim) error {
	if len(victims) == 0 {
		return nil
	}
	return db.search(ctx, searchChildren(victims))
}

func searchChildren(victims []*Victim) search {
	return waitingChildren.rowsOf(victims, func(v *Victim, seq engine.Value) { v.spawns = append(v.spawns, seq) })
}

const (
	isThere = `(SELECT 1 FROM executions e WHERE e.id=w.id LIMIT 1)=1`

	selectLinks = `WITH w(id,a,b) AS (VALUES {(?,?,?)}) SELECT s.token AS token,w.id AS id FROM w CROSS JOIN `
)

var (
	lastingOf  = dialects{engine.SQLite: selectLasting(engine.SQLite), engine.PostgreSQL: selectLasting(engine.PostgreSQL)}
	reusableOf = dialects{engine.SQLite: selectReusable(engine.SQLite), engine.PostgreSQL: selectReusable(engine.PostgreSQL)}
	// If there is no execution yet, its events stay, and so does what keeps them from being repeated.
	receivedOf = plan.NewText("received events", `WITH w(id) AS (VALUES {(?)}) SELECT w.id AS id FROM w`+
		` WHERE (SELECT 1 FROM quorate_received r WHERE r.execution_id=w.id LIMIT 1)=1 AND `+isThere)
	linksOf = dialects{
		engine.SQLite:     plan.NewText("keys of events", selectLinks+`quorate_sent s WHERE s.token>=w.a AND s.token<w.b AND `+isThere),
		engine.PostgreSQL: plan.NewText("keys of events", selectLinks+`LATERAL (SELECT token FROM quorate_sent WHERE token>=w.a AND token<w.b OFFSET 0) s WHERE `+isThere),
	}
)

// mayBeginAgain is about an execution e. If it has withdrawn events, only its definition could tell that it does not.
func mayBeginAgain(d engine.Dialect) string {
	return `(` + facts.SQLIsReusable(d, "e") + ` OR ` + facts.SQLHasWithdrawn(d, "e") + `)`
}

// selectLasting goes by the definition too. Under the same id, but another definition, the inbox has the messages that
// an execution has published; these are not its own.
func selectLasting(d engine.Dialect) *plan.Text {
	isCancel := facts.SQLIsOfKind(d, "quorate_inbox", inboxrow.CancelKind)
	return plan.NewText("waiting events", `SELECT execution_id AS id,seq AS seq,CASE WHEN parked=0 THEN due END AS due,CASE WHEN name IS NULL AND parked=0 THEN`+
		` (SELECT 1 FROM executions e WHERE e.id=quorate_inbox.execution_id AND `+mayBeginAgain(d)+`) WHEN name IS NULL THEN`+
		` (SELECT 1 FROM executions e WHERE e.id=quorate_inbox.execution_id AND (`+facts.SQLHasWithdrawn(d, "e")+` OR `+isCancel+`)) END AS restarts,`+
		`CASE WHEN name IS NULL AND parked=0 THEN 1 END AS sent FROM quorate_inbox WHERE definition_id=(SELECT e.definition_id FROM executions e WHERE e.id=quorate_inbox.execution_id)`+
		` AND `+inboxrow.SQLLasting+` AND execution_id IN ({?})`)
}

func selectReusable(d engine.Dialect) *plan.Text {
	return plan.NewText("reusable executions", `WITH w(id) AS (VALUES {(?)}) SELECT w.id AS id FROM w`+
		` WHERE (SELECT 1 FROM executions e WHERE e.id=w.id AND `+mayBeginAgain(d)+` LIMIT 1)=1`)
}

// findIndexed looks for what an index by execution finds, in requests of limited size.
func findIndexed(ctx context.Context, db DB, victims []*Victim) error {
	for some := range slices.Chunk(victims, pageSize) {
		if err := db.search(ctx, searchIndexed(db, some)); err != nil {
			return err
		}
	}
	return nil
}

// readTraits returns the engine's traits for reads, which are cheaper with many rows in a statement on any engine.
func (db DB) readTraits() *engine.Traits {
	traits := db.Engine.Traits()
	traits.RowsPerStatement = max(traits.RowsPerStatement, pageSize)
	return &traits
}

func searchIndexed(db DB, victims []*Victim) search {
	traits := db.readTraits()
	lasting, received, reusable := plan.Rows{Text: lastingOf[traits.Dialect]}, plan.Rows{Text: receivedOf}, plan.Rows{Text: reusableOf[traits.Dialect]}
	for _, v := range victims {
		lasting.Args = append(lasting.Args, engine.Text(v.ID))
		if v.due {
			reusable.Args = append(reusable.Args, engine.Text(v.ID))
		}
	}
	received.Args = lasting.Args
	stmts := reusable.Emit(received.Emit(lasting.Emit(nil, traits), traits), traits)
	return search{stmts, func(results []engine.Result) []search {
		at, now := byID(victims), db.now().UnixMilli()
		for i := range results {
			for _, row := range query.RowsOf(results[i]) {
				switch v := at[row.Text(0)]; {
				case v == nil: // the table compares ids in its own way
				case i < received.First:
					v.events = append(v.events, row.At(1))
					v.due = v.due || !row.At(2).IsNull() && row.Int(2) <= now
					v.sent = v.sent || !row.At(4).IsNull()
					v.restarts = v.restarts || !row.At(3).IsNull()
				case i < reusable.First:
					v.received = true
				default:
					v.restarts = true
				}
			}
		}
		return nil
	}}
}

// searchTokens gives each victim the tokens of the events that it has accepted once.
func searchTokens(db DB, victims []*Victim) search {
	at := byID(victims)
	return search{selectLinksOf(db, linksOf, slices.Sorted(maps.Keys(at))), func(results []engine.Result) []search {
		for _, row := range query.RowsOf(results...) {
			if v := at[row.Text(1)]; v != nil {
				v.tokens = append(v.tokens, plan.LinkedTokens(row.Text(0))...)
			}
		}
		return nil
	}}
}

// findTokens returns the tokens of the events that executions have accepted once. of is linksOf or anyLinksOf.
func findTokens(ctx context.Context, db DB, of dialects, ids ...string) (tokens []string, _ error) {
	rows, err := findLinks(ctx, db, of, ids)
	for _, row := range rows {
		tokens = append(tokens, plan.LinkedTokens(row.Text(0))...)
	}
	return tokens, err
}

// findLinks returns rows of a link and its execution.
func findLinks(ctx context.Context, db DB, of dialects, ids []string) ([]query.Row, error) {
	return db.AllRows(ctx, selectLinksOf(db, of, ids)...)
}

func selectLinksOf(db DB, of dialects, ids []string) []engine.Statement {
	traits := db.Engine.Traits()
	links := plan.Rows{Text: of[traits.Dialect]}
	for _, id := range ids {
		for _, r := range plan.OnceLinks(db.now(), id) {
			links.Args = append(links.Args, engine.Text(id), engine.Text(r.From), engine.Text(r.To))
		}
	}
	return links.Emit(nil, &traits)
}
