//go:build !unix

package postgres

import (
	"syscall"

	"github.com/jackc/pgx/v5/pgconn"
)

// isCut reports whether the server has closed an idle connection. It blocks for
// a millisecond.
func isClosedByServer(pg *pgconn.PgConn) bool { return readsEndOfSession(pg) }

// setUserTimeout does nothing here: keepalives find a connection that is dead.
func setUserTimeout(string, syscall.RawConn, int) {}
