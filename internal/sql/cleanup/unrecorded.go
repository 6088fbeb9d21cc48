package cleanup

import (
	"context"
	"crypto/rand"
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
// and the newest come first, so that any process can add its own by one statement. Each report begins with a random
// mark of the same width, so that it counts once however often it is sent.

// Endings is how many of a definition's latest endings others compare.
const Endings = 200

const (
	timeWidth   = 16 // digits of microseconds since 1970
	markPrefix  = "#"
	noticeWidth = 2 * Endings * timeWidth // at worst, each time has a mark of its own

	addSuccesses = `INSERT INTO quorate_cache(space,key,value,expires,until,took,version,written) VALUES('~retention',?1,?2,?3,?3,0,0,?4)` +
		` ON CONFLICT(space,key) DO UPDATE SET value=substr(excluded.value||quorate_cache.value,1,%d),` +
		`expires=excluded.expires,until=excluded.until,written=excluded.written WHERE quorate_cache.value NOT LIKE ?5`
)

func successesKey(definition string) string { return "unrecorded/" + definition }

// EncodeTimes returns the value of a notice for times that are in order.
func EncodeTimes(times []time.Time) string {
	var text strings.Builder
	for _, t := range slices.Backward(times) {
		fmt.Fprintf(&text, "%0*d", timeWidth, t.UnixMicro())
	}
	return text.String()
}

// DecodeTimes returns the times in the value of a notice, as far as they can be read.
func DecodeTimes(text string) (times []time.Time) {
	for ; len(text) >= timeWidth; text = text[timeWidth:] {
		if strings.HasPrefix(text, markPrefix) {
			continue
		}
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
	doubtful []engine.Statement     // a report that may not have arrived
}

// NewSuccesses returns one that holds none.
func NewSuccesses() *Successes {
	return &Successes{added: make(chan struct{}, 1), unposted: make(map[string][]time.Time)}
}

// Add notes that a job has succeeded without a record, or that the next job at its id has replaced the record.
func (s *Successes) Add(definition string, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	times := append(s.unposted[definition], at)
	s.unposted[definition] = times[max(0, len(times)-Endings):]
	bell.Ring(s.added)
}

// Added returns a channel that is ready when there may be something to post.
func (s *Successes) Added() <-chan struct{} { return s.added }

// Unposted returns the times that no report holds yet.
func (s *Successes) Unposted(definition string) []time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.unposted[definition])
}

// Post adds the successes to the notices. After an error, the next call repeats the report before it makes a new one.
func (s *Successes) Post(ctx context.Context, db DB) error {
	if err := s.send(ctx, db, s.takeDoubtful()); err != nil {
		return err
	}
	return s.send(ctx, db, s.takeUnposted())
}

func (s *Successes) send(ctx context.Context, db DB, report []engine.Statement) error {
	if len(report) == 0 {
		return nil
	}
	_, err := db.Exec(ctx, report)
	if err != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.doubtful = report
		bell.Ring(s.added)
	}
	return err
}

func (s *Successes) takeDoubtful() []engine.Statement {
	s.mu.Lock()
	defer s.mu.Unlock()
	report := s.doubtful
	s.doubtful = nil
	return report
}

// takeUnposted turns the unposted successes into a report.
func (s *Successes) takeUnposted() (report []engine.Statement) {
	s.mu.Lock()
	defer s.mu.Unlock()
	sql := fmt.Sprintf(addSuccesses, noticeWidth)
	mark := markPrefix + rand.Text()[:timeWidth-len(markPrefix)]
	for _, definition := range slices.Sorted(maps.Keys(s.unposted)) { // all processes lock in one order
		value := mark + EncodeTimes(s.unposted[definition])
		args := []engine.Value{
			engine.Text(successesKey(definition)), engine.Text(value), engine.Now(Lately), engine.Now(0), engine.Text("%" + mark + "%"),
		}
		report = append(report, engine.Statement{Name: "unrecorded successes", SQL: sql, Args: args})
	}
	clear(s.unposted)
	return report
}
