package tables

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Replies is quorate_replies.
type Replies struct{ Store *store.Store }

// Call is one that waits. Replies that expire by Since are not its own.
type Call struct {
	Definition, Execution, ID string
	Since                     time.Time
}

// Answer is how a call stands. Text is its reply, or why it is parked.
type Answer struct {
	HasReply, IsParked, IsLost bool
	Text                       string
}

// CallsPerStatement is for how many calls an audit goes through the backlog once.
const CallsPerStatement = 128

const (
	selectNoted = `SELECT 1 FROM executions e WHERE e.id=w.id AND CAST(e.data AS TEXT) LIKE '%"` + record.CallerPrefix + `'||w.call_id||'":%'`

	callID = `substr(event,8,32)` // the store writes an event's id first
)

var (
	// A parked call has no reply: its row is the answer, which a replay takes back.
	// A reply that is too long reads as an empty text.
	answers = plan.NewText("replies", `WITH w(n,id,call_id,since,longest) AS (VALUES {(?,?,?,?,?)}) SELECT w.n AS n,`+
		`(SELECT CASE WHEN w.longest=0 OR length(r.data)<=w.longest THEN r.data ELSE '' END FROM quorate_replies r WHERE r.execution_id=w.id AND r.call_id=w.call_id AND r.expires+0>w.since ORDER BY r.expires+0 LIMIT 1) AS reply,`+
		`(SELECT coalesce(error,'') FROM quorate_inbox WHERE execution_id=w.id AND `+inboxrow.SQLLasting+` AND parked+0=1 AND (`+callID+`=w.call_id`+
		` OR (`+selectNoted+` AND CAST(e.data AS TEXT) LIKE '%"`+record.HaltedByKey+`":"'||`+callID+`||'%')=1) LIMIT 1) AS parked FROM w`)
)

var waitingCalls = [...]*plan.Text{engine.SQLite: waitingCallsOn(engine.SQLite), engine.PostgreSQL: waitingCallsOn(engine.PostgreSQL)}

func waitingCallsOn(d engine.Dialect) *plan.Text {
	selectCalls := `SELECT ` + callID + ` AS call_id FROM quorate_inbox WHERE ` + callID + query.In(d, `SELECT w.call_id FROM w`) + ` AND `
	return plan.NewText("waiting calls", `WITH w(definition,id,call_id) AS (VALUES {(?,?,?)}) `+
		selectCalls+inboxrow.SQLPlain+` AND definition_id`+query.In(d, `SELECT w.definition FROM w`)+` UNION ALL `+
		selectCalls+inboxrow.SQLLasting+` AND execution_id`+query.In(d, `SELECT w.id FROM w`)+` UNION ALL SELECT w.call_id FROM w WHERE (`+selectNoted+`)=1`)
}

// Of reads how calls stand, on one snapshot. Only an audit tells that one is lost. Unless longest is 0, a reply with more
// characters has an empty Text.
func (t Replies) Of(ctx context.Context, calls []Call, audit bool, longest int64) ([]Answer, error) {
	answered, waiting := plan.Rows{Text: answers}, plan.Rows{Text: waitingCalls[t.Store.Traits().Dialect]}
	for i, c := range calls {
		answered.Args = append(answered.Args, engine.Int(int64(i)), engine.Text(c.Execution), engine.Text(c.ID), engine.Int(c.Since.UnixMilli()), engine.Int(longest))
		if audit {
			waiting.Args = append(waiting.Args, engine.Text(c.Definition), engine.Text(c.Execution), engine.Text(c.ID))
		}
	}
	traits := t.Store.Traits()
	stmts := answered.Emit(nil, &traits)
	traits.RowsPerStatement = CallsPerStatement
	results, err := query.All(ctx, t.Store, waiting.Emit(stmts, &traits)...)
	if err != nil {
		return nil, err
	}
	inInbox := make(map[string]bool)
	for _, row := range query.RowsOf(results[len(stmts):]...) {
		inInbox[row.Text(0)] = true
	}
	found := make([]Answer, len(calls))
	for _, row := range query.RowsOf(results[:len(stmts)]...) {
		n, ok := row.At(0).Int()
		if !ok || n < 0 || n >= int64(len(calls)) {
			return nil, fmt.Errorf("read replies: %w", engine.ErrProtocol)
		}
		if text, ok := row.At(1).Bytes(); ok {
			found[n] = Answer{HasReply: true, Text: text}
		} else if text, ok := row.At(2).Bytes(); ok {
			found[n] = Answer{IsParked: true, Text: text}
		} else {
			found[n].IsLost = audit && !inInbox[calls[n].ID]
		}
	}
	return found, nil
}

// No index has an execution's replies by time. So this looks at a thousand of its own, which are
// mostly all, and at the latest thousand of all executions, among which are those of a busy one.
const latestReplies = `SELECT call_id,expires,(SELECT r.data FROM quorate_replies r WHERE r.execution_id=?1 AND r.call_id=q.call_id AND r.expires+0=q.expires) AS data FROM (` +
	`SELECT call_id,expires FROM (SELECT call_id,expires FROM quorate_replies WHERE execution_id=?1 ORDER BY call_id LIMIT 1000) own UNION ` +
	`SELECT call_id,expires FROM (SELECT execution_id,call_id,expires FROM quorate_replies ORDER BY expires DESC LIMIT 1000) recent WHERE execution_id=?1` +
	` ORDER BY expires DESC LIMIT 10) q WHERE expires>?2 ORDER BY expires DESC`

// Latest returns up to ten replies of an execution, those that expire last first. If it has more than a
// thousand, later ones may be missing.
func (t Replies) Latest(ctx context.Context, id string) ([]store.Reply, error) {
	rows, err := query.Rows(ctx, t.Store, "latest replies", latestReplies, engine.Text(id), engine.Int(time.Now().UnixMilli()))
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

// RemoveReply lets a commit remove the reply to a call that expires at a time, in milliseconds.
func RemoveReply(c *store.Commit, id, callID string, expires int64) {
	c.Exec(`DELETE FROM quorate_replies WHERE execution_id=? AND call_id=? AND expires=?`, id, callID, expires)
}

// RemoveRepliesTo lets a commit remove all replies to a call.
func RemoveRepliesTo(c *store.Commit, id, callID string) {
	c.Exec(`DELETE FROM quorate_replies WHERE execution_id=? AND call_id=?`, id, callID)
}

// RemoveReplies lets a commit remove all replies of an execution.
func RemoveReplies(c *store.Commit, id string) {
	c.Exec(`DELETE FROM quorate_replies WHERE execution_id=?`, id)
}

// ChangeReplies lets a commit give the replies to a call other data.
func ChangeReplies(c *store.Commit, id, callID string, data store.Object) {
	c.Exec(`UPDATE quorate_replies SET data=? WHERE execution_id=? AND call_id=?`, data.Raw(), id, callID)
}
