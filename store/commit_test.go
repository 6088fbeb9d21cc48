package store

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/plan"
)

func TestSecondsSurviveAsTimes(t *testing.T) {
	for _, s := range []float64{0, 1.5, -0.5, 1700000000, 1700000000.25, 1700000000.1234567, math.Nextafter(1700000000, 0), 253402300799.99997, -1700000000.75} {
		if got := toSeconds(fromSeconds(s)); got != s {
			t.Errorf("%v became %v", s, got)
		}
	}
	for _, at := range []time.Time{{}, time.Unix(0, 0), time.Date(2262, 1, 2, 3, 4, 5, 123456000, time.UTC), time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)} {
		back := fromSeconds(toSeconds(at))
		if d := back.Sub(at).Abs(); d > 50*time.Microsecond || back.Location() != time.UTC {
			t.Errorf("%v became %v", at, back)
		}
	}
}

// The event of a timer has the id that services in Python give it.
func TestEventIDOfATimer(t *testing.T) {
	for seconds, want := range map[float64]string{
		1: "1.0", 1700000000: "1700000000.0", 1700000000.25: "1700000000.25", 0: "0.0", -1.5: "-1.5", 0.0001: "0.0001", 0.00001: "1e-05", 1e16: "1e+16", 1e15: "1000000000000000.0", 1.5e300: "1.5e+300",
	} {
		timer := Timer{ExecutionID: "x", Path: "/a:b", FireAt: fromSeconds(seconds), seconds: seconds}
		if got := timer.EventID(); got != "timeout:x:/a:b:"+want {
			t.Errorf("%v: %s, want %s", seconds, got, want)
		}
	}
}

func TestTimersFoldPerPath(t *testing.T) {
	at := func(s int64) time.Time { return time.Unix(s, 0) }
	s := fakeStore(&fakeEngine{traits: fakeTraits})
	w, err := s.PrepareCommit(&Commit{Execution: NewExecution("d"), Timers: []TimerOp{
		Schedule("a", at(1)), Schedule("b", at(0)), CancelTimer("a"), Schedule("c", at(2)), Schedule("c", at(3)), CancelTimer("d"), Schedule("d", at(4)),
	}})
	if err != nil {
		t.Fatal(err)
	}
	b := w.encoded.SideEffects
	if !slices.Equal(b.Cancels, []string{"a"}) || !slices.Equal(b.Schedules, []plan.Timer{{Path: "b"}, {Path: "c", At: 3}, {Path: "d", At: 4}}) {
		t.Errorf("cancels %v, schedules %v", b.Cancels, b.Schedules)
	}
}

func TestCommitKnowsWhatItWasBuiltOn(t *testing.T) {
	s := fakeStore(&fakeEngine{traits: fakeTraits})
	x := NewExecution("d")
	prepare := func(x *Execution) *Write {
		t.Helper()
		w, err := s.PrepareCommit(&Commit{Execution: x})
		if err != nil {
			t.Fatal(err)
		}
		return w
	}
	a := prepare(x)
	b := prepare(a.Next())
	if a.encoded.BaseKnown || a.encoded.Base != 0 || a.Key() != x.ID || !a.IsCommit() {
		t.Errorf("the first commit: %+v", a.encoded.Commit)
	}
	if b.encoded.BaseToken != a.encoded.Token || b.encoded.Base != 1 || b.encoded.Token == a.encoded.Token {
		t.Errorf("the second commit: base %d, token %q, built on %q", b.encoded.Base, b.encoded.BaseToken, a.encoded.Token)
	}
	if a.Committed().Ref() != a.Ref() || a.Ref() != (CommitRef{ID: x.ID, Base: 0, Token: a.encoded.Token}) {
		t.Errorf("references %+v and %+v", a.Committed().Ref(), a.Ref())
	}
	if r := (SeqRange{First: 5, Len: 3}); r.At(0) != 5 || r.At(2) != 7 {
		t.Errorf("%d, %d", r.At(0), r.At(2))
	}
	if first, second := a.Next(), a.Next(); first == second {
		t.Error("two calls share one execution")
	}
}
