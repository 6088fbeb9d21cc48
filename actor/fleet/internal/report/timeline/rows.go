package timeline

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/store"
)

// Timeline is the latest events of an execution, the oldest first.
type Timeline struct {
	Rows []Row
	// Omitted counts earlier rows that are stored. Trimmed tells that still earlier ones are not.
	Omitted int
	Trimmed bool
	// Foreign are the steps that no fleet wrote.
	Foreign []store.TraceStep
}

// Row is an event on a timeline.
type Row struct {
	Event
	// At is when its handler began, or the time of its step if that is not known.
	At     time.Time `json:"at"`
	Parked bool      `json:"parked,omitempty"`
	// Status is set on the last event of a commit that changed it, with the execution's error.
	Status      store.Status `json:"status,omitempty"`
	StatusError string       `json:"status_error,omitempty"`
	Bar         Bar          `json:"-"`
}

// Bar has the places of a row's times on an axis from 0 to 1.
type Bar struct{ Due, Began, Ended float64 }

// New lays out the latest limit events of a trace.
func New(trace []store.TraceStep, limit int) Timeline {
	t := Timeline{Trimmed: len(trace) > 0 && trace[0].Index > 0}
	status := store.StatusRunning
	for _, stored := range trace {
		step, ok := Decode(stored.Entry)
		if !ok {
			t.Foreign = append(t.Foreign, stored)
			continue
		}
		for i, e := range step.Handled {
			row := Row{Event: e, At: cmp.Or(e.Began, step.At)}
			if i == len(step.Handled)-1 && (step.Status != status || step.Status.Finished()) {
				status, row.Status, row.StatusError = step.Status, step.Status, step.Error
			}
			t.Rows = append(t.Rows, row)
		}
		if step.Parked != nil {
			t.Rows = append(t.Rows, Row{Event: *step.Parked, At: step.At, Parked: true})
		}
	}
	t.Omitted = max(0, len(t.Rows)-limit)
	t.Rows = t.Rows[t.Omitted:]
	PlaceBars(t.Rows)
	return t
}

// PlaceBars shortens the time in which no event waited or ran. Otherwise one timer of a day would
// shrink every bar to nothing.
func PlaceBars(rows []Row) {
	bars := make([]*Bar, len(rows)) // in seconds, until they are scaled
	for i := range rows {
		r := &rows[i]
		began := r.At.Sub(rows[0].At).Seconds()
		r.Bar = Bar{began - r.wait().Seconds(), began, began + max(0, r.Took).Seconds()}
		bars[i] = &r.Bar
	}
	if len(bars) == 0 {
		return
	}
	slices.SortFunc(bars, func(a, b *Bar) int { return cmp.Compare(a.Due, b.Due) })
	gaps := make([]float64, len(bars)) // before each bar
	busy, end := 0.0, bars[0].Due
	for i, b := range bars {
		gaps[i] = max(0, b.Due-end)
		busy += max(0, b.Ended-max(end, b.Due))
		end = max(end, b.Ended)
	}
	longestGap := cmp.Or(busy, 1) / float64(max(20, 2*len(bars)))
	shift, length := bars[0].Due, 0.0
	for i, b := range bars {
		shift += max(0, gaps[i]-longestGap)
		*b = Bar{max(0, b.Due-shift), max(0, b.Began-shift), max(0, b.Ended-shift)}
		length = max(length, b.Ended)
	}
	length = cmp.Or(length, 1)
	for _, b := range bars {
		*b = Bar{b.Due / length, b.Began / length, b.Ended / length}
	}
}

// wait is never negative, although the sender's clock may be ahead.
func (r Row) wait() time.Duration {
	if r.Due.IsZero() {
		return 0
	}
	return max(0, r.At.Sub(r.Due))
}
