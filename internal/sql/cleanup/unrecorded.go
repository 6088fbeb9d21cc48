package cleanup

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/store/engine"
)

// A job without a record leaves nothing when it succeeds, so its failures would seem to be all that have ended. Workers
// therefore keep the times of the latest successes in one notice for each definition. The times have a fixed width
// and the newest come first, so that any process can add its own by one statement.

// Endings is how many of a definition's latest endings others compare.
const Endings = 200

const (
	timeWidth = 16 // digits of microseconds since 1970

	addSuccesses = `INSERT INTO quorate_cache(space,key,value,expires,until,took,version,written) VALUES('~retention',?1,?2,?3,?3,0,0,?4)` +
		` ON CONFLICT(space,key) DO UPDATE SET value=substr(excluded.value||quorate_cache.value,1,%d),` +
		`expires=excluded.expires,until=excluded.until,written=excluded.written`
)

func successesKey(definition string) string { return "unrecorded/" + definition }

// encodeTimes returns the value of a notice for times that are in order.
func encodeTimes(times []time.Time) string {
	var text strings.Builder
	for _, t := range slices.Backward(times) {
		fmt.Fprintf(&text, "%0*d", timeWidth, t.UnixMicro())
	}
	return text.String()
}

// decodeTimes returns the times in the value of a notice, as far as they can be read.
func decodeTimes(text string) (times []time.Time) {
	for ; len(text) >= timeWidth; text = text[timeWidth:] {
		micros, err := strconv.ParseInt(text[:timeWidth], 10, 64)
		if err != nil {
			break
		}
		times = append(times, time.UnixMicro(micros))
	}
	return times
}

// Successes holds those of one process until they are posted. Its methods are safe for concurrent use.
type Successes struct {
	added    chan struct{}
	mu       sync.Mutex
	unposted map[string][]time.Time // by definition, oldest first
}

// NewSuccesses returns one that holds none.
func NewSuccesses() *Successes {
	return &Successes{added: make(chan struct{}, 1), unposted: make(map[string][]time.Time)}
}

// Add notes that a job has succeeded without a record.
func (s *Successes) Add(definition string, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.keep(definition, append(s.unposted[definition], at))
}

// keep is called with the lock held.
func (s *Successes) keep(definition string, times []time.Time) {
	s.unposted[definition] = times[max(0, len(times)-Endings):]
	bell.Ring(s.added)
}

// Added returns a channel that is ready when there may be something to post.
func (s *Successes) Added() <-chan struct{} { return s.added }

// Unposted returns the times that [Look] cannot find yet.
func (s *Successes) Unposted(definition string) []time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.unposted[definition])
}

// Post adds them to the notices. It keeps them only if they have surely not arrived, so that none counts twice.
func (s *Successes) Post(ctx context.Context, db DB) error {
	s.mu.Lock()
	taken := s.unposted
	s.unposted = make(map[string][]time.Time)
	s.mu.Unlock()
	if len(taken) == 0 {
		return nil
	}

	sql := fmt.Sprintf(addSuccesses, Endings*timeWidth)
	var stmts []engine.Statement
	for _, definition := range slices.Sorted(maps.Keys(taken)) { // all processes lock in one order
		args := []engine.Value{engine.Text(successesKey(definition)), engine.Text(encodeTimes(taken[definition])), engine.Now(Lately), engine.Now(0)}
		stmts = append(stmts, engine.Statement{Name: "unrecorded successes", SQL: sql, Args: args})
	}
	_, err := db.Exec(ctx, stmts)
	if errors.Is(err, engine.ErrNotApplied) {
		s.mu.Lock()
		defer s.mu.Unlock()
		for definition, times := range taken {
			s.keep(definition, append(times, s.unposted[definition]...))
		}
	}
	return err
}
