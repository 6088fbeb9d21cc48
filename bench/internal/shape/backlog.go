package shape

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func eventMemory(ctx context.Context, t *trial) error {
	if err := t.fillInbox(ctx, t.Waiting); err != nil {
		return err
	}
	began := time.Now()
	w, err := t.startWorker(ctx, setup{Definitions: 1})
	if err != nil {
		return err
	}
	if err := t.awaitZero(ctx, "SELECT 1 WHERE NOT EXISTS(SELECT 1 FROM executions)"); err != nil {
		return err
	}
	first := time.Since(began)
	retry.Sleep(ctx, t.Duration)
	r, err := w.ask(ctx, askUsage)
	if err != nil {
		return err
	}
	record := t.column(fmt.Sprint("events=", t.Waiting))
	record("peak_mb", float64(r.PeakMemory)/1e6)
	record("first_commit_ms", millis(first))
	record("handled", float64(r.Handled))
	t.killWorkers()
	return t.expect(ctx, t.Waiting, "events wait or have taken effect", "SELECT (SELECT count(*) FROM quorate_inbox)+(SELECT count(*) FROM executions)")
}

// fillInbox stores one job for each of n executions. It sends the first ones, and has the database
// copy those with a prefix on the execution's id, which is several times as fast.
func (t *trial) fillInbox(ctx context.Context, n int) error {
	ids := make([]string, min(n, t.scaled(10_000)))
	err := sendEach(ctx, len(ids), 0, func(i int) *actor.DoneFuture {
		ids[i] = id(i)
		return t.fleet.Send(ctx, jobs, ids[i], jobKind, job{})
	})
	if err != nil {
		return err
	}
	last, err := database.Number(ctx, t.admin, "SELECT max(seq) FROM quorate_inbox")
	if err != nil {
		return err
	}
	for stored := len(ids); stored < n; stored += len(ids) {
		prefix, err := slotKeepingPrefix(strconv.Itoa(stored), ids)
		if err != nil {
			return err
		}
		_, err = t.admin.Exec(ctx, []engine.Statement{{
			SQL: "INSERT INTO quorate_inbox(definition_id,execution_id,slot,event)" +
				" SELECT definition_id,?||execution_id,slot,event FROM quorate_inbox WHERE seq<=? ORDER BY seq LIMIT ?",
			Args: []engine.Value{engine.Text(prefix), engine.Int(int64(last)), engine.Int(int64(min(len(ids), n-stored)))},
		}})
		if err != nil {
			return err
		}
	}
	return t.db.Analyze(ctx)
}

// slotKeepingPrefix extends stem to a prefix that leaves each id in its slot. A slot is the low bits
// of an FNV hash, which depend on no higher ones, so about one prefix in [store.Slots] does.
func slotKeepingPrefix(stem string, ids []string) (string, error) {
	for i := range 1000 * store.Slots {
		prefix := fmt.Sprintf("%s.%d.", stem, i)
		if !slices.ContainsFunc(ids, func(id string) bool { return store.Slot(jobs, prefix+id) != store.Slot(jobs, id) }) {
			return prefix, nil
		}
	}
	return "", errors.New("found no prefix that keeps the slots of ids")
}
