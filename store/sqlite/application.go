package sqlite

import (
	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/store/engine"
)

// slowSteps is how many steps of SQLite's virtual machine cost more than compiling a batch's
// statements again.
const slowSteps = 20_000

// runApplication runs a statement of the application. The engine's plans ignore arguments, so LIKE ?
// or a partial index leads to a scan. Once a statement was slow, it is planned with its arguments as
// by other drivers. Not before, since the switch makes SQLite compile all statements again.
func (p *prepared) runApplication(c *conn, args []engine.Value, res *engine.Result) error {
	if !p.slow {
		err := p.run(c, args, res)
		p.slow = p.params > 0 && p.stmt.Status(sqlite3.STMTSTATUS_VM_STEP, true) > slowSteps
		return err
	}
	// Only an unknown option fails.
	_, _ = c.db.Config(sqlite3.DBCONFIG_ENABLE_QPSG, false)
	err := p.run(c, args, res)
	_, _ = c.db.Config(sqlite3.DBCONFIG_ENABLE_QPSG, true)
	return err
}
