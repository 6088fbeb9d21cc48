package tables

import (
	"context"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// This file has the part of the list of jobs that is in quorate_history.

const earlierKey = `h.finished AS finished,h.execution_id AS id,h.place AS place`

func ofEnding(d engine.Dialect) string {
	return ` FROM quorate_history h` + query.NoSortOn(d) + ` WHERE h.definition_id=substr(?1,2) AND h.ending=?2 AND h.finished>0`
}

// Ended is the earlier jobs of one definition that have failed, or all its others.
type Ended struct {
	Definition string
	ending     string
}

// EndedOf returns both of a definition.
func EndedOf(definition string) []Ended {
	return []Ended{{definition, plan.EndedDone}, {definition, plan.EndedFailed}}
}

// States returns those that its jobs may have.
func (e Ended) States() []jobrows.State {
	if e.ending == plan.EndedFailed {
		return []jobrows.State{jobrows.Failed}
	}
	return []jobrows.State{jobrows.Done, jobrows.Cancelled}
}

// Range returns its keys.
func (e Ended) Range() JobRange {
	return func(d engine.Dialect, below JobKey, n int) engine.Statement {
		// The index has only the time. So that not all are sorted, it first tells how far back a page can reach.
		earliest := `coalesce((SELECT h.finished` + ofEnding(d) + ` AND h.finished<?3 ORDER BY h.finished DESC LIMIT 1 OFFSET ?6),1)`
		within := `SELECT h.finished,h.execution_id,h.place` + ofEnding(d) + ` AND h.finished BETWEEN ` + earliest + ` AND ?3 ORDER BY h.finished DESC`
		return engine.Statement{
			Name: "latest earlier jobs",
			SQL: `SELECT ` + earlierKey + ` FROM (` + within + `) h WHERE (h.finished+0,h.execution_id,h.place)<(?3,substr(?4,2),?5)` +
				` ORDER BY h.finished DESC,h.execution_id DESC,h.place DESC LIMIT ?6`,
			Args: []engine.Value{
				query.Bound(e.Definition), engine.Text(e.ending), engine.Int(below.Order), query.Bound(below.ID), engine.Int(below.Place), engine.Int(int64(n)),
			},
		}
	}
}

func (e Ended) count(d engine.Dialect, most int) engine.Statement {
	state := `CASE WHEN ` + query.Instr(d) + `(h.data,'"CANCELLED"')=0 THEN h.ending ELSE lower(` + facts.SQLText(d, "h.data", "status") + `) END`
	if e.ending == plan.EndedFailed { // The index tells enough, and these rows may have large inputs.
		state = `h.ending`
	}
	return engine.Statement{
		Name: "count earlier jobs",
		SQL:  `SELECT s.state AS state,count(*) AS n FROM (SELECT ` + state + ` AS state` + ofEnding(d) + ` ORDER BY h.finished DESC LIMIT ?3) s GROUP BY s.state`,
		Args: []engine.Value{query.Bound(e.Definition), engine.Text(e.ending), engine.Int(int64(most) + 1)},
	}
}

// DefinitionsWithEarlierJobs returns those that have any.
func (t Jobs) DefinitionsWithEarlierJobs(ctx context.Context) ([]string, error) {
	rows, err := query.Rows(ctx, byKey(t.Store), "definitions with earlier jobs", eachDefinition(`quorate_history n WHERE finished>0`))
	return each(rows, firstText), err
}

// EarlierJobs reads those with some keys.
func (t Jobs) EarlierJobs(ctx context.Context, keys []JobKey) (JobRows, error) {
	d := t.dialect()
	statement := func(name, columns string, keys []JobKey) engine.Statement {
		const row = `(substr(?,2),CAST(? AS BIGINT))`
		sql := `WITH v(x,y) AS (VALUES ` + row + strings.Repeat(`,`+row, len(keys)-1) + `),` +
			`k(z) AS (VALUES ('` + plan.EndedDone + `'),('` + plan.EndedFailed + `')) SELECT ` + earlierKey + `,` + columns + ` FROM v CROSS JOIN k` +
			lookUp(d, "quorate_history", "h", `h.execution_id=v.x AND h.ending=k.z AND h.place=v.y`)
		var args []engine.Value
		for _, k := range keys {
			args = append(args, query.Bound(k.ID), engine.Int(k.Place))
		}
		return engine.Statement{Name: name, SQL: sql, Args: args, Rows: len(keys)}
	}
	keys, bytes, err := t.fitting(ctx, keys, statement("sizes of jobs", sizeOf(d, "h.data")+` AS size`, keys))
	if err != nil {
		return JobRows{}, err
	}
	results, err := query.All(ctx, t.Store, statement("rows of jobs", t.earlierJobColumns(), keys))
	if err != nil {
		return JobRows{}, err
	}
	found := make(map[JobKey]*JobRow)
	for _, row := range query.RowsOf(results...) {
		found[jobKeyIn(row)] = earlierJobIn(row)
	}
	read := JobRows{Bytes: bytes}
	for _, k := range keys {
		read.Rows = append(read.Rows, found[k])
	}
	return read, nil
}

// earlierJobColumns follow earlierKey for earlierJobIn.
func (t Jobs) earlierJobColumns() string {
	return `h.definition_id AS definition,h.ending AS ending,h.data AS data,h.parent AS parent`
}

func earlierJobIn(row query.Row) *JobRow {
	k, definition := jobKeyIn(row), row.Text(3)
	it := &JobRow{MovedAt: time.UnixMicro(k.Order).UTC(), Place: k.Place}
	var err error
	if it.Execution, err = record.ReadEarlierJob(definition, k.ID, it.MovedAt, row.Text(5)); err != nil {
		it.Unreadable = true
		it.Execution = &store.Execution{ID: k.ID, DefinitionID: definition, Status: store.Status(strings.ToUpper(row.Text(4))), FinishedAt: it.MovedAt}
	}
	it.Execution.ParentID = row.Text(6)
	return it
}
