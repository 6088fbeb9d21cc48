// Package permit divides limits among processes. A limit has one ledger for each group, stored as one row. To get or
// return permits, a process reads the row, changes it with a pure function, and writes it back with a compare-and-swap
// (exchange.go). A process takes several permits at a time, so that most handlers start without a database request.
//
// There are two kinds of limit:
//
//   - A concurrency limit bounds the handlers that run at once. Its ledger records how many permits each process holds
//     (ledger.go).
//   - A rate bounds how often handlers start. Its permits are called tokens, and each token is a time at which one
//     handler may start. A process reserves a block of consecutive tokens (rate.go).
//
// A process stops using permits before it writes that it returns them, and uses new permits only after the write is
// confirmed. A lost response can therefore never cause a limit to be exceeded.
package permit

import "time"

// Limit is either a concurrency limit or a rate.
type Limit struct {
	// Definition and Name together identify the limit's ledgers.
	Definition, Name string
	// Running is the maximum number of handlers that run at once. If it is 0, the limit is a rate: its tokens are
	// Interval apart, and up to Burst unused tokens can be saved up.
	Running  int
	Interval time.Duration
	Burst    int
	// Named is true if several definitions can share the limit, and an operator's [Setting] can replace its numbers.
	// Definition then holds the limit's own name instead of a definition's.
	Named bool
}

// IsRate reports whether the limit is a rate rather than a concurrency limit.
func (l *Limit) IsRate() bool { return l.Running == 0 }

// Setting holds the numbers that an operator has set for a group of a named limit. Where they are zero, the program's
// numbers apply.
type Setting struct {
	Running  int
	Interval time.Duration
	Burst    int
}

// withSetting returns the limit with the numbers of s. A setting cannot turn a rate into a concurrency limit, or the
// reverse.
func (l *Limit) withSetting(s Setting) *Limit {
	switch {
	case !l.IsRate() && s.Running > 0:
		changed := *l
		changed.Running = s.Running
		return &changed
	case l.IsRate() && s.Interval > 0:
		changed := *l
		changed.Interval, changed.Burst = s.Interval, max(s.Burst, 1)
		return &changed
	}
	return l
}

// Key identifies a ledger.
type Key struct {
	*Limit
	Group string
}

// Request is what a process asks of one ledger. It can both ask for permits and return them.
type Request struct {
	Key
	// Need is how many permits the process can use now, including those in use. Desired is how many it would like to
	// have in stock, if no other process needs them.
	Need, Desired int
	// Keep is how many permits of a concurrency limit the process may still be using. It returns all others.
	Keep int
	// PriorWriteUnknown is true if the outcome of an earlier write is unknown. The ledger of a concurrency limit is
	// then written even if it is unchanged, so that the earlier write can no longer be applied.
	PriorWriteUnknown bool
	// Waiting is how many executions in this process are waiting for the limit. It is only reported to operators.
	Waiting int

	// The remaining fields apply only to rates.
	//
	// Lookahead is how far in the future a new block may begin. ExtraValidity is how long the rate gives out no tokens
	// after the block, which lets the process use the block's tokens that much later.
	Lookahead, ExtraValidity time.Duration
	// Unused is the length of time that the process returns from the end of its previous block. UnusedInterval and End
	// are the Interval and End of that block.
	Unused, UnusedInterval time.Duration
	End                    int64
}

// Grant is the answer to a Request.
type Grant struct {
	Status Status
	// Permits is the total number of permits that the process now holds. For a rate, it is the number of tokens in the
	// new block.
	Permits int
	// Share is how many permits of a concurrency limit the process may continue to use. It must return any others as
	// its handlers finish.
	Share int
	// Contended is true if another process holds fewer permits than it needs.
	Contended bool
	// Running and Interval are the limit's effective numbers, after any Setting.
	Running  int
	Interval time.Duration

	// Wait is the time until the first token of the new block. If no block was granted, it is the time until the first
	// free token. It is negative if that time has passed.
	Wait time.Duration
	// End is the value of [Ledger.Next] just after the block was reserved.
	End int64
}

// Status is the outcome of a Request.
type Status uint8

// The statuses.
const (
	Failed  Status = iota // the request failed; its write may have been applied, or may still be applied later
	Raced                 // another process wrote the ledger first, so nothing was changed
	Granted               // the request was applied, although it may have got no permits
)

// Holder identifies a process for the duration of one lease, by the number of the lease's lock and its fencing token.
type Holder struct {
	Lock  int   `json:"lock"`
	Fence int64 `json:"fence"`
}

// Row is a ledger together with the data that is stored alongside it. Version is empty if the row does not exist yet.
type Row struct {
	Key
	Version string
	Ledger
	// Setting is stored separately from the ledger. This package never writes it.
	Setting Setting
	// ExpiresSoon is true if the row will soon be deleted unless it is written again.
	ExpiresSoon bool
	// Err is set if the row cannot be decoded.
	Err error
}

// Table stores the ledgers. Its methods block.
type Table interface {
	// Read returns one row for each key, and the database's current time.
	Read([]Key) ([]Row, time.Time, error)
	// Swap writes each row whose Version still matches the stored version, and reports for each row whether it was
	// written.
	Swap([]Row) ([]bool, error)
	// Alive reports whether a holder may still be alive. It returns false only if the holder's lease has certainly
	// ended.
	Alive(Holder) bool
}
