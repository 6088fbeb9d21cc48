package worker

import (
	"context"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Another service that changes the status of an execution sends no event. The store's trigger
// labels the execution with its new version instead. It cannot send the event itself, since it
// does not know whether any fleet would take it.

const (
	changedInterval = 15 * time.Second
	changedPage     = 500
)

// watchChanges wakes the executions whose status other services change, until ctx ends. It runs
// for each definition whose first slot is owned, and one of these reads for all.
func (w *worker) watchChanges(ctx context.Context) {
	for !w.watching.CompareAndSwap(false, true) {
		if !retry.Sleep(ctx, changedInterval) {
			return
		}
	}
	defer w.watching.Store(false)
	for ; ctx.Err() == nil; retry.Sleep(ctx, changedInterval) {
		n, err := w.wakeChanged(ctx)
		for err == nil && n == changedPage {
			n, err = w.wakeChanged(ctx)
		}
		if err != nil && ctx.Err() == nil && w.env.News.IsNews("changed executions") {
			w.process.Log.Warn("fleet: cannot look for executions that other services changed", "error", err)
		}
	}
}

// wakeChanged wakes a page of them and returns how many labels it removed. A label goes only
// after its event is stored, and stays if the execution has changed again. One that is left
// without a known status has to be repaired first, which labels it again.
func (w *worker) wakeChanged(ctx context.Context) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, w.process.Store.Sync().TimeLimit())
	defer cancel()
	var labels []engine.Value
	for definition := range w.definitions {
		labels = append(labels, engine.Text(record.ChangedPrefix+definition))
	}
	eng := w.process.Store.Sync().Engine()
	idColumn := query.InByteOrder(eng.Traits().Dialect, "e.id")
	rows, err := query.Rows(ctx, w.process.Store.Sync(), "changed executions",
		`SELECT l.execution_id AS id,l.name AS name,l.value AS version,(SELECT rtrim(e.quorate_list,'+') FROM executions e WHERE `+idColumn+`=l.execution_id) AS status`+
			` FROM quorate_labels l WHERE l.name IN (`+query.Marks(len(labels))+`) ORDER BY l.name,l.value LIMIT ?`, append(labels, engine.Int(changedPage))...)
	if len(rows) == 0 {
		return 0, err
	}
	var woken []*actor.DoneFuture
	var removals []engine.Statement
	for _, row := range rows {
		if row.Text(3) != "" {
			woken = append(woken, w.process.SendUrgent(ctx, strings.TrimPrefix(row.Text(1), record.ChangedPrefix), row.Text(0), record.WakeKind, record.Wake{Outside: true}))
		}
		removals = append(removals, engine.Statement{Name: "changed executions", Args: []engine.Value{row.At(0), row.At(1), row.At(2)},
			SQL: `DELETE FROM quorate_labels WHERE execution_id=? AND name=? AND value=?`})
	}
	if _, err := actor.AwaitAll(ctx, woken...); err != nil {
		return 0, err
	}
	results, err := eng.Exec(ctx, removals)
	removed := 0
	for i := range results {
		removed += int(results[i].RowsAffected)
	}
	return removed, err
}
