package runlog_test

import (
	"encoding/json"
	"errors"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openStore(t testing.TB) *store.Store {
	eng, err := sqlite.Open(":memory:")
	must(t, err)
	t.Cleanup(func() { must(t, eng.Close()) })
	s, err := store.New(t.Context(), eng)
	must(t, err)
	return s
}

func TestEachCommitStoresTheWholeJournal(t *testing.T) {
	testkit.Slow(t)
	s, random := openStore(t), rand.New(rand.NewPCG(1, 2))
	x := &store.Execution{ID: "x", DefinitionID: "w", Status: store.StatusRunning}
	values := []string{`1`, `"\u0000<é"`, strconv.Quote(strings.Repeat("x", 300)), strings.Repeat("[", 998) + strings.Repeat("]", 998)}
	var want []*runlog.Entry
	var kept, overflowed int
	for place := range 100 {
		added := &runlog.Entry{Index: place, Kind: runlog.Input, State: runlog.Done}
		changed := []*runlog.Entry{added}
		if place > 0 {
			earlier := want[max(0, place-1-random.IntN(4))]
			earlier.Attempts++
			added.Kind, added.Value = runlog.Step, json.RawMessage(values[random.IntN(len(values))])
			changed = append(changed, earlier)
		}
		want = append(want, added)
		c, h := &store.Commit{Execution: x}, runlog.Header{Entries: len(want)}
		if must(t, runlog.Write(s, c, h, changed, nil)); x.History.Has("quorate_journal") {
			kept++
		} else {
			overflowed++
		}
		_, err := s.Commit(t.Context(), c)
		must(t, err)
		x, err = s.Load(t.Context(), "x")
		must(t, err)
		got, err := tables.ReadJournal(t.Context(), s, x, len(want))
		if err != nil || !slices.EqualFunc(got, want, func(a, b *runlog.Entry) bool { return runlog.Encode(a) == runlog.Encode(b) }) {
			t.Fatalf("the journal differs after commit %d: %v", place, err)
		}
	}
	if kept < 10 || overflowed < 10 {
		t.Errorf("%d commits kept the buffer, %d overflowed it", kept, overflowed)
	}
}

const storedBuffer = `{"quorate_journal":{"1":` + runlog.StoredRow + `,"0":{"name":"","kind":"input","state":"done"}}}`

func FuzzBuffer(f *testing.F) {
	f.Add(storedBuffer)
	for _, buffer := range []string{`[]`, `null`, `{"a":{}}`, `{"-1":{}}`, `{"0":1,"00":2}`, `{"0":"text"}`} {
		f.Add(`{"quorate_journal":` + buffer + `}`)
	}
	s := openStore(f)
	f.Fuzz(func(t *testing.T, text string) {
		history, err := store.ParseObject(text)
		if err != nil {
			return
		}
		entries, err := tables.ReadJournal(t.Context(), s, &store.Execution{ID: "x", History: history}, 2)
		if (len(entries) == 2) != (err == nil) || err != nil && (text == storedBuffer || !errors.Is(err, store.ErrInvalidData)) {
			t.Errorf("%d entries, %v", len(entries), err)
		}
	})
}
