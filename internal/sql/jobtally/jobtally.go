// Package jobtally keeps what the jobs of a definition have done in each of the last hours and minutes.
//
// The rows of finished jobs cannot tell that: retention removes them, some jobs leave none, and counting them would cost
// as much as there are. So each worker counts its own attempts, and now and then stores its sums in a row of its own.
// Storing them twice changes nothing, and a crash loses only what was not stored yet. The rows are entries of
// coordination's cache, under a prefix that no program can have.
package jobtally

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Hours is how many are kept, with the present one.
const Hours = 24

// Hour is the attempts that have ended within one hour, or within one minute.
type Hour struct {
	// Start is when it began, in seconds since 1970.
	Start     int64 `json:"start"`
	Succeeded int64 `json:"succeeded"`
	Failed    int64 `json:"failed"`
	// Took is the sum of their durations.
	Took    time.Duration `json:"took"`
	Longest time.Duration `json:"longest"`
}

// Add adds the attempts of another.
func (h *Hour) Add(other Hour) {
	h.Succeeded += other.Succeeded
	h.Failed += other.Failed
	h.Took += other.Took
	h.Longest = max(h.Longest, other.Longest)
}

// Mean returns the mean duration of its attempts, or 0 if there were none.
func (h Hour) Mean() time.Duration {
	return h.Took / time.Duration(max(1, h.Succeeded+h.Failed))
}

const hourSeconds = int64(time.Hour / time.Second)

func startOf(t time.Time) int64 { return t.Unix() / hourSeconds * hourSeconds }

func spaceOf(definition string) string { return "~work/" + definition }

// Tally is what one process has done for one definition. Its methods are safe for concurrent use.
type Tally struct {
	definition, key string

	mu             sync.Mutex
	hours, minutes []Hour // the latest last
	// counted and stored are numbers of attempts.
	counted, stored int64
}

// New returns an empty one.
func New(definition string) *Tally { return &Tally{definition: definition, key: rand.Text()} }

