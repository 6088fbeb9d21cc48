package inboxrow

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

func TestOrder(t *testing.T) {
	at := func(s int64) time.Time { return time.Unix(1e9+s, 0) }
	want := []Columns{
		{Seq: 20, At: UrgentAt, Kind: WakeKind},
		{Seq: 19, At: UrgentAt, Kind: CancelKind},
		{Seq: 16, Replayed: true, Delegated: true},
		{Seq: 17, At: UrgentAt, Attempts: 1, RetryAt: at(99)},
		{Seq: 18, At: UrgentAt},
		{Seq: 15, Attempts: 1},
		{Seq: 9, At: at(1)},
		{Seq: 3, Created: at(5)},
		{Seq: 4, Created: at(2)}, // its sender's clock is behind
		{Seq: 2, At: at(6)},
		{Seq: 5, Created: at(7)},
		{Seq: 6, At: at(0), Created: at(8)},
		{Seq: 7, Created: at(90)},
		{Seq: 8, At: at(11)},
		{Seq: 1, At: at(12)},
	}
	r := rand.New(rand.NewPCG(1, 1))
	for range 50 {
		got := slices.Clone(want)
		r.Shuffle(len(got), func(i, j int) { got[i], got[j] = got[j], got[i] })
		if Sort(got, at(10), (*Columns).Row); !slices.Equal(got, want) {
			t.Fatalf("%+v", got)
		}
	}
}

// Rows are found and removed in whichever list they are, with and without the index.
func TestQueueAsASet(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var q Queue[int64]
	there := make(map[int64]bool)
	for step := range int64(5000) {
		seq := r.Int64N(60)
		if it, found := q.Remove(seq); found != there[seq] || found && it.Value != seq || q.Has(seq) {
			t.Fatalf("step %d: %d gives %+v, %t", step, seq, it, found)
		}
		if delete(there, seq); step/500%2 == 0 {
			q.Add(Item[int64]{Row{Seq: seq, Since: r.Int64N(9), NotBefore: step + r.Int64N(50), Class: Class(r.IntN(int(Plain) + 1))}, seq})
			there[seq] = true
		}
		if q.Advance(time.UnixMicro(step)); q.Len() != len(there) {
			t.Fatalf("step %d: %d rows, want %d", step, q.Len(), len(there))
		}
	}
}

func FuzzNote(f *testing.F) {
	for _, text := range []string{"", "export is running since Monday", "two\nlines\n"} {
		f.Add(text, "a host")
	}
	f.Fuzz(func(t *testing.T, text, host string) {
		if _, note := SplitNote(text); note != "" {
			t.Skip("it ends in a note")
		}
		note := Note(time.Unix(1e9, 0), 7, host)
		if gotText, gotNote := SplitNote(WithNote(WithNote(text, note), note)); gotText != text || gotNote != note {
			t.Errorf("%q and %q", gotText, gotNote)
		}
	})
}
