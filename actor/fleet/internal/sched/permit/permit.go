// Package permit shares limits among processes. Each limit has a ledger for each group: one row, which
// a process reads, changes by a pure function, and writes back if nobody else has. Permits leave it in
// blocks, so that most handlers start without a request.
//
// A process stops using permits before it writes that it returns them, and uses new ones only after a confirmed
// write. So a lost response never lets a limit be exceeded. A rate is a timetable, in which a process reserves the
// next starts.
package permit

import "time"

// Limit bounds either the handlers that run or those that start.
type Limit struct {
	Definition, Name string
	// Running bounds the handlers at a time. If it is 0, starts are Interval apart, and Burst of them
	// can be saved up.
	Running  int
	Interval time.Duration
	Burst    int
	// Named tells that several definitions may share the limit, and that a [Setting] may replace its numbers. Definition
	// then only names its ledgers.
	Named bool
}

// IsRate reports whether the limit bounds starts.
func (l *Limit) IsRate() bool { return l.Running == 0 }

// Setting is the numbers that a named limit has for a group. Zero ones leave those of the program.
type Setting struct {
	Running  int
	Interval time.Duration
	Burst    int
}

// with returns the limit as a setting changes it. A setting cannot change what is bounded.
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

// Key names a ledger.
type Key struct {
	*Limit
	Group string
}

// Request is what a process wants of a ledger.
type Request struct {
	Key
	// Need is how many permits it can use now, with those in use, and Desired how many it takes if nobody
	// else needs them.
	Need, Desired int
	// Keep is how many it may be using, of a limit on running handlers. It has given up all others.
	Keep int
	// PriorWriteUnknown tells that an earlier write may still land, which this one has to prevent.
	PriorWriteUnknown bool
	// Waiting is how many executions wait for the limit in the process.
	Waiting int

	// Lookahead is how far in the future a block of starts may begin. ExtraValidity is how long the rate stays unused after the block,
	// so that its starts can be used that much later.
	Lookahead, ExtraValidity time.Duration
	// Unused is how much of its last block it gives back. That block had UnusedInterval between its starts, and the given End.
	Unused, UnusedInterval time.Duration
	End                    int64
}

// Grant is the answer to an Ask.
type Grant struct {
	Status Status
	// Permits is how many the process holds in all, or how many starts a new block has.
	Permits int
	// Share is how many of them it may go on using. Contended tells that another process lacks some.
	Share     int
	Contended bool
	// Running and Interval are those of the limit, as a setting may have changed them.
	Running  int
	Interval time.Duration

	// Wait is the time until the first start of the block, or without a block until the first free start. It may have passed.
	Wait time.Duration
	// End is [Ledger.Next] after the block.
	End int64
}

// Status is what became of an Ask.
type Status uint8

// The statuses.
const (
	Failed Status = iota // its write may have been applied, or be later
	Raced                // another write came first
	Granted
)

// Holder is a process for as long as one lease lasts: the number of a lock, and its fencing token.
type Holder struct {
	Lock  int   `json:"lock"`
	Fence int64 `json:"fence"`
}

// Row is a ledger as it is stored. Version is empty if there is no row.
type Row struct {
	Key
	Version string
	Ledger
	// Setting is stored beside the ledger, and is only read.
	Setting Setting
	// ExpiresSoon tells that the row is removed soon unless it is written.
	ExpiresSoon bool
	// Err is why the row cannot be read.
	Err error
}

// Table is where ledgers are kept. Its methods block.
type Table interface {
	// Read returns a row for each key, and the database's time.
	Read([]Key) ([]Row, time.Time, error)
	// Swap writes each row whose version is still the stored one, and reports which.
	Swap([]Row) ([]bool, error)
	// Alive reports false only for a holder whose lease has ended.
	Alive(Holder) bool
}
