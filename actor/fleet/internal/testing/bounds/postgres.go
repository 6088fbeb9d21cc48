package bounds

import (
	"context"
	"errors"
	"math"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// PostgreSQL counts what each transaction does to tables and indexes. A reading between each two
// statements tells their work, with the plans that they really have, and with their triggers. Only
// live rows count, since how long dead ones stay depends on the server's other sessions.
const (
	relations = `SELECT array_agg(oid) FILTER (WHERE relkind='r')::text,array_agg(oid) FILTER (WHERE relkind='i')::text` +
		` FROM pg_class WHERE relnamespace=current_schema()::regnamespace`
	counters = `SELECT t.live+i.live,i.pages,t.written FROM` +
		` (SELECT sum(pg_stat_get_xact_tuples_returned(o)+pg_stat_get_xact_tuples_fetched(o))::bigint AS live,` +
		`sum(pg_stat_get_xact_tuples_inserted(o)+pg_stat_get_xact_tuples_updated(o)+pg_stat_get_xact_tuples_deleted(o))::bigint AS written FROM unnest(?1::text::oid[]) o) t,` +
		` (SELECT sum(pg_stat_get_xact_tuples_fetched(o))::bigint AS live,sum(pg_stat_get_xact_blocks_fetched(o))::bigint AS pages FROM unnest(?2::text::oid[]) o) i`
)

func openPostgres(t testing.TB, r *record) engine.Engine {
	eng := open(t, postgres.Server(postgrestest.Schema(t)))
	var oids atomic.Pointer[[]engine.Value]
	findRelations := func(ctx context.Context, _ []string) error {
		found, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: relations}})
		if err == nil {
			oids.Store(&found[0].Values)
		}
		return err
	}
	around := func(ctx context.Context, stmts []engine.Statement, next request) ([]engine.Result, error) {
		if oids.Load() == nil {
			return next(ctx, stmts)
		}
		return measure(ctx, stmts, engine.Statement{SQL: counters, Args: *oids.Load()}, next, r)
	}
	return &wrapped{defining{eng, findRelations}, around, directly}
}

// measure sends statements with readings between them. Those that repeat one text share a reading, and
// the first counts with its share by rows.
func measure(ctx context.Context, stmts []engine.Statement, reading engine.Statement, next request, r *record) ([]engine.Result, error) {
	all, readings := []engine.Statement{reading}, []int{0}
	for i, st := range stmts {
		all = append(all, st)
		if i == len(stmts)-1 || stmts[i+1].SQL != st.SQL {
			all, readings = append(all, reading), append(readings, len(all))
		}
	}
	answers, err := next(ctx, all)
	if refused, ok := errors.AsType[*engine.StatementError](err); ok {
		before, _ := slices.BinarySearch(readings, refused.Index)
		refused.Index -= before
	}
	if err != nil {
		return nil, err
	}
	var results []engine.Result
	for i, to := range readings[1:] {
		from, rows := readings[i], 0
		for _, st := range all[from+1 : to] {
			rows += max(1, st.Rows)
		}
		mean := func(counter int) int {
			before, _ := answers[from].Values[counter].Int()
			after, _ := answers[to].Values[counter].Int()
			return int(math.Ceil(float64(after-before) * float64(max(1, all[from+1].Rows)) / float64(rows)))
		}
		results = append(results, answers[from+1:to]...)
		r.add(all[from+1], work{max(mean(0), mean(1)/pagesPerRow), mean(2)})
	}
	return results, nil
}

// defining tells when tables may have been created.
type defining struct {
	engine.Transactor
	defined func(ctx context.Context, ddl []string) error
}

func (e defining) Define(ctx context.Context, ddl []string) error {
	return errors.Join(e.Transactor.Define(ctx, ddl), e.defined(ctx, ddl))
}
