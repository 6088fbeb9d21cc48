package store_test

import (
	"errors"
	"runtime"
	"testing"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// Each request is reported, with what became of its writes.
func TestRequestsAreReported(t *testing.T) {
	var got []store.Request
	s, err := store.Open(t.Context(), sqlite.File(":memory:"), store.WithOnRequest(func(r store.Request) {
		isTimed := r.Took > 0 || r.Took == 0 && runtime.GOOS == "windows" // A request can be shorter than its clock's tick.
		if !isTimed || r.Engine != "sqlite" {
			t.Errorf("%+v", r)
		}
		r.Took, r.Engine = 0, ""
		got = append(got, r)
	}))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	x := store.NewExecution("order")
	got = nil
	_, err = s.Commit(t.Context(), &store.Commit{Execution: x})
	_, err2 := s.Commit(t.Context(), &store.Commit{Execution: x}) // it is there already
	if err != nil || !errors.Is(err2, store.ErrConflict) {
		t.Fatal(err, err2)
	}
	want := []store.Request{
		{Writes: true, Batch: 1},
		{}, // who has won?
		{Writes: true, Batch: 1, Conflicts: 1},
	}
	if len(got) != len(want) {
		t.Fatalf("%+v", got)
	}
	for i := range want {
		if got[i] != want[i] {
			t.Errorf("%d: %+v, not %+v", i, got[i], want[i])
		}
	}
}
