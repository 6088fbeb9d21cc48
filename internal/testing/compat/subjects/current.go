package main

import (
	"context"
	"database/sql"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
	_ "github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// This file is left out of an earlier release's build.

func init() { send = sendAtRandom }

// longerThanAJob is the pause before a request is repeated.
const longerThanAJob = 60 * time.Millisecond

type sender struct {
	fleet *fleet.Fleet
	eng   engine.Engine
	pool  *sql.DB // nil on rqlite
}

func sendAtRandom(running context.Context, source engine.Source, seed string) {
	ctx := context.Background()
	s := sender{eng: must(source(ctx))}
	s.fleet = must(fleet.Open(ctx, func(context.Context) (engine.Engine, error) { return losingAnswers(s.eng), nil }))
	switch os.Args[1] {
	case "sqlite":
		s.pool = must(sql.Open("sqlite3", os.Args[2]))
	case "postgres":
		config := must(pgx.ParseConfig(os.Args[2]))
		config.DefaultQueryExecMode = pgx.QueryExecModeExec // It may be behind a pooler.
		s.pool = stdlib.OpenDB(*config)
	}
	var all sync.WaitGroup
	for goroutine := range uint64(4) {
		all.Go(func() {
			random := rand.New(rand.NewPCG(must(strconv.ParseUint(seed, 10, 64)), goroutine))
			for n := 0; running.Err() == nil; n++ {
				s.enqueue(ctx, random, fmt.Sprint(seed, "/", goroutine, "/", n))
				// All senders wake at the same moments, so that they race.
				const beat = 50 * time.Millisecond
				time.Sleep(time.Until(time.Now().Truncate(beat).Add(beat)))
			}
		})
	}
	all.Wait()
}

// losingAnswers loses every fifth answer to a claim that has crossed a network.
func losingAnswers(eng engine.Engine) engine.Engine {
	w := &wire.Wire{Engine: eng}
	var requests atomic.Int64
	w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		results, err := send()
		if wire.Has(stmts, "verdict") && requests.Add(1)%5 == 0 {
			time.Sleep(longerThanAJob)
			return nil, wire.ErrLost
		}
		return results, err
	})
	return w
}

func (s sender) enqueue(ctx context.Context, random *rand.Rand, ticket string) {
	definition, subject := []string{"job", "run", "replaced"}[random.IntN(3)], fmt.Sprint(random.IntN(4))
	m := fleet.NewMethod[string, bool](s.fleet, definition, fleet.Start)
	id := m.IDFor("", subject)
	if definition == "replaced" && random.IntN(10) == 0 {
		note("cancelling", id, ticket)
		must(s.fleet.Cancel(ctx, definition, id).Await(ctx))
		note("cancelled", id, ticket)
	}
	note("sending", id, ticket)
	var receipt fleet.Receipt
	way, rollsBack := random.IntN(3), random.IntN(3) == 0
	switch {
	case way == 0:
		receipt = must(m.Enqueue(ctx, ticket, fleet.For(subject)).Await(ctx))
		rollsBack = false
	case way == 1 && s.pool != nil:
		receipt = s.inTransaction(ctx, m, subject, ticket, rollsBack)
	default:
		receipt = s.byStatements(ctx, m, subject, ticket, rollsBack)
	}
	switch {
	case rollsBack:
		note("undone", id, ticket)
	case receipt.Duplicate:
		note("duplicate", receipt.ID, ticket)
	default:
		note("accepted", receipt.ID, ticket)
	}
}

func (s sender) inTransaction(ctx context.Context, m *fleet.Method[string, bool], subject, ticket string, rollsBack bool) fleet.Receipt {
	tx := must(s.pool.BeginTx(ctx, nil))
	receipt := must(m.EnqueueTx(ctx, tx, ticket, fleet.For(subject)))
	time.Sleep(2 * time.Millisecond)
	if rollsBack {
		check(tx.Rollback())
	} else {
		check(tx.Commit())
	}
	return receipt
}

// byStatements ignores the first answer, as if it were lost.
func (s sender) byStatements(ctx context.Context, m *fleet.Method[string, bool], subject, ticket string, rollsBack bool) fleet.Receipt {
	stmts, receipt, err := m.EnqueueStatements(ctx, ticket, fleet.For(subject))
	check(err)
	if rollsBack {
		if _, err := s.eng.Exec(ctx, append(stmts, engine.Statement{SQL: "INSERT INTO done(ticket) VALUES(NULL)"})); err == nil {
			panic("the constraint has not undone the request")
		}
		return fleet.Receipt{}
	}
	s.exec(ctx, stmts)
	time.Sleep(longerThanAJob)
	return must(receipt(s.exec(ctx, stmts)))
}

// exec repeats a request that has waited too long for a lock.
func (s sender) exec(ctx context.Context, stmts []engine.Statement) []engine.Result {
	for {
		if results, err := s.eng.Exec(ctx, stmts); !engine.HeldUp(err) {
			return must(results, err)
		}
	}
}
