package changes

import (
	"context"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/store/engine"
)

const isNotWatched = `NOT EXISTS(SELECT 1 FROM quorate_watched WHERE definition_id=?1)`

// Enable makes the database note the changes of a definition. The command is that of [declared.Change].
func Enable(ctx context.Context, eng engine.Engine, definition, command string) error {
	sql, id := &dialects[eng.Traits().Dialect], []engine.Value{engine.Text(definition)}
	// The triggers come back for all definitions, so all positions that may have missed a change must be lost first.
	stmts := []engine.Statement{
		{Name: "enable watch", SQL: `DELETE FROM quorate_marks WHERE definition_id IN (SELECT w.definition_id FROM quorate_watched w WHERE NOT (` + sql.isLive + `))`},
		{Name: "enable watch", SQL: `DELETE FROM quorate_marks WHERE definition_id=?1 AND ` + isNotWatched, Args: id},
	}
	if eng.Traits().Dialect == engine.PostgreSQL {
		stmts = append(stmts, engine.Statement{Name: "enable watch", SQL: `DELETE` + ofDefinition + `NOT ` + isFromThisServer, Args: id})
	}
	stmts = append(stmts, engine.Statement{Name: "enable watch", Args: id,
		SQL: `INSERT INTO quorate_watched(definition_id,tx,trimmed) VALUES(?1,` + sql.tx + `,0) ON CONFLICT(definition_id) DO NOTHING`})
	return declared.Watch.Enable(ctx, eng, declared.Change{Statements: stmts, Command: command})
}

// enable calls [Enable] for a service, and waits out an outage.
func (rd reader) enable(ctx context.Context, definition string) error {
	return Persist(ctx, func() error { return Enable(ctx, rd.db.Engine(), definition, "quorate migrate -watch "+definition) })
}

// Disable undoes [Enable], and loses the definition's positions.
func Disable(ctx context.Context, eng engine.Engine, definition string) error {
	exists, err := declared.Watch.Exists(ctx, eng)
	if !exists {
		return err
	}
	id := engine.Text(definition)
	err = declared.Watch.Withdraw(ctx, eng, declared.Change{Statements: []engine.Statement{
		{Name: "disable watch", SQL: `DELETE FROM quorate_watched WHERE definition_id=?1`, Args: []engine.Value{id}},
		{Name: "disable watch", SQL: `DELETE FROM quorate_marks WHERE definition_id=?1`, Args: []engine.Value{id}},
	}})
	// The changes stay if a watcher has enabled the definition again meanwhile.
	sql := dialects[eng.Traits().Dialect].deleteBelow(`(SELECT 9223372036854775807 WHERE ` + isNotWatched + `)`)
	page := []engine.Statement{{Name: "disable watch", SQL: sql, Args: []engine.Value{id, engine.Int(pageRows)}}}
	for err == nil {
		var results []engine.Result
		if results, err = eng.Exec(enginectx.ByIndex.Mark(ctx), page); err == nil && results[0].RowsAffected < pageRows {
			break
		}
	}
	return err
}
