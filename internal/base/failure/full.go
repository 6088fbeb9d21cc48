package failure

import (
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// fullFor is how long a database counts as full after it has refused a write. A success says nothing: small writes
// still fit into pages that have room. Those who wait try again much sooner than this.
const fullFor = 10 * time.Second

// Fullness remembers for an engine that its database was full. It is safe for concurrent use.
type Fullness struct{ last atomic.Pointer[refusal] }

type refusal struct {
	at  time.Time
	err error
}

// Note takes the error of a write.
func (f *Fullness) Note(err error) {
	if !errors.Is(err, engine.ErrFull) {
		return
	}
	if failed, ok := errors.AsType[*engine.Error](err); ok && failed.Err != nil {
		err = failed.Err
	}
	f.last.Store(&refusal{at: time.Now(), err: fmt.Errorf("%w: %v", engine.ErrFull, err)})
}

// Trouble is that of [engine.Troubled].
func (f *Fullness) Trouble() error {
	if last := f.last.Load(); last != nil && time.Since(last.at) < fullFor {
		return last.err
	}
	return nil
}

// Full returns an error if an engine knows that its database has been full lately.
func Full(eng engine.Engine) error {
	if t, ok := eng.(engine.Troubled); ok {
		if why := t.Trouble(); errors.Is(why, engine.ErrFull) {
			return why
		}
	}
	return nil
}

// Passing reports whether a write was not applied for a reason of the database's own, so that the same write may
// succeed later.
func Passing(err error) bool {
	if err == nil || engine.OutcomeOf(err) != engine.NotApplied || Refused(err) || errors.Is(err, engine.ErrClosed) {
		return false
	}
	return errors.Is(err, engine.ErrFull) || errors.Is(err, engine.ErrReadOnly) || errors.Is(err, engine.ErrUnavailable) || errors.Is(err, engine.ErrUnauthorized)
}
