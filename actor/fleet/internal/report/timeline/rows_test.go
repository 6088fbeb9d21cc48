package timeline

import (
	"math"
	"testing"

	"github.com/quorate/quorate/store"
)

const (
	earlierRelease = `{"at":"2026-01-01T00:00:00Z","handled":[{"kind":"placed","key":"a","failed":2}],"status":"RUNNING"}`
	aDayLater      = `{"at":"2026-01-02T00:00:20Z","handled":[{"kind":"paid","due":"2026-01-02T00:00:00Z","began":"2026-01-02T00:00:06Z","took_ns":14000000000}],"status":"DONE"}`
)

func traceOf(entries ...string) (steps []store.TraceStep) {
	for i, text := range entries {
		if entry, err := store.ParseObject(text); err == nil {
			steps = append(steps, store.TraceStep{Index: int64(i), Entry: entry})
		}
	}
	return steps
}

func TestLayout(t *testing.T) {
	trace := traceOf(earlierRelease, `{"at":"quay"}`, aDayLater)
	all := New(trace, 10)
	if len(all.Rows) != 2 || len(all.Foreign) != 1 || all.Trimmed {
		t.Fatalf("%+v", all)
	}
	if r := all.Rows[0]; r.Wait() != "-" || r.Duration() != "-" || r.Attempts() != 3 || r.Notes() != nil {
		t.Errorf("the step of an earlier release: %+v", r)
	}
	// The idle day takes one second of 21.
	if r := all.Rows[1]; r.Wait() != "6s" || r.Duration() != "14s" || math.Abs(r.Bar.Began-7.0/21) > 1e-6 || r.Bar.Ended != 1 {
		t.Errorf("%+v", r)
	}
	if last := New(trace, 1); last.Omitted != 1 || last.Rows[0].Kind != "paid" || !New(trace[1:], 1).Trimmed {
		t.Errorf("%+v", last)
	}
}

func FuzzBars(f *testing.F) {
	f.Add(aDayLater, earlierRelease)
	f.Add(earlierRelease, `{"at":"9999-01-01T00:00:00Z","handled":[{"due":"0002-01-01T00:00:00Z","took_ns":-5}],"status":"DONE"}`)
	f.Fuzz(func(t *testing.T, a, b string) {
		for _, r := range New(traceOf(a, b), 10).Rows {
			if ordered := 0 <= r.Bar.Due && r.Bar.Due <= r.Bar.Began && r.Bar.Began <= r.Bar.Ended && r.Bar.Ended <= 1; !ordered {
				t.Errorf("%+v, %v", r.Bar, r.Notes())
			}
		}
	})
}
