package jobrows

import (
	"time"

	"github.com/quorate/quorate/store/engine"
)

// StateAt returns the expression for the state that a row q of the inbox has at a time, if it is a start. args are its
// parameters, which are the first two of the statement.
func StateAt(d engine.Dialect, now time.Time) (sql string, args []engine.Value) {
	b := newStatement(d, now)
	return stateOf(d, b.now, b.until), b.args
}
