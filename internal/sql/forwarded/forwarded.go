// Package forwarded has the statements by which a write takes effect once, although a follower of rqlite may forward it twice.
package forwarded

import (
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// KeptReceipts is how many stay. They go by count, since the clients share no clock; the second copy
// of a request follows the first at once.
const KeptReceipts = 100_000

// NewReceipt returns statements that insert a random token, and so fail in every later copy of their request.
func NewReceipt() []engine.Statement {
	return []engine.Statement{
		{Name: "receipt", SQL: `CREATE TABLE IF NOT EXISTS quorate_forwarded(n INTEGER PRIMARY KEY,token TEXT NOT NULL UNIQUE)`},
		{Name: "receipt", SQL: `INSERT INTO quorate_forwarded(token) VALUES(?)`, Args: []engine.Value{engine.Text(ids.Ordered())}},
		{Name: "receipt", SQL: `DELETE FROM quorate_forwarded WHERE n<=(SELECT max(n) FROM quorate_forwarded)-?`, Args: []engine.Value{engine.Int(KeptReceipts)}},
	}
}
