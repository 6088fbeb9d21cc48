package coordination

import (
	"strings"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// A process that takes a lock again at once is always quicker than one that polls. So a waiter that has seen the lock
// change hands puts itself down as next, unless another has. The column released then has the form ">RELEASED NEXT".
//
// The next release does not vacate the row, but moves that text into token, with a short lease. Only the waiter can take
// over such a token. To everybody else, including release 0.12, it is a holder like any other, whose death they can see.
const (
	hasNext      = `released LIKE '>%'`
	isNext       = ` LIKE '>% '||?2`
	hasNextOther = hasNext + ` AND NOT (released` + isNext + `)`

	becomeNextSQL = `UPDATE quorate_locks SET released='>'||released||' '||?2 WHERE name=?1 AND deadline_us>0 AND token<>?2 AND NOT (` + hasNext + `)`
	clearNextSQL  = `UPDATE quorate_locks SET released=substr(released,2,length(released)-length(?2)-2) WHERE name=?1 AND released` + isNext
	declineSQL    = `UPDATE quorate_locks SET token='',version=version+1,deadline_us=0 WHERE name=?1 AND token` + isNext
)

// turnLength is how long a released lock is kept for the next waiter.
func (l *Lock) reservationLength() time.Duration { return time.Second + 2*l.opts.RetryInterval }

// leavingLine returns the statements by which a waiter is no longer next.
func (l *Lock) cancellingReservation(token string) []engine.Statement {
	name, next := engine.Text(l.name), engine.Text(token)
	return []engine.Statement{statement(clearNextSQL, name, next), statement(declineSQL, name, next)}
}

// cutNext divides the column released, or a token. next is empty if the text names no waiter.
func cutNext(text string) (released, next string) {
	both, hasNext := strings.CutPrefix(text, ">")
	if !hasNext {
		return text, ""
	}
	released, next, _ = strings.Cut(both, " ")
	return released, next
}
