package postgres

import (
	"cmp"
	"context"
	"math/rand/v2"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// A commit with its own transaction has a dozen statements, and planning them takes the server longer than running
// them. Some poolers, such as PgBouncer since 1.21, keep track of a client's prepared statements, and prepare them on
// whichever session they lend it. Behind those, the engine prepares Quorate's statements of such commits.
//
// Other requests stay unprepared. A batch shares the cost of planning, and a pooler would keep an application's query
// prepared even after the columns of its result have changed.

// sqlFindPrepared returns a row if the session has a prepared statement of the given name.
const sqlFindPrepared = "SELECT FROM pg_catalog.pg_prepared_statements WHERE name OPERATOR(pg_catalog.=) $1"

// preparingPause is how long nothing is prepared behind a pooler that has refused or lost a prepared statement. It is
// short, because a pooler that restarts cannot be told from one that refuses by closing the connection.
const preparingPause = 5 * time.Second

func (e *Engine) pausePreparing() { e.preparingPausedAt.Store(new(time.Now())) }

// poolerPrepares reports whether c leads to a pooler that can be trusted with prepared statements. That takes one round
// trip for each connection.
func (e *Engine) poolerPrepares(c *conn) (bool, *failure) {
	pausedAt := e.preparingPausedAt.Load()
	isPaused := pausedAt != nil && time.Since(*pausedAt) < preparingPause
	if !e.unprepared.Load() || e.opts.unprepared || isPaused {
		return false, nil
	}
	if c.renamesStatements == nil {
		// If the pooler stops keeping track, another client's statement must not run under one of our names.
		c.statements.serial = rand.Int() / 2
		isRenamed, err := c.isRenamed(c.statements.name())
		if err != nil {
			e.pausePreparing()
			return false, c.broken(engine.NotApplied, err)
		}
		c.renamesStatements = &isRenamed
	}
	return *c.renamesStatements, nil
}

// isRenamed reports whether a statement that is prepared with this name has another name on the server. Only a pooler
// that keeps track of statements renames them. One transaction prepares, runs and removes the statement.
func (c *conn) isRenamed(name string) (_ bool, err error) {
	p := c.pg.StartPipeline(context.Background())
	defer func() { err = cmp.Or(err, p.Close()) }()
	p.SendPrepare(name, sqlFindPrepared, nil)
	p.SendQueryPrepared(name, [][]byte{[]byte(name)}, nil, nil)
	p.SendDeallocate(name)
	if err := p.Sync(); err != nil {
		return false, err
	}
	if _, err := p.GetResults(); err != nil {
		return false, err
	}
	got, err := p.GetResults()
	rows, ok := got.(*pgconn.ResultReader)
	if !ok {
		return false, cmp.Or(err, unexpected("%T where the rows of a statement were expected", got))
	}
	isFound := rows.NextRow()
	_, err = rows.Close()
	return !isFound, err
}
