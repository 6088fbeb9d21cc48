package changes

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	// TrimInterval is how often a process should call [Trim].
	TrimInterval = 15 * time.Minute
	// trimRest is the pause between two pages of deletions.
	trimRest = 100 * time.Millisecond
	// placeholderID is the id of the row that keeps the head of a definition whose changes are all trimmed.
	placeholderID = ""
)

// These are variables for the tests.
var (
	// retention is how long a position can be resumed.
	retention = 7 * 24 * time.Hour
	// timeMarkStep is the period within which all calls of [Trim] share one mark.
	timeMarkStep = TrimInterval
)

// Trim notes which changes have been made by now, and deletes those that were noted a week ago. It writes only for the
// definitions that have changes. A definition whose trimming fails holds up no other.
func Trim(ctx context.Context, db query.Store) error {
	definitions, err := definitionsWithChanges(enginectx.Poll.Mark(ctx), db)
	for _, row := range definitions {
		trimErr := trimDefinition(ctx, db, row.At(0))
		if ctx.Err() != nil || mayPass(trimErr) {
			return trimErr
		}
		err = cmp.Or(err, trimErr)
	}
	return err
}

func definitionsWithChanges(ctx context.Context, db query.Store) ([]query.Row, error) {
	ctx, cancel := context.WithTimeout(ctx, db.TimeLimit())
	defer cancel()
	exists, err := declared.Watch.Exists(ctx, db.Engine())
	if !exists {
		return nil, err
	}
	return query.Rows(ctx, db, "watch trim", `SELECT w.definition_id AS definition FROM quorate_watched w`+
		` WHERE (SELECT 1 FROM quorate_changes c WHERE c.definition_id=w.definition_id AND c.execution_id>'' LIMIT 1)=1`)
}

// trimDefinition raises the definition's quorate_watched.trimmed, and deletes the changes below it, a page at a time.
func trimDefinition(ctx context.Context, db query.Store, definition engine.Value) error {
	sql := &dialects[db.Engine().Traits().Dialect]
	const maxInt64 = `9223372036854775807`
	const fromWatchedRow = ofDefinition + `true`
	// If the changes came in a dump from another server (not isOurs), no position can use them, so all are deleted.
	bound := `(SELECT CASE WHEN ` + sql.isOurs + ` THEN w.trimmed ELSE ` + maxInt64 + ` END` + fromWatchedRow + `)`
	deletePage := engine.Statement{Name: "watch trim", SQL: sql.deleteBelow(bound), Args: []engine.Value{definition, engine.Int(pageRows)}}
	stmts := append(sql.advanceTrimmed(definition, clock.Now(db.Engine())), deletePage)
	for {
		results, err := write(ctx, db, stmts...)
		if err != nil {
			return err
		}
		if deleted := results[len(results)-1].RowsAffected; deleted < pageRows {
			return nil
		}
		if !retry.Sleep(ctx, trimRest) {
			return retry.Ended(ctx)
		}
		stmts = []engine.Statement{deletePage}
	}
}

// advanceTrimmed returns the statements that note the time of the latest changes, raise quorate_watched.trimmed to what
// the old marks allow, and delete the marks which nobody can need any more.
func (sql *statements) advanceTrimmed(definition engine.Value, now time.Time) []engine.Statement {
	const (
		marks    = ` FROM quorate_marks WHERE definition_id=?1`
		oldMarks = marks + ` AND token<?2`
		// allowed is the seq below which the selected marks allow changes to be deleted. The marks that Trim adds have
		// writes=0, and store that seq minus one. A process of release 0.14 trims by low alone and writes no placeholder,
		// so it must keep the newest change.
		allowed = `max(CASE WHEN writes=0 THEN low+1 ELSE low END)`
		horizon = `(SELECT ` + allowed + oldMarks + `)`
	)
	// A token begins with its time, so ?2 is a time: the end of the present period, or the start of the retention.
	definitionArgs := []engine.Value{definition}
	presentArgs := []engine.Value{definition, tokenPrefixAt(now.Truncate(timeMarkStep).Add(timeMarkStep))}
	oldArgs := []engine.Value{definition, tokenPrefixAt(now.Add(-retention))}
	return []engine.Statement{
		// Add a mark for the present period, unless an earlier mark covers all changes.
		{Name: "watch trim", Args: presentArgs, SQL: `INSERT INTO quorate_marks(definition_id,token,writes,high,low) SELECT ?1,?2,0,0,` + sql.settled + `-1` +
			ofDefinition + sql.isOurs + ` AND ` + sql.settled + `>coalesce((SELECT ` + allowed + marks + `),0) ON CONFLICT(definition_id,token) DO NOTHING`},
		// Raise trimmed to what the old marks allow.
		{Name: "watch trim", Args: oldArgs, SQL: `UPDATE quorate_watched AS w SET trimmed=` + horizon + `,tx=` + sql.tx +
			` WHERE w.definition_id=?1 AND w.trimmed<` + horizon + ` AND ` + sql.isOurs},
		// If that covers all changes, a placeholder keeps the counter from going back.
		{Name: "watch trim", Args: definitionArgs, SQL: `INSERT INTO quorate_changes(definition_id,execution_id,seq) SELECT ?1,'` + placeholderID + `',w.trimmed` +
			ofDefinition + sql.isOurs + ` AND w.trimmed>` + sql.head + ` ON CONFLICT(definition_id,execution_id) DO UPDATE SET seq=excluded.seq`},
		// Delete the old marks whose positions are all lost.
		{Name: "watch trim", Args: oldArgs, SQL: `DELETE` + oldMarks + ` AND high+1<(SELECT trimmed FROM quorate_watched WHERE definition_id=?1)`},
	}
}

// tokenPrefixAt returns the text with which the tokens of a time begin.
func tokenPrefixAt(t time.Time) engine.Value { return engine.Text(ids.OrderedAt(t)[:12]) }
