package tables

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/outboxrow"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// No index leads to a target's messages or to the timers of a name. So queues are counted among the oldest and the
// newest rows of each table. A queue that has rows only between those is still found if its loop reports a failure.

const (
	// ExpiredTable stands for the expired records, which wait for the sweep.
	ExpiredTable = "expired"
	// sweepTime is how long a healthy sweep may take to reach an expired record.
	sweepTime = 3 * time.Minute
	// mostQueues is how many queues of one table are listed. Targets and names may be as many as the records.
	mostQueues = 20
)

// Queue is the waiting rows of one target, of one definition's timers with one name, or of the sweep.
type Queue struct {
	polling.Queue
	Waiting store.Count
	// Since is when the oldest row began to wait, and Execution is its record. Either may be unknown.
	Since     time.Time
	Execution string
	// IsRunning is set if a loop has reported on the queue. Failure is the latest one of all processes.
	IsRunning bool
	Failure   polling.Failure
}

// byName returns the statements whose results [queuesIn] decodes.
func (t StoreQueues) byName(now time.Time) []engine.Statement {
	return []engine.Statement{t.outboxQueues(), timerQueues(now), expiredQueue(now), polling.ReadReports()}
}

// queuesIn decodes the results of [StoreQueues.byName] into the queues that have waiting rows, sorted by table,
// definition and name.
func queuesIn(results []engine.Result) []Queue {
	queues := slices.Concat(
		each(query.RowsOf(results[0]), outboxQueueIn),
		each(query.RowsOf(results[1]), timerQueueIn),
		each(query.RowsOf(results[2]), expiredQueueIn))
	for _, report := range polling.ReportsIn(results[3]) {
		queues = withReport(queues, report)
	}
	slices.SortFunc(queues, func(a, b Queue) int {
		return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.Definition, b.Definition), cmp.Compare(a.Name, b.Name))
	})
	return queues
}

// withReport merges a polling loop's report into its queue. If the queue is not listed, it is added only if the report has
// a failure and the table has more rows than were counted. If all rows were counted, the failed row is gone by now.
func withReport(queues []Queue, report polling.Report) []Queue {
	hasFailed := !report.Failure.At.IsZero()
	at := slices.IndexFunc(queues, func(q Queue) bool { return q.Queue == report.Queue })
	if at < 0 {
		hasUncountedRows := slices.ContainsFunc(queues, func(q Queue) bool { return q.Table == report.Table && q.Waiting.More })
		if !hasFailed || !hasUncountedRows {
			return queues
		}
		at = len(queues)
		queues = append(queues, Queue{Queue: report.Queue, Waiting: store.Count{N: 1, More: true}})
	}
	q := &queues[at]
	q.IsRunning = true
	if report.Failure.At.After(q.Failure.At) {
		q.Failure = report.Failure
	}
	failedRowIsOlder := q.Waiting.More && report.Failure.Since.Before(q.Since) // The count may have missed it.
	if hasFailed && (q.Since.IsZero() || failedRowIsOlder) {
		q.Since = report.Failure.Since
	}
	return queues
}

// bothEndsSQL returns a query for the first and the last rows of another, which has no ORDER BY.
func bothEndsSQL(rows, ascending, descending string) string {
	const end = `SELECT * FROM (%s ORDER BY %s LIMIT %d) %s`
	return fmt.Sprintf(end, rows, ascending, mostQueued, "oldest") + ` UNION ` + fmt.Sprintf(end, rows, descending, mostQueued, "newest")
}

// firstOfEachSQL returns a query for the first row of each queue. It adds the columns n, which counts the queue's rows,
// and total, which counts all.
func firstOfEachSQL(rows, queue, order string) string {
	counted := `SELECT r.*,count(*) OVER (PARTITION BY ` + queue + `) AS n,count(*) OVER () AS total,` +
		`row_number() OVER (PARTITION BY ` + queue + ` ORDER BY ` + order + `) AS place FROM (` + rows + `) r`
	return `SELECT * FROM (` + counted + `) c WHERE place=1 ORDER BY ` + order + ` LIMIT ` + strconv.Itoa(mostQueues)
}

