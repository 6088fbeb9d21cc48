package polling

import (
	"context"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// These are the tables whose rows the loops handle.
const (
	OutboxTable = "outbox"
	TimersTable = "timers"
)

// Queue is the work of one loop: the messages of a target, or the timers of a definition and name.
type Queue struct {
	Table      string `json:"table"`
	Definition string `json:"definition,omitempty"`
	Name       string `json:"name"`
}

// Report tells operators that a process works on a queue, and what has failed. Its JSON is a stored format.
type Report struct {
	Queue
	Failure Failure `json:"failure,omitzero"`
}

// Failure is the latest failure of a loop. It holds no record's id, which an erasure would have to remove.
type Failure struct {
	Error string    `json:"error"`
	At    time.Time `json:"at"`
	// Since is when the failed message or timer began to wait.
	Since time.Time `json:"since"`
	// Seq is the number of the failed message.
	Seq int64 `json:"seq,omitempty"`
	// IsHung is set if the loop's function has not returned.
	IsHung bool `json:"hung,omitempty"`
}

// ReportInterval is how often a loop renews its report.
const ReportInterval = time.Minute

// reportLifetime outlasts one failed renewal.
const reportLifetime = 2*ReportInterval + 30*time.Second

// A report is a row of quorate_replies, which expires like any reply. The term expires+0 keeps the planner from using
// the index on that column, which covers all replies.
const (
	reportRows       = `quorate_replies WHERE execution_id='quorate/loops'`
	isExpired        = `expires+0<CAST(?1 AS BIGINT)/1000`
	deleteReportsSQL = `DELETE FROM ` + reportRows + ` AND (` + isExpired + ` OR call_id=?2)`
	insertReportSQL  = `INSERT INTO quorate_replies(execution_id,call_id,expires,data)` +
		` VALUES('quorate/loops',?2,CAST(?1 AS BIGINT)/1000,?3) ON CONFLICT DO NOTHING`
	expiredReportSQL = `SELECT 1 AS one FROM ` + reportRows + ` AND ` + isExpired + ` LIMIT 1`
	readReportsSQL   = `SELECT data AS data FROM ` + reportRows + ` AND NOT (` + isExpired + `) LIMIT 1000`
)

// Reporter writes the report of one loop in one process.
type Reporter struct {
	Store query.Store
	ID    string // unique among all processes
}

// Write replaces the report. It also deletes expired reports, because no fleet may be there to do that.
func (r Reporter) Write(ctx context.Context, report Report) error {
	data, err := json.Marshal(report)
	if err != nil {
		return err
	}
	args := []engine.Value{engine.Now(reportLifetime), engine.Text(r.ID), engine.Text(string(data))}
	return r.exec(ctx, r.deletion(), engine.Statement{Name: "write loop report", SQL: insertReportSQL, Args: args})
}

// Delete deletes the report, and the expired ones.
func (r Reporter) Delete(ctx context.Context) error { return r.exec(ctx, r.deletion()) }

// HasExpired reports whether a process that has crashed has left a report behind.
func (r Reporter) HasExpired(ctx context.Context) (bool, error) {
	row, err := query.First(enginectx.Poll.Mark(ctx), r.Store, "loop reports", expiredReportSQL, engine.Now(0))
	return row != nil, err
}

func (r Reporter) deletion() engine.Statement {
	return engine.Statement{Name: "write loop report", SQL: deleteReportsSQL, Args: []engine.Value{engine.Now(0), engine.Text(r.ID)}}
}

func (r Reporter) exec(ctx context.Context, stmts ...engine.Statement) error {
	ctx, cancel := context.WithTimeout(enginectx.ByIndex.Mark(ctx), r.Store.TimeLimit())
	defer cancel()
	_, err := r.Store.Engine().Exec(ctx, stmts)
	return err
}

// ReadReports returns the statement whose result [ReportsIn] decodes.
func ReadReports() engine.Statement {
	return engine.Statement{Name: "loop reports", SQL: readReportsSQL, Args: []engine.Value{engine.Now(0)}}
}

// ReportsIn returns the current reports of all processes. It leaves out a row that is no report.
func ReportsIn(result engine.Result) (reports []Report) {
	for _, row := range query.RowsOf(result) {
		var report Report
		if err := json.Unmarshal([]byte(row.Text(0)), &report); err == nil {
			reports = append(reports, report)
		}
	}
	return reports
}
