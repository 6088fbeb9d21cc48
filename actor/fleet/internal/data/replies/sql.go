package replies

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/internal/base/replicated"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// MaxSize is the size of the largest reply.
const MaxSize = 1 << 20

// A page is how many calls one request reads. All their replies have to fit into one response of every engine.
const (
	page = 128
	// A wide page leaves out replies of more than shortReply characters, which have up to four bytes each.
	widePage   = 2048
	shortReply = MaxSize * page / widePage / 4
)

const (
	selectNoted = `SELECT 1 FROM executions e WHERE e.id=w.id AND CAST(e.data AS TEXT) LIKE '%"` + record.CallerPrefix + `'||w.call_id||'":%'`

	callID = `substr(event,8,32)` // the store writes an event's id first

	selectEvents = `SELECT ` + callID + ` AS call_id FROM quorate_inbox WHERE ` + callID + ` IN (SELECT w.call_id FROM w) AND `
)

var (
	// A parked call has no reply: its row is the answer, which a replay takes back.
	// A reply that is too long reads as an empty text.
	answers = plan.NewText("replies", `WITH w(n,id,call_id,since,longest) AS (VALUES {(?,?,?,?,?)}) SELECT w.n AS n,`+
		`(SELECT CASE WHEN w.longest=0 OR length(r.data)<=w.longest THEN r.data ELSE '' END FROM quorate_replies r WHERE r.execution_id=w.id AND r.call_id=w.call_id AND r.expires+0>w.since ORDER BY r.expires+0 LIMIT 1) AS reply,`+
		`(SELECT coalesce(error,'') FROM quorate_inbox WHERE execution_id=w.id AND `+inboxrow.SQLLasting+` AND parked+0=1 AND (`+callID+`=w.call_id`+
		` OR (`+selectNoted+` AND CAST(e.data AS TEXT) LIKE '%"`+record.HaltedByKey+`":"'||`+callID+`||'%')=1) LIMIT 1) AS parked FROM w`)
	events = plan.NewText("waiting calls", `WITH w(definition,id,call_id) AS (VALUES {(?,?,?)}) `+
		selectEvents+inboxrow.SQLPlain+` AND definition_id IN (SELECT w.definition FROM w) UNION ALL `+
		selectEvents+inboxrow.SQLLasting+` AND execution_id IN (SELECT w.id FROM w) UNION ALL SELECT w.call_id FROM w WHERE (`+selectNoted+`)=1`)
)

// read finds out how the calls of a wide page stand. Only an audit tells that one is lost.
func read(ctx context.Context, s *store.Store, calls []*Call, audit bool) ([]Result, error) {
	if len(calls) <= page {
		return readPage(ctx, s, calls, audit, anyLength)
	}
	results, err := readPage(ctx, s, calls, audit, shortReply)
	if err != nil {
		return nil, err
	}
	var long []int
	for i, r := range results {
		if r.State == Answered && r.Text == "" {
			long = append(long, i)
		}
	}
	for places := range slices.Chunk(long, page) {
		part := make([]*Call, len(places))
		for k, i := range places {
			part[k] = calls[i]
		}
		whole, err := readPage(ctx, s, part, audit, anyLength)
		if err != nil {
			return nil, err
		}
		for k, i := range places {
			results[i] = whole[k]
		}
	}
	return results, nil
}

const anyLength = 0

// readPage reads on one snapshot.
func readPage(ctx context.Context, s *store.Store, calls []*Call, audit bool, longest int64) ([]Result, error) {
	answered, waiting := plan.Rows{Text: answers}, plan.Rows{Text: events}
	for i, c := range calls {
		answered.Args = append(answered.Args, engine.Int(int64(i)), engine.Text(c.Execution), engine.Text(c.ID), engine.Int(c.Since.UnixMilli()), engine.Int(longest))
		if audit {
			waiting.Args = append(waiting.Args, engine.Text(c.Definition), engine.Text(c.Execution), engine.Text(c.ID))
		}
	}
	traits := s.Traits()
	stmts := answered.Emit(nil, &traits)
	traits.RowsPerStatement = page // each statement goes through the backlog
	// A caller acts on its reply, so a failover must not lose that.
	found, err := query.All(replicated.Require(ctx), s, waiting.Emit(stmts, &traits)...)
	if err != nil {
		return nil, err
	}
	inInbox := make(map[string]bool)
	for _, row := range query.RowsOf(found[len(stmts):]...) {
		inInbox[row.Text(0)] = true
	}
	results := make([]Result, len(calls))
	for _, row := range query.RowsOf(found[:len(stmts)]...) {
		n, ok := row.At(0).Int()
		if !ok || n < 0 || n >= int64(len(calls)) {
			return nil, fmt.Errorf("read replies: %w", engine.ErrProtocol)
		}
		if text, ok := row.At(1).Bytes(); ok {
			results[n] = Result{State: Answered, Text: text}
		} else if text, ok := row.At(2).Bytes(); ok {
			results[n] = Result{State: Parked, Text: text}
		} else if audit && !inInbox[calls[n].ID] {
			results[n].State = Lost
		}
	}
	return results, nil
}

// No index has an execution's replies by time. So latest looks at a thousand of its own, which are
// mostly all, and at the latest thousand of all executions, among which are those of a busy one.
const latest = `SELECT call_id,expires,(SELECT r.data FROM quorate_replies r WHERE r.execution_id=?1 AND r.call_id=q.call_id AND r.expires+0=q.expires) AS data FROM (` +
	`SELECT call_id,expires FROM (SELECT call_id,expires FROM quorate_replies WHERE execution_id=?1 ORDER BY call_id LIMIT 1000) own UNION ` +
	`SELECT call_id,expires FROM (SELECT execution_id,call_id,expires FROM quorate_replies ORDER BY expires DESC LIMIT 1000) recent WHERE execution_id=?1` +
	` ORDER BY expires DESC LIMIT 10) q WHERE expires>?2 ORDER BY expires DESC`

// Latest returns up to ten replies of an execution, those that expire last first. If it has more than a
// thousand, later ones may be missing.
func Latest(ctx context.Context, s *store.Store, id string) ([]store.Reply, error) {
	rows, err := query.Rows(ctx, s, "latest replies", latest, engine.Text(id), engine.Int(time.Now().UnixMilli()))
	var all []store.Reply
	for _, row := range rows {
		data, err := store.ParseObject(row.Text(2))
		if err != nil {
			return nil, &store.InvalidDataError{ID: id, Reason: fmt.Sprintf("reply %q: %v", row.Text(0), err)}
		}
		all = append(all, store.Reply{CallID: row.Text(0), Expires: time.UnixMilli(row.Int(1)).UTC(), Data: data})
	}
	return all, err
}

// maxExamined is for how many calls one audit looks for a parked child. Replies wait meanwhile.
const maxExamined = 16

// findParkedChildren ends the calls whose runs wait for a parked child. It looks at up to budget, each less
// often as it gets older, and returns how many.
func findParkedChildren(ctx context.Context, s *store.Store, calls []*Call, results []Result, budget int) (n int) {
	for i, c := range calls {
		age := time.Since(c.sent)
		awaitsRun := c.Starts && results[i].State == Waiting
		due := age >= auditAfter && time.Since(c.examined) >= min(age/2, time.Minute)
		if n == budget || !awaitsRun || !due {
			continue
		}
		n, c.examined = n+1, time.Now()
		if x, err := s.Load(ctx, c.Execution); err == nil && x.DefinitionID == c.Definition {
			if why := lookup.ParkedChild(ctx, s, x); why != "" {
				results[i] = Result{State: Parked, Text: why}
			}
		}
	}
	return n
}
