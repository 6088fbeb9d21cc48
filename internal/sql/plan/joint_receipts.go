package plan

import (
	"errors"
	"strconv"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// An execution's row shows only its last two commits, so on a busy one it cannot tell what became of a request whose
// response was lost. And once an execution is removed, nothing keeps a late copy of its creation from winning again.
// A request with joints, or with a commit that could win again, therefore leaves tokens in quorate_sent:
//
//   - Its own token. The request aborts if that exists, so only its first copy can take effect.
//   - A token that says that the request was applied.
//   - A mark for each joint that lost.
//
// After a lost response, the sender reads those tokens. If the request's own token is missing, the sender stores it, and
// reads again. No copy can then be applied any more, and the tokens show which joints won.

// Receipt is the place of one write in one request.
type Receipt struct {
	Token  string // of the request
	Number int    // of the write, if that is a joint
}

// Mark returns the token that is stored if the joint loses.
func (r Receipt) Mark() string { return r.Token + "b" + strconv.Itoa(r.Number) }

// Applied returns the token that only the request itself stores.
func (r Receipt) Applied() string { return r.Token + "a" }

var (
	storeReceipt = NewText("receipt of request", `INSERT INTO quorate_sent(token) VALUES {(?)}`)
	// VoidRequests takes the tokens of requests, and keeps those that have not been applied from ever being applied.
	VoidRequests = NewText("void request", `INSERT INTO quorate_sent(token) VALUES {(?)} ON CONFLICT(token) DO NOTHING`).unshared()
	// ReadReceipts takes rows from [TokenRange] for the tokens of requests, and returns what those have stored.
	ReadReceipts = NewText("read receipt", `{(?,?)}`).withSingleRow(`SELECT token AS token FROM quorate_sent WHERE token>=?1 AND token<?2`).unshared()
)

// emitReceipt must come first, so that a second copy of the request fails there, and not as a conflict.
func (p *Plan) emitReceipt(token string) {
	if token == "" {
		return
	}
	r := Receipt{Token: token}
	p.Statements = append(p.Statements, engine.Statement{Name: storeReceipt.name, Rows: 2, SQL: storeReceipt.sql(2), Args: []engine.Value{engine.Text(r.Token), engine.Text(r.Applied())}})
}

// RefusedAtReceipt reports whether the database has refused the request's own token, possibly because it exists.
func (p *Plan) RefusedAtReceipt(err error) bool {
	refused, ok := errors.AsType[*engine.StatementError](err)
	return ok && refused.Index == 0 && p.Statements[0].Name == storeReceipt.name && !engine.HeldUp(err)
}

const (
	// SeriesJoints is how many joints share the prefix of their tokens, which bounds the work of deleting them.
	SeriesJoints = 512
	// duplicateDelay is how long a settled request's token still stops a copy that a proxy has delayed.
	duplicateDelay = sentLife
	// receiptExpiry is when any process may delete a token. It exceeds [ResendLife] by more than a clock is usually wrong.
	receiptExpiry = 48 * time.Hour
)

// Receipts makes the tokens of a process's requests, and says when they can be deleted. They come in series with a
// common prefix. A series is deleted as a whole once each of its requests has had a definite response, and is otherwise
// left to expire like the tokens of deletions. The zero value is ready.
type Receipts struct {
	mu      sync.Mutex
	current *series
	settled []*series // oldest first
}

type series struct {
	prefix     string
	began      time.Time
	joints     int
	unanswered int // its requests without a definite response, and one more while it is the current series
	settledAt  time.Time
}

// IssuedToken is the token of one request, with the cleanup that the request should carry out.
type IssuedToken struct {
	Token string
	// Forget holds the process's own tokens that can be deleted. It may be zero.
	Forget Tokens
	// BeginsSeries is true if the request should also delete some expired tokens.
	BeginsSeries bool

	series *series
}

// Issue returns the token for a request with that many joints. A request without any counts as one. now is the wall-clock time.
func (r *Receipts) Issue(now time.Time, joints int) IssuedToken {
	r.mu.Lock()
	defer r.mu.Unlock()
	var t IssuedToken
	if r.current == nil || r.current.joints >= SeriesJoints || time.Since(r.current.began) >= prefixLife {
		if r.current != nil {
			r.release(r.current)
		}
		r.current = &series{prefix: ids.RandomAfter(ExpiringAt(now.Add(receiptExpiry))), began: time.Now(), unanswered: 1}
		t.BeginsSeries = true
	}
	if len(r.settled) > 0 && time.Since(r.settled[0].settledAt) >= duplicateDelay {
		t.Forget = Tokens{r.settled[0].prefix, r.settled[0].prefix + "g"} // "g" sorts after all hexadecimal digits.
		r.settled = r.settled[1:]
	}
	t.series = r.current
	t.Token = t.series.prefix + strconv.FormatInt(int64(0x1000+t.series.joints), 16) // All have the same length.
	t.series.joints += max(1, joints)
	t.series.unanswered++
	return t
}

// Answered records that the request with a token has had a definite response, and will not be sent again.
func (r *Receipts) Answered(t IssuedToken) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.release(t.series)
}

func (r *Receipts) release(s *series) {
	s.unanswered--
	if s.unanswered == 0 {
		s.settledAt = time.Now()
		r.settled = append(r.settled, s)
	}
}
