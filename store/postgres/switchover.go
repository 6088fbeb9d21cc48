package postgres

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/sequences"
	"github.com/quorate/quorate/store/engine"
)

// A process may keep running while its address moves to a logical subscriber, whose sequences are behind.
// So they are looked at before the first write to each server. A pooler changes servers without closing
// its clients' connections; behind one, each write makes sure that it has the server of the login.

const otherServer = "quorate has reached another server: "

// beforeWrite returns what a transaction that writes has to begin with.
func (e *Engine) beforeWrite(c *conn) ([]engine.Statement, *failure) {
	if last := e.sequencesCheckedOn.Load(); last == nil || *last != c.serverID {
		if f := e.mendSequences(c); f != nil {
			return nil, f
		}
	}
	return e.sameServer(c), nil
}

// sameServer returns a statement that fails if a pooler has led c elsewhere, or none without a pooler.
func (e *Engine) sameServer(c *conn) []engine.Statement {
	if !e.unprepared.Load() {
		return nil
	}
	return []engine.Statement{{SQL: "SELECT ('" + otherServer + "'||" + sqlDatabaseID + ")::int WHERE " + sqlDatabaseID + "<>?", Args: []engine.Value{engine.Text(c.serverID)}}}
}

// isOtherServer recognises the failure of sameServer.
func isOtherServer(f *failure) bool {
	return f.code == "22P02" && strings.Contains(f.err.Error(), otherServer)
}

// mendSequences succeeds if the sequences of c's server are not behind, or no longer.
func (e *Engine) mendSequences(c *conn) *failure {
	moved, err := sequences.Mend(func(stmts ...engine.Statement) ([]engine.Result, error) { return e.runPreflight(c, stmts...) })
	if f, ok := errors.AsType[*failure](err); ok {
		f.err = fmt.Errorf("compare the sequences with their tables: %v", f.err) // it must not pass for the refusal of a caller's statement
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

// runBeforehand runs statements of the engine's own on the server of c's login, before anything of the caller's is sent. An
// error is a *failure.
func (e *Engine) runPreflight(c *conn, stmts ...engine.Statement) ([]engine.Result, error) {
	setup := append(e.readSettings(true), e.sameServer(c)...)
	j, f := e.newJob(slices.Concat(setup, stmts), engine.NotApplied)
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
