package client

import (
	"errors"
	"fmt"

	writefailure "github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// Releases of rqlite differ in what they do with RETURNING. The nodes of a cluster differ too during an upgrade, so
// each response is judged by the version of the node that sent it.

// missingRows returns the failure of a write that a server of version v has applied without returning the rows of the
// statement at index.
func missingRows(index int, v version) *failure {
	why := "rqlite's own parser may not understand the statement"
	if v.lacksReturning() {
		why = fmt.Sprintf("it is rqlite %v, and this needs rqlite %v or later", v, returningSince)
	}
	return &failure{
		outcome: engine.Applied,
		reason:  engine.ErrProtocol,
		err:     fmt.Errorf("statement %d: %w: %s", index, writefailure.ErrRowsMissing, why),
	}
}

// adjustForOldServer makes the outcome unknown if a server of version v does not roll back after the statement that it
// has refused. Only the text of the statement decides that, because the server does not see [engine.Statement.Returning].
func (f *failure) adjustForOldServer(stmts []engine.Statement, v version) *failure {
	refused, ok := errors.AsType[*engine.StatementError](f.err)
	if ok && v.before(rollbackSince) && appsql.HasReturning(stmts[refused.Index].SQL) {
		f.outcome = engine.Unknown
	}
	return f
}
