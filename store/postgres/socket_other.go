//go:build !unix

package postgres

import (
	"syscall"

	"github.com/jackc/pgx/v5/pgconn"
)

// isClosedByServer reports whether the server has closed an idle connection. It blocks for a millisecond.
func isClosedByServer(pg *pgconn.PgConn) bool { return readsEndOfSession(pg) }

// setUserTimeout does nothing on these systems, where only keepalives detect a dead connection.
func setUserTimeout(string, syscall.RawConn, int) {}
