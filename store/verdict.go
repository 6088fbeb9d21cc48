package store

import (
	"fmt"

	"github.com/quorate/quorate/internal/sql/plan"
)

// Committed is what a won commit reports.
type Committed struct {
	// ID is the execution, Version its new version.
	ID      string
	Version int64
	// Token is the commit's random token, which the row now carries.
	Token string
	// Outbox and Spawns are the sequence numbers that the emits and spawns got,
	// in order. They are empty if there were none, if the commit was won by a request
	// whose answer was lost, or if it was settled: see [Store.Settle].
	Outbox, Spawns SeqRange

	write *Write
}

// Ref returns the commit's identity.
func (c Committed) Ref() CommitRef {
	if c.write == nil {
		return CommitRef{}
	}
	return c.write.Ref()
}

// Execution returns the state as it was committed, at its new version, ready to
// build the next commit on. Each call returns a copy of its own. It returns nil
// for a zero Committed, which [Store.Update] returns for [ErrSkip].
func (c Committed) Execution() *Execution {
	if c.write == nil {
		return nil
	}
	return c.write.Next()
}

// Committed returns the result of a commit that was reported as won.
func (w *Write) Committed() Committed {
	c := Committed{ID: w.rows.ID, Version: w.rows.Base + 1, Token: w.rows.Token, write: w}
	if b := w.rows.Beside; b != nil && !w.settles {
		c.Outbox, c.Spawns = SeqRange(b.OutboxSeqs), SeqRange(b.SpawnSeqs)
	}
	return c
}

// UnknownError says that a commit was sent and that its outcome could not be
// learned. It matches [ErrOutcomeUnknown] and whatever Err wraps.
type UnknownError struct {
	// Ref identifies the commit; give it to [Store.Resolve] to ask later.
	Ref CommitRef
	// Found is the version last seen in the database, [NoVersion] if the row was
	// not there; it means something only if Seen.
	Found int64
	// Seen reports whether the row was looked at after the commit was sent.
	Seen bool
	// Err is why no definite answer came.
	Err error

	write *Write
}

// Again returns the very same commit, to be sent again until it has a verdict: it
// is applied at most once, however often it is sent. It is nil if the error was not
// made by this process. Most callers want [Store.Settle].
func (e *UnknownError) Again() *Write {
	if e.write == nil {
		return nil
	}
	return e.write.again()
}

// Error describes what is known.
func (e *UnknownError) Error() string {
	s := fmt.Sprintf("execution %q: outcome of the commit on version %d is unknown", e.Ref.ID, e.Ref.Base)
	if e.Seen {
		if e.Found == NoVersion {
			s += ", no row was found"
		} else {
			s += fmt.Sprintf(", found version %d", e.Found)
		}
	}
	if e.Err != nil {
		s += ": " + e.Err.Error()
	}
	return s
}

// Unwrap returns ErrOutcomeUnknown and the cause.
func (e *UnknownError) Unwrap() []error {
	if e.Err == nil {
		return []error{ErrOutcomeUnknown}
	}
	return []error{ErrOutcomeUnknown, e.Err}
}

// Unknown returns the error of a commit that was sent and has no caller
// waiting any longer; err says why. Unknown must be called on a commit.
func (w *Write) Unknown(err error) *UnknownError {
	return &UnknownError{Ref: w.Ref(), Err: err, write: w}
}

// again returns a copy of a commit, to be sent again. The first request may still be
// under way, so what it notes in w is left alone.
func (w *Write) again() *Write {
	commit := *w.rows.Commit
	if b := commit.Beside; b != nil {
		commit.Beside = &plan.Beside{SideRows: b.SideRows}
	}
	second := &Write{
		rows: plan.Write{Kind: w.rows.Kind, Uncertain: true, ID: w.rows.ID, Token: w.rows.Token, Commit: &commit},
		size: w.size, state: w.state, settles: true,
	}
	second.later.Store(w.later.Load())
	return second
}

// seen is what a row says about the commits made to it.
type seen struct {
	version int64  // NoVersion if there is no row
	token   string // of the commit that made this version
	before  string // of the one before
	invalid bool   // the version is not a number, so that no commit can win
	back    error  // the version is older than one that was acknowledged
}

const invalidVersion = "version is not an integer"

type verdict uint8

const (
	verdictUnclear verdict = iota
	verdictWon             // the row carries the commit's own token
	verdictLost            // another commit took its place
	verdictOpen            // the row is still as it was before: it may yet be applied
)

// verdict tells from the row what became of a commit whose answer was lost.
func (w *Write) verdict(row seen) verdict {
	c := w.rows.Commit
	atBase := row.version == c.Base && c.Base > 0
	switch {
	case row.version != NoVersion && (row.token == w.rows.Token || row.before == w.rows.Token || w.hasWonWithLater(row)):
		return verdictWon
	case row.invalid:
		return verdictUnclear
	case row.version == c.Base+1, row.version == c.Base+2: // before would be ours
		return verdictLost
	case atBase && c.BaseKnown && row.token != c.BaseToken:
		return verdictLost
	case atBase, row.version == NoVersion && c.Base == 0:
		return verdictOpen
	}
	return verdictUnclear
}
