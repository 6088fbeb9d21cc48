package postgres

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/sequences"
	"github.com/quorate/quorate/store/engine"
)

// A process may keep running while its address moves to a logical subscriber, whose sequences are behind. The engine
// therefore checks the sequences before its first write to each server. A pooler changes servers without closing its
// clients' connections. Behind one, each write also checks that it has reached the same server as the login.

const otherServer = "quorate has reached another server: "

// beforeWrite mends the sequences if c's server has not been checked yet. It returns the statements with which a
// writing transaction must begin: see sameServer.
func (e *Engine) beforeWrite(c *conn) ([]engine.Statement, *failure) {
	if last := e.sequencesCheckedOn.Load(); last == nil || *last != c.serverID {
		if f := e.mendSequences(c); f != nil {
			return nil, f
		}
	}
	return e.sameServer(c), nil
}

// sameServer returns a statement that fails if a pooler has routed c to another server than at its login. Without a
// pooler, it returns none.
func (e *Engine) sameServer(c *conn) []engine.Statement {
	if !e.unprepared.Load() {
		return nil
	}
	return []engine.Statement{{SQL: "SELECT ('" + otherServer + "'||" + sqlDatabaseID + ")::int WHERE " + sqlDatabaseID + "<>?", Args: []engine.Value{engine.Text(c.serverID)}}}
}

// isOtherServer reports whether f comes from the statement of sameServer.
func isOtherServer(f *failure) bool {
	return f.code == "22P02" && strings.Contains(f.err.Error(), otherServer)
}

// mendSequences advances the sequences of c's server if they are behind their tables, and records that the server was
// checked.
func (e *Engine) mendSequences(c *conn) *failure {
	moved, err := sequences.Mend(func(stmts ...engine.Statement) ([]engine.Result, error) { return e.runPreflight(c, stmts...) })
	if f, ok := errors.AsType[*failure](err); ok {
		f.err = fmt.Errorf("compare the sequences with their tables: %v", f.err) // not wrapped, or it could look like a caller's error
		return f
	}
	if err != nil {
		return &failure{outcome: engine.NotApplied, err: err}
	}
	if moved {
		e.opts.logger.Warn("quorate: sequences were behind their tables, as after logical replication, and have been advanced")
	}
	e.sequencesCheckedOn.Store(new(c.serverID))
	return nil
}

// runPreflight runs the engine's own statements before any of the caller's are sent. It fails if a pooler has switched
// servers since c's login. Any error is a *failure.
func (e *Engine) runPreflight(c *conn, stmts ...engine.Statement) ([]engine.Result, error) {
	setup := append(e.readSettings(true), e.sameServer(c)...)
	j, f := e.newJob(c, slices.Concat(setup, stmts), engine.NotApplied)
	if f != nil {
		return nil, f
	}
	j.unprepared = true
	results, f := c.run(j)
	if f != nil {
		return nil, f
	}
	return results[len(setup):], nil
}
