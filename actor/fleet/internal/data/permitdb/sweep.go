package permitdb

import (
	"context"
	"log/slog"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const (
	// sweepInterval is also how long an unused row stays, which outlasts any request that has read it.
	sweepInterval = time.Hour
	sweepRows     = 500

	// An index by time would cost each exchange, so a sweep goes through all ledgers, page by page.
	pageSQL = `SELECT definition_id,name,group_id,CASE WHEN until<?4 THEN 1 ELSE 0 END AS unused FROM quorate_permits` +
		` WHERE (definition_id,name,group_id)>(?1,?2,?3) ORDER BY definition_id,name,group_id LIMIT ?5`
	removeSQL = `DELETE FROM quorate_permits` + isRow + ` AND until<?4`
)

// Sweep removes unused ledgers, now and each hour, until ctx ends.
func Sweep(ctx context.Context, s *store.Store, log *slog.Logger) {
	for ok := true; ok; ok = retry.Sleep(ctx, sweepInterval) {
		if err := sweep(ctx, s); err != nil && ctx.Err() == nil {
			log.Warn("fleet: unused rows of limits cannot be removed", "error", err)
		}
	}
}

func sweep(ctx context.Context, s *store.Store) (err error) {
	for after := (rowKey{engine.Text(""), engine.Text(""), engine.Text("")}); ; {
		began, more := time.Now(), false
		if after, more, err = sweepPage(ctx, s, after); !more || !retry.Sleep(ctx, time.Since(began)) {
			return err
		}
	}
}

// rowKey is a definition, a name and a group, as they are stored.
type rowKey [3]engine.Value

func sweepPage(ctx context.Context, s *store.Store, after rowKey) (last rowKey, more bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, s.TimeLimit())
	defer cancel()
	unused := engine.Now(-sweepInterval)
	rows, err := query.Rows(ctx, s, "sweep permits", pageSQL, append(after[:], unused, engine.Int(sweepRows))...)
	var removals []engine.Statement
	for _, row := range rows {
		last = rowKey{row.At(0), row.At(1), row.At(2)}
		if row.Int(3) == 1 {
			removals = append(removals, engine.Statement{Name: "sweep permits", SQL: removeSQL, Args: append(last[:], unused)})
		}
	}
	if len(removals) > 0 {
		_, err = s.Engine().Exec(ctx, removals)
	}
	return last, err == nil && len(rows) == sweepRows, err
}
