// Package permit shares limits among processes. Each limit has a ledger for each group: one row, which
// a process reads, changes by a pure function, and writes back if nobody else has. Permits leave it in
// blocks, so that most handlers start without a request.
//
// A process stops using permits before it writes that it returns them, and uses new ones only after a confirmed
// write. So a lost response never lets a limit be exceeded. A rate is a timetable, in which a process reserves the
// next starts.
package permit

import (
	"errors"
	"time"
)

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
func (l *Limit) with(s Setting) *Limit {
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

// Ask is what a process wants of a ledger.
type Ask struct {
	Key
	// Need is how many permits it can use now, with those in use, and Wish how many it takes if nobody
	// else needs them.
	Need, Wish int
	// Keep is how many it may be using, of a limit on running handlers. It has given up all others.
	Keep int
	// Unsure tells that an earlier write may still land, which this one has to prevent.
	Unsure bool
	// Refusals counts its asks for starts since the last that got any.
	Refusals int
	// Unused is how many starts of its last block it gives back, and Receipt that block's.
	Unused  int
	Receipt int64
	// Waiting is how many executions wait for the limit in the process.
	Waiting int
}

// Grant is the answer to an Ask.
type Grant struct {
	Status Status
	// Permits is how many the process holds in all, or how many starts a new block has.
	Permits int
	// Share is how many of them it may go on using. Contended tells that another process lacks some.
	Share     int
	Contended bool
	// Wait is the time until the first start of the block, which may have passed. Without a block it is
	// the time until one can be had.
	Wait    time.Duration
	Receipt int64
	// Setting has the numbers that a named limit has gone by.
	Setting Setting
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
	// Aging tells that the row is removed soon unless it is written.
	Aging bool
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

// Exchange answers asks with one read and at most one write. It returns a grant for each, also with an
// error.
func Exchange(t Table, me Holder, asks []Ask) ([]Grant, error) {
	keys, grants := make([]Key, len(asks)), make([]Grant, len(asks))
	for i := range asks {
		keys[i] = asks[i].Key
	}
	rows, now, err := t.Read(keys)
	if err != nil {
		return grants, err
	}
	var damaged error
	var writes []Row
	var written []*Grant
	for i, ask := range asks {
		if rows[i].Err != nil {
			damaged = rows[i].Err
			continue
		}
		var changed bool
		ask.Limit = ask.with(rows[i].Setting)
		if ask.IsRate() {
			grants[i], changed = rows[i].reserve(ask, now)
		} else {
			grants[i], changed = rows[i].lease(ask, me, now, t.Alive)
		}
		if ask.Named {
			grants[i].Setting = Setting{Running: ask.Running, Interval: ask.Interval, Burst: ask.Burst}
		}
		if g := grants[i]; g.Wait <= 0 { // these start now
			ask.Waiting = max(0, ask.Waiting-(g.Permits-ask.Keep))
		}
		if rows[i].noteQueue(ask, me, now, t.Alive, changed) || rows[i].Aging && len(rows[i].Accounts) > 0 {
			writes, written = append(writes, rows[i]), append(written, &grants[i])
		}
	}
	if len(writes) == 0 {
		return grants, damaged
	}
	won, err := t.Swap(writes)
	for i, g := range written {
		if err != nil {
			*g = Grant{Status: Failed}
		} else if !won[i] {
			*g = Grant{Status: Raced}
		}
	}
	return grants, errors.Join(err, damaged)
}
