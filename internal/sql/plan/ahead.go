package plan

import "github.com/quorate/quorate/store/engine"

// Ahead is the condition of a direct call, whose commit handles an event that was never stored in the inbox. The
// commit loses if a stored event is waiting for its execution, so that the call cannot overtake that event. The
// execution must already exist.
//
// Due events are not indexed by execution. One statement therefore scans the end of the inbox for the whole batch,
// with the widest of its conditions. This can make a commit lose needlessly, which costs its caller only time.
type Ahead struct {
	// Known is the number up to which the committer knows that no event waits.
	Known int64
	// Due leaves out the events that are due later, in milliseconds since 1970.
	Due int64
}

const (
	aheadName = "ahead"

	waitingSQLite = ` FROM quorate_inbox WHERE seq>?1 AND parked=0 AND due<=?2 AND CAST(execution_id AS TEXT) IN (SELECT value FROM json_each(?3))`

	relistAheadPostgres = `WITH w(id,at,token,summary,data,definition,list,moved,stored,known,due) AS (VALUES {(?,?,?,?,?,?,?,?,?,?,?)})` +
		` UPDATE executions SET ` + relistColumns + ` FROM w WHERE ` + isBaseOfText + ` AND w.id NOT IN (SELECT i.execution_id FROM quorate_inbox i` +
		` WHERE i.seq>(SELECT min(known) FROM w) AND i.parked=0 AND i.due<=(SELECT max(due) FROM w))`
)

// These statements check the [Ahead] conditions on SQLite. Each has one row of parameters for the whole batch.
var (
	aheadOptimistic  = NewText(aheadName, `{(?,?,?)}`).withSingleRow(`INSERT INTO quorate_lost(id) SELECT NULL` + waitingSQLite)
	aheadConditional = NewText(aheadName, `{(?,?,?)}`).withSingleRow(`INSERT INTO quorate_lost(id) SELECT CAST(execution_id AS TEXT)` + waitingSQLite + ` ON CONFLICT(id) DO NOTHING`)
)

// IsAhead reports whether the commit has an [Ahead] condition.
func (c *Commit) IsAhead() bool { return c.SideEffects != nil && c.Ahead != nil }

// addAhead merges the [Ahead] conditions of a batch into the widest one, and adds the row that checks it on SQLite.
func (p *Plan) addAhead() {
	if len(p.aheadCommits) == 0 {
		return
	}
	widest := *p.aheadCommits[0].Ahead
	ids := make([]string, len(p.aheadCommits))
	for i, w := range p.aheadCommits {
		widest.Known = min(widest.Known, w.Ahead.Known)
		widest.Due = max(widest.Due, w.Ahead.Due)
		ids[i] = w.ID
	}
	p.add(ahead, nil, engine.Int(widest.Known), engine.Int(widest.Due), jsonOf(ids))
}