// waitingIn returns the count in a row that begins with the columns n and total.
func waitingIn(row query.Row) store.Count {
	n, isSample := int(row.Int(0)), row.Int(1) == 2*mostQueued
	return store.Count{N: min(n, mostQueued), More: isSample || n > mostQueued}
}

func (t StoreQueues) outboxQueues() engine.Statement {
	d := t.Store.Traits().Dialect
	rows := bothEndsSQL(`SELECT seq,coalesce(target_id,'') AS target FROM outbox`, `seq`, `seq DESC`)
	lookUp := func(value string) string { return `(SELECT ` + value + ` FROM outbox o WHERE o.seq=q.seq)` }
	return engine.Statement{Name: "store queues by name", SQL: `SELECT n,total,target,` +
		lookUp(outboxrow.SQLField(d, "event", "created_time")) + ` AS created,` +
		lookUp(outboxrow.SQLSender(d, "event")) + ` AS sender` +
		` FROM (` + firstOfEachSQL(rows, `target`, `seq`) + `) q`}
}

func outboxQueueIn(row query.Row) Queue {
	return Queue{
		Queue:     polling.Queue{Table: polling.OutboxTable, Name: row.Text(2)},
		Waiting:   waitingIn(row),
		Since:     createdTime(row.Text(3)),
		Execution: outboxrow.SenderID(row.Text(4)),
	}
}

// createdTime returns the time in an event's field created_time, or zero.
func createdTime(text string) time.Time {
	created, _ := time.Parse(time.RFC3339Nano, text)
	return created.UTC()
}

func timerQueues(now time.Time) engine.Statement {
	const order = `fire_at,execution_id,path`
	overdue := bothEndsSQL(`SELECT `+order+` FROM timers WHERE fire_at<=?1`, order, `fire_at DESC,execution_id DESC,path DESC`)
	rows := `SELECT ` + order + `,coalesce((SELECT definition_id FROM executions e WHERE e.id=t.execution_id),'') AS definition FROM (` + overdue + `) t`
	return engine.Statement{
		Name: "store queues by name",
		SQL:  `SELECT n,total,definition,execution_id,path,fire_at FROM (` + firstOfEachSQL(rows, `definition,path`, order) + `) q`,
		Args: []engine.Value{engine.Float(float64(now.UnixMicro()) / 1e6)},
	}
}

func timerQueueIn(row query.Row) Queue {
	oldest := storeTimerIn(row[3:])
	return Queue{
		Queue:     polling.Queue{Table: polling.TimersTable, Definition: row.Text(2), Name: oldest.Path},
		Waiting:   waitingIn(row),
		Since:     oldest.FireAt,
		Execution: oldest.ExecutionID,
	}
}

func expiredQueue(now time.Time) engine.Statement {
	const expired = `SELECT value,execution_id FROM quorate_labels WHERE name='` + facts.LabelExpires + `' AND value>'' AND value<=?1 ORDER BY value,execution_id LIMIT ?2`
	return engine.Statement{
		Name: "store queues by name",
		SQL:  `SELECT count(*) OVER () AS n,value,execution_id FROM (` + expired + `) x ORDER BY value,execution_id LIMIT 1`,
		Args: []engine.Value{engine.Text(fmt.Sprintf("%018d", now.Add(-sweepTime).UnixMicro())), engine.Int(mostQueued + 1)},
	}
}

func expiredQueueIn(row query.Row) Queue {
	n := int(row.Int(0))
	return Queue{
		Queue:     polling.Queue{Table: ExpiredTable},
		Waiting:   store.Count{N: min(n, mostQueued), More: n > mostQueued},
		Since:     expiryIn(row.Text(1)),
		Execution: row.Text(2),
	}
}
