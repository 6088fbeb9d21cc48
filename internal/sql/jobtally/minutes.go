package jobtally

import (
	"context"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/internal/sql/query"
)

// Minutes is how many are kept, with the present one.
const Minutes = 60

const minuteSeconds = int64(time.Minute / time.Second)

func minuteOf(t time.Time) int64 { return t.Unix() / minuteSeconds * minuteSeconds }

// storedHour is an item of a row. The last one also has the minutes and the process.
type storedHour struct {
	Hour
	Process string `json:"process,omitempty"`
	// Minutes have their start, their attempts that succeeded and failed, and the milliseconds that those took.
	Minutes [][4]int64 `json:"minutes,omitempty"`
}

// row returns what is stored of a tally that has counted something.
func (t *Tally) row() []storedHour {
	row := make([]storedHour, len(t.hours))
	for i, h := range t.hours {
		row[i].Hour = h
	}
	last := &row[len(row)-1]
	last.Process, _ = lease.Worker(lease.WorkerTag())
	first := t.minutes[len(t.minutes)-1].Start - (Minutes-1)*minuteSeconds
	for _, m := range t.minutes {
		if m.Start >= first {
			last.Minutes = append(last.Minutes, [4]int64{m.Start, m.Succeeded, m.Failed, m.Took.Milliseconds()})
		}
	}
	return row
}

// parseRow returns nil if a row cannot be read.
func parseRow(text string) (row []storedHour) {
	if json.Unmarshal([]byte(text), &row) != nil {
		return nil
	}
	return row
}

func (h storedHour) minutes() (minutes []Hour) {
	for _, m := range h.Minutes {
		minutes = append(minutes, Hour{Start: m[0], Succeeded: m[1], Failed: m[2], Took: time.Duration(m[3]) * time.Millisecond})
	}
	return minutes
}

// Lately is the time that [ByProcess] adds up. It ends with the last whole minute.
const Lately = 5 * time.Minute

// ByProcess returns the work that each process has lately done for some definitions, by its name among the workers.
func ByProcess(ctx context.Context, s query.Store, definitions []string) (map[string]Hour, error) {
	results, err := readRows(ctx, s, definitions)
	now := clock.Now(s.Engine())
	first, end := minuteOf(now.Add(-Lately)), minuteOf(now)
	work := make(map[string]Hour)
	for _, row := range query.RowsOf(results...) {
		for _, stored := range parseRow(row.Text(0)) {
			for _, m := range stored.minutes() {
				if first <= m.Start && m.Start < end {
					sum := work[stored.Process]
					sum.Add(m)
					work[stored.Process] = sum
				}
			}
		}
	}
	return work, err
}