// Count notes an attempt that has just ended.
func (t *Tally) Count(now time.Time, took time.Duration, succeeded bool) {
	attempt := Hour{Failed: 1, Took: took, Longest: took}
	if succeeded {
		attempt.Succeeded, attempt.Failed = 1, 0
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.hours = addToLatest(t.hours, Hours, startOf(now), attempt)
	t.minutes = addToLatest(t.minutes, Minutes, minuteOf(now), attempt)
	t.counted++
}

// addToLatest keeps up to most periods. After a clock has gone back, attempts count for the latest that it has seen.
func addToLatest(periods []Hour, most int, start int64, attempt Hour) []Hour {
	if len(periods) == 0 || periods[len(periods)-1].Start < start {
		periods = append(periods, Hour{Start: start})
		periods = slices.Delete(periods, 0, max(0, len(periods)-most))
	}
	periods[len(periods)-1].Add(attempt)
	return periods
}

const (
	// The version keeps a request that arrives late from replacing newer sums.
	storeSums = `INSERT INTO quorate_cache(space,key,value,expires,until,took,version,written) VALUES(?1,?2,?3,?4,?4,0,?5,?6)` +
		` ON CONFLICT(space,key) DO UPDATE SET value=excluded.value,expires=excluded.expires,until=excluded.until,version=excluded.version,written=excluded.written` +
		` WHERE quorate_cache.version<excluded.version`
	removeOldSums = `DELETE FROM quorate_cache WHERE space=?1 AND expires+0<?2`
	readSums      = `SELECT value AS value FROM quorate_cache WHERE space=?1 AND expires+0>?2 LIMIT ?3`
)

// Store stores the sums of those tallies that have changed, with one call of exec or none. The first time, it also removes
// the expired rows of processes that have ended.
func Store(ctx context.Context, tallies []*Tally, exec func(context.Context, []engine.Statement) ([]engine.Result, error)) error {
	var stmts []engine.Statement
	counted := make([]int64, len(tallies))
	for i, t := range tallies {
		stmts, counted[i] = t.appendStatements(stmts)
	}
	if len(stmts) == 0 {
		return nil
	}
	if _, err := exec(ctx, stmts); err != nil {
		return err
	}
	for i, t := range tallies {
		t.mu.Lock()
		t.stored = max(t.stored, counted[i])
		t.mu.Unlock()
	}
	return nil
}

func (t *Tally) appendStatements(stmts []engine.Statement) (_ []engine.Statement, counted int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.counted == t.stored {
		return stmts, t.counted
	}
	space := engine.Text(spaceOf(t.definition))
	if t.stored == 0 {
		stmts = append(stmts, engine.Statement{Name: "old job sums", SQL: removeOldSums, Args: []engine.Value{space, engine.Now(0)}})
	}
	text, _ := json.Marshal(t.row()) // numbers and strings always encode
	args := []engine.Value{space, engine.Text(t.key), engine.Text(string(text)), engine.Now(Hours * time.Hour), engine.Int(t.counted), engine.Now(0)}
	return append(stmts, engine.Statement{Name: "job sums", SQL: storeSums, Args: args}), t.counted
}

// MostProcesses is how many rows of a definition [Read] adds up.
const MostProcesses = 1000

// Day is the work of all processes for a definition.
type Day struct {
	// Hours end with the present one.
	Hours [Hours]Hour
	// Minutes do too. They lack the work of releases up to 0.5.
	Minutes [Minutes]Hour
	// Partial tells that more processes have worked than were read.
	Partial bool
}

// readRows returns the rows of each of some definitions.
func readRows(ctx context.Context, s query.Store, definitions []string) ([]engine.Result, error) {
	stmts := make([]engine.Statement, len(definitions))
	for i, name := range definitions {
		args := []engine.Value{engine.Text(spaceOf(name)), engine.Now(0), engine.Int(MostProcesses + 1)}
		stmts[i] = engine.Statement{Name: "read job sums", SQL: readSums, Args: args}
	}
	results, err := query.All(ctx, s, stmts...)
	hasNoTable := failure.Refused(err) && !errors.Is(err, engine.ErrUnauthorized) // no worker has ever run
	if hasNoTable {
		return make([]engine.Result, len(stmts)), nil
	}
	return results, err
}

// Read returns the work for each of some definitions.
func Read(ctx context.Context, s query.Store, definitions []string) ([]Day, error) {
	results, err := readRows(ctx, s, definitions)
	if err != nil {
		return nil, err
	}
	days := make([]Day, len(definitions))
	for i := range days {
		rows := query.RowsOf(results[i])
		days[i] = newDay(clock.Now(s.Engine()))
		days[i].Partial = len(rows) > MostProcesses
		for _, row := range rows {
			days[i].addRow(row.Text(0))
		}
	}
	return days, nil
}

func newDay(now time.Time) (d Day) {
	for i := range d.Hours {
		d.Hours[i].Start = startOf(now) - int64(Hours-1-i)*hourSeconds
	}
	for i := range d.Minutes {
		d.Minutes[i].Start = minuteOf(now) - int64(Minutes-1-i)*minuteSeconds
	}
	return d
}

// addRow adds the sums of one process, if they can be read. What a clock that is ahead has dated later counts for the
// present hour.
func (d *Day) addRow(text string) {
	firstHour, firstMinute := d.Hours[0].Start, d.Minutes[0].Start
	for _, stored := range parseRow(text) {
		if stored.Start >= firstHour {
			d.Hours[min((stored.Start-firstHour)/hourSeconds, Hours-1)].Add(stored.Hour)
		}
		for _, m := range stored.minutes() {
			if m.Start >= firstMinute {
				d.Minutes[min((m.Start-firstMinute)/minuteSeconds, Minutes-1)].Add(m)
			}
		}
	}
}
