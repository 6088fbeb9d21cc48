package store

import (
	"context"
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

// An answer that does not tell who won is no answer: the request was applied, and
// is sent again.
func TestApplySendsAgainWhatWasAnsweredBadly(t *testing.T) {
	ids := []string{"a", "b", "c"}
	change := func(name string, f func(*engine.Result)) func([]engine.Statement) []engine.Result {
		return func(stmts []engine.Statement) []engine.Result {
			res, _ := answer(stmts, ids...)
			for i, st := range stmts {
				if st.Name == name {
					f(&res[i])
				}
			}
			return res
		}
	}
	lose := func(values ...engine.Value) func(*engine.Result) {
		return func(r *engine.Result) { r.Values = values }
	}
	for name, bad := range map[string]func(stmts []engine.Statement) []engine.Result{
		"no results":             func([]engine.Statement) []engine.Result { return nil },
		"too few results":        func(stmts []engine.Statement) []engine.Result { return make([]engine.Result, len(stmts)-1) },
		"too many results":       func(stmts []engine.Statement) []engine.Result { return make([]engine.Result, len(stmts)+1) },
		"no rows":                func(stmts []engine.Statement) []engine.Result { return make([]engine.Result, len(stmts)) },
		"another id loses":       change("lost", lose(engine.Text("x"))),
		"one loses twice":        change("lost", lose(engine.Text("a"), engine.Text("a"))),
		"an id is no text":       change("lost", lose(engine.Int(1))),
		"one loses, but was won": change("lost", lose(engine.Text("a"))),
		"fewer written than won": change("create", func(r *engine.Result) { r.RowsAffected-- }),
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := &fakeEngine{traits: fakeTraits}
				eng.exec = func(n int, stmts []engine.Statement) ([]engine.Result, error) {
					if n == 1 {
						return bad(stmts), nil
					}
					return answer(stmts, "c", "a", "b")
				}
				s := fakeStore(eng)
				for i, err := range fakeApply(t, t.Context(), s, fakeWrites(t, s, ids...)) {
					if err != nil {
						t.Errorf("commit %d: %v", i, err)
					}
				}
				if eng.execs != 2 || s.Stats().Unknown != 1 || s.Stats().Resent != 1 {
					t.Errorf("%d requests, counters %+v", eng.execs, s.Stats())
				}
			})
		})
	}
}

func TestApplyRejectsCountsAboveOneRow(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		traits := fakeTraits
		traits.RowsPerStatement = 1
		eng := &fakeEngine{traits: traits}
		eng.exec = func(n int, stmts []engine.Statement) ([]engine.Result, error) {
			res, err := answer(stmts, "a")
			if n == 1 {
				res[0].RowsAffected = 2
			}
			return res, err
		}
		s := fakeStore(eng)
		if errs := fakeApply(t, t.Context(), s, fakeWrites(t, s, "a")); errs[0] != nil || eng.execs != 2 {
			t.Errorf("%v after %d requests, want none after 2", errs[0], eng.execs)
		}
	})
}

// A request that some write may be to blame for is halved; one that nobody is to
// blame for is not.
func TestApplyHalvesOnlyWhereAWriteMayBeToBlame(t *testing.T) {
	const n = 16
	ids := make([]string, n)
	for i := range ids {
		ids[i] = fmt.Sprint("x", i)
	}
	for _, c := range []struct {
		name   string
		err    error
		halved bool
	}{
		{"statement", &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: &engine.StatementError{Message: "no"}}, true},
		{"too large", fakeRefusal(engine.ErrTooLarge), true},
		{"unavailable", fakeRefusal(engine.ErrUnavailable), false},
		{"no leader", fakeRefusal(engine.ErrNoLeader), false},
		{"unauthorized", fakeRefusal(engine.ErrUnauthorized), false},
		{"closed", fakeRefusal(engine.ErrClosed), false},
		{"full", fakeRefusal(engine.ErrFull), false},
		{"read-only", fakeRefusal(engine.ErrReadOnly), false},
		{"no reason", fakeRefusal(nil), false},
	} {
		t.Run(c.name, func(t *testing.T) {
			eng := &fakeEngine{traits: fakeTraits}
			eng.exec = func(_ int, stmts []engine.Statement) ([]engine.Result, error) {
				var here []string
				creations := stmts[slices.IndexFunc(stmts, func(st engine.Statement) bool { return st.Name == "create" })]
				for i := 0; i < len(creations.Args); i += len(creations.Args) / creations.Rows {
					id, _ := creations.Args[i].Text()
					if id == "x5" {
						return nil, c.err
					}
					here = append(here, id)
				}
				return answer(stmts, here...)
			}
			s := fakeStore(eng)
			for i, err := range fakeApply(t, t.Context(), s, fakeWrites(t, s, ids...)) {
				if want := i == 5 || !c.halved; (err != nil) != want || want && (!errors.Is(err, c.err) || errors.Is(err, ErrOutcomeUnknown)) {
					t.Errorf("commit %d: %v", i, err)
				}
			}
			want := 1
			if c.halved {
				want = 2*bits.Len(n-1) + 1
			}
			if eng.execs != want || eng.queries != 0 {
				t.Errorf("%d requests and %d reads, want %d and none", eng.execs, eng.queries, want)
			}
		})
	}
}

func TestApplyEndsAtTheTimeLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := &fakeEngine{traits: fakeTraits}
		eng.exec = func(int, []engine.Statement) ([]engine.Result, error) { return nil, fakeUnknown() }
		s := fakeStore(eng)
		began := time.Now()
		writes := fakeWrites(t, s, "a", "b")
		ack, err := s.PrepareAckOutbox(1)
		if err != nil {
			t.Fatal(err)
		}
		errs := fakeApply(t, t.Context(), s, append(writes, ack))
		if took := time.Since(began); took != s.timeLimit {
			t.Errorf("took %v, want the limit of %v", took, s.timeLimit)
		}
		for i, w := range writes {
			var u *UnknownError
			if !errors.As(errs[i], &u) || u.Ref != w.Ref() || u.Seen || !errors.Is(errs[i], errFake) || !errors.Is(errs[i], failure.ErrTimeout) {
				t.Errorf("commit %d: %v", i, errs[i])
			}
		}
		if !errors.Is(errs[2], ErrOutcomeUnknown) || !errors.Is(errs[2], errFake) {
			t.Errorf("acknowledgement: %v", errs[2])
		}
		if eng.execs < 30 || eng.execs > 100 {
			t.Errorf("%d requests in %v", eng.execs, s.timeLimit)
		}
	})
}

func TestApplyStopsAtOnceWhenItsContextEnds(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancelCause(t.Context())
		eng := &fakeEngine{traits: fakeTraits}
		eng.exec = func(n int, _ []engine.Statement) ([]engine.Result, error) {
			if n == 3 {
				cancel(errFake)
			}
			return nil, fakeUnknown()
		}
		s := fakeStore(eng)
		errs := fakeApply(t, ctx, s, fakeWrites(t, s, "a"))
		if !errors.Is(errs[0], ErrOutcomeUnknown) || !errors.Is(errs[0], errFake) || eng.execs != 3 {
			t.Errorf("%v after %d requests", errs[0], eng.execs)
		}
	})
}

// What is refused after an unknown answer is still unknown, unless the database
// says what became of the first request.
func TestApplyKeepsInMindWhatWasSentBefore(t *testing.T) {
	mine := func(w *Write) engine.Value { return engine.Text(w.encoded.Token) }
	for _, c := range []struct {
		name string
		// after the first answer, which is unknown
		refusal error
		row     func(w *Write) []engine.Value
		peek    error
		want    error
	}{
		{"ours is there", fakeRefusal(engine.ErrUnauthorized), func(w *Write) []engine.Value {
			return []engine.Value{engine.Text("a"), engine.Int(1), mine(w), engine.Text("")}
		}, nil, nil},
		{"ours is there, built upon", fakeRefusal(engine.ErrUnauthorized), func(w *Write) []engine.Value {
			return []engine.Value{engine.Text("a"), engine.Int(7), mine(w), engine.Text("")}
		}, nil, nil},
		{"another's is there", fakeRefusal(engine.ErrUnauthorized), func(*Write) []engine.Value {
			return []engine.Value{engine.Text("a"), engine.Int(1), engine.Text("another"), engine.Text("")}
		}, nil, ErrConflict},
		{"nothing is there", fakeRefusal(engine.ErrUnauthorized), func(*Write) []engine.Value { return nil }, nil, ErrOutcomeUnknown},
		{"it has moved on", fakeRefusal(engine.ErrUnauthorized), func(*Write) []engine.Value {
			return []engine.Value{engine.Text("a"), engine.Int(3), engine.Text("another"), engine.Text("a third")}
		}, nil, ErrOutcomeUnknown},
		{"it cannot be read", fakeRefusal(engine.ErrUnauthorized), nil, fakeRefusal(engine.ErrUnauthorized), ErrOutcomeUnknown},
		{"its version is no number", fakeRefusal(engine.ErrUnauthorized), func(*Write) []engine.Value {
			return []engine.Value{engine.Text("a"), engine.Text("?"), engine.Text(""), engine.Text("")}
		}, nil, ErrOutcomeUnknown},
	} {
		t.Run(c.name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := &fakeEngine{traits: fakeTraits}
				s := fakeStore(eng)
				writes := fakeWrites(t, s, "a")
				eng.exec = func(n int, _ []engine.Statement) ([]engine.Result, error) {
					if n == 1 {
						return nil, fakeUnknown()
					}
					return nil, c.refusal
				}
				eng.query = func(int, []engine.Statement) ([]engine.Result, error) {
					if c.peek != nil {
						return nil, c.peek
					}
					return looked(c.row(writes[0])...), nil
				}
				err := fakeApply(t, t.Context(), s, writes)[0]
				if c.want == nil && err != nil || c.want != nil && !errors.Is(err, c.want) {
					t.Errorf("got %v, want %v", err, c.want)
				}
				if errors.Is(c.want, ErrOutcomeUnknown) {
					var refusal *engine.Error
					if !errors.Is(err, engine.ErrUnauthorized) || !errors.Is(err, errFake) || !errors.As(err, &refusal) {
						t.Errorf("%v does not say why", err)
					}
					if errors.Is(err, engine.ErrNotApplied) || engine.OutcomeOf(err) != engine.Unknown {
						t.Errorf("%v says that it was not applied", err)
					}
				}
				if eng.execs != 2 {
					t.Errorf("%d requests, want 2", eng.execs)
				}
			})
		})
	}
}

// That a batch was undone may be the answer to a copy of the request, made on the way, which
// found what the first one had applied. So a refusal after that is looked into as well.
func TestApplyLooksIntoARefusalAfterABatchWasUndone(t *testing.T) {
	for name, want := range map[string]error{"applied": nil, "not applied": engine.ErrNotApplied} {
		t.Run(name, func(t *testing.T) {
			eng := &fakeEngine{traits: fakeTraits}
			s := calmStore(eng)
			writes := fakeWrites(t, s, "a", "b")
			eng.exec = func(n int, stmts []engine.Statement) ([]engine.Result, error) {
				if n == 1 {
					return answer(stmts)
				}
				return nil, fakeRefusal(engine.ErrUnavailable)
			}
			eng.query = func(int, []engine.Statement) ([]engine.Result, error) {
				var row []engine.Value
				if want == nil {
					for _, w := range writes {
						row = append(row, engine.Text(w.Key()), engine.Int(1), engine.Text(w.encoded.Token), engine.Text(""), engine.Int(0), engine.Text(""), engine.Value{})
					}
				}
				return rowsOf(lookColumns, row...), nil
			}
			for i, err := range fakeApply(t, t.Context(), s, writes) {
				if !errors.Is(err, want) || want != nil && errors.Is(err, ErrOutcomeUnknown) {
					t.Errorf("commit %d: got %v, want %v", i, err, want)
				}
			}
		})
	}
}

// A write that was never sent before is surely not applied when the database cannot take it,
// whatever is unknown of another one in its batch.
func TestApplyCallsOnlyThoseUnknownThatWereSentBefore(t *testing.T) {
	for _, first := range []int{0, 1} {
		faketime.Test(t, func(t *testing.T) {
			eng := &fakeEngine{traits: fakeTraits}
			s := calmStore(eng)
			writes := fakeWrites(t, s, "a", "b")
			writes[first] = writes[first].cloneForResend()
			eng.exec = func(int, []engine.Statement) ([]engine.Result, error) { return nil, fakeRefusal(engine.ErrUnavailable) }
			eng.query = func(int, []engine.Statement) ([]engine.Result, error) { return nil, fakeRefusal(engine.ErrUnavailable) }
			errs := fakeApply(t, t.Context(), s, writes)
			if err := errs[first]; !errors.Is(err, ErrOutcomeUnknown) {
				t.Errorf("sent before: %v", err)
			}
			if err := errs[1-first]; !errors.Is(err, engine.ErrNotApplied) || errors.Is(err, ErrOutcomeUnknown) {
				t.Errorf("never sent before: %v", err)
			}
			if eng.execs < 5 {
				t.Errorf("%d requests: the unknown one was not sent again until the time limit", eng.execs)
			}
		})
	}
}

// A commit whose first answer was lost, and which then loses although the row is
// still as it was before, is sent again: another store's delayed write may have come
// and gone. If time runs out meanwhile, its outcome is unknown.
func TestApplySendsAgainWhatIsStillOpen(t *testing.T) {
	for _, answers := range []int{1, 1 << 30} { // how often it loses in vain
		faketime.Test(t, func(t *testing.T) {
			eng := &fakeEngine{traits: fakeTraits}
			s := fakeStore(eng)
			writes := fakeWrites(t, s, "a")
			eng.exec = func(n int, stmts []engine.Statement) ([]engine.Result, error) {
				switch {
				case n == 1:
					return nil, fakeUnknown()
				case n <= 1+answers:
					return answer(stmts)
				}
				return answer(stmts, "a")
			}
			eng.query = func(int, []engine.Statement) ([]engine.Result, error) { return looked(), nil }
			err := fakeApply(t, t.Context(), s, writes)[0]
			if answers == 1 {
				if err != nil || eng.execs != 3 {
					t.Errorf("got %v after %d requests, want success after 3", err, eng.execs)
				}
				return
			}
			var unknown *UnknownError
			if !errors.As(err, &unknown) || !unknown.Seen || unknown.Found != NoVersion || unknown.Ref != writes[0].Ref() {
				t.Errorf("got %v, want the outcome unknown and what was seen", err)
			}
		})
	}
}

// Errors say what was found and what was expected.
func TestErrorsTellWhatWasFound(t *testing.T) {
	for want, err := range map[string]error{
		`execution "x": conflict: expected version 3, found none`:                                           &ConflictError{ID: "x", Expected: 3, Found: NoVersion},
		`execution "x": conflict: expected none, found version 3`:                                           &ConflictError{ID: "x", Found: 3},
		`execution "x": conflict: version 3 is another commit's`:                                            &ConflictError{ID: "x", Expected: 3, Found: 3},
		`execution "x": conflict: expected version 3, found 4`:                                              &ConflictError{ID: "x", Expected: 3, Found: 4},
		`execution "x": outcome of the commit on version 3 is unknown`:                                      &UnknownError{Ref: CommitRef{ID: "x", Base: 3}},
		`execution "x": outcome of the commit on version 3 is unknown, no row was found`:                    &UnknownError{Ref: CommitRef{ID: "x", Base: 3}, Seen: true, Found: NoVersion},
		`execution "x": outcome of the commit on version 3 is unknown, found version 5: ` + errFake.Error(): &UnknownError{Ref: CommitRef{ID: "x", Base: 3}, Seen: true, Found: 5, Err: errFake},
	} {
		if got := err.Error(); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

// A lost commit of which nothing was unknown is a conflict, whatever the row says
// by the time it is looked at.
func TestApplyCallsADefiniteLossAConflict(t *testing.T) {
	for name, row := range map[string][]engine.Value{
		"gone":             nil,
		"as it was before": {engine.Text("a"), engine.Int(4), engine.Text(""), engine.Text("")},
		"moved on":         {engine.Text("a"), engine.Int(9), engine.Text("another"), engine.Text("")},
	} {
		t.Run(name, func(t *testing.T) {
			eng := &fakeEngine{traits: fakeTraits}
			s := fakeStore(eng)
			x := NewExecution("d")
			x.ID, x.Version = "a", 4
			w, err := s.PrepareCommit(&Commit{Execution: x})
			if err != nil {
				t.Fatal(err)
			}
			eng.exec = func(_ int, stmts []engine.Statement) ([]engine.Result, error) { return answer(stmts) }
			eng.query = func(int, []engine.Statement) ([]engine.Result, error) { return looked(row...), nil }
			var c *ConflictError
			want := NoVersion
			if row != nil {
				want, _ = row[1].Int()
			}
			if err := fakeApply(t, t.Context(), s, []*Write{w})[0]; !errors.As(err, &c) || c.Expected != 4 || c.Found != want {
				t.Errorf("got %v, want a conflict that found %d", err, want)
			}
			if eng.execs != 1 || eng.queries != 1 {
				t.Errorf("%d requests and %d reads", eng.execs, eng.queries)
			}
		})
	}
}

func TestApplyOfNothingSendsNothing(t *testing.T) {
	eng := &fakeEngine{traits: fakeTraits}
	fakeApply(t, t.Context(), fakeStore(eng), nil)
	if eng.execs != 0 {
		t.Errorf("%d requests", eng.execs)
	}
}

// Numbers that the counts do not bear out are not reported.
func TestSequenceNumbersStayUnknownWhereCountsDoNotAdd(t *testing.T) {
	for name, res := range map[string]engine.Result{
		"no number":      {RowsAffected: 2},
		"too few":        {RowsAffected: 1, LastInsertID: 10},
		"too many":       {RowsAffected: 3, LastInsertID: 10},
		"negative":       {RowsAffected: -2, LastInsertID: 10},
		"below the rows": {RowsAffected: 2, LastInsertID: 1},
	} {
		eng := &fakeEngine{traits: fakeTraits}
		eng.exec = func(_ int, stmts []engine.Statement) ([]engine.Result, error) {
			out, err := answer(stmts, "a", "b")
			out[slices.IndexFunc(stmts, func(st engine.Statement) bool { return st.Name == "emit" })] = res
			return out, err
		}
		s := fakeStore(eng)
		writes := fakeWrites(t, s, "a", "b")
		for i, err := range fakeApply(t, t.Context(), s, writes) {
			if got := writes[i].Committed(); err != nil || got.Outbox != (SeqRange{}) {
				t.Errorf("%s: commit %d: %+v, %v", name, i, got.Outbox, err)
			}
		}
	}
}

// Of several writes for one execution only the first is sent.
func TestSecondWriteOfAnExecutionIsRefused(t *testing.T) {
	eng := &fakeEngine{traits: fakeTraits}
	eng.exec = func(_ int, stmts []engine.Statement) ([]engine.Result, error) { return answer(stmts, "a", "b") }
	s := fakeStore(eng)
	errs := fakeApply(t, t.Context(), s, fakeWrites(t, s, "a", "b", "a"))
	if errs[0] != nil || errs[1] != nil || !errors.Is(errs[2], ErrInvalid) {
		t.Errorf("%v", errs)
	}
	if eng.execs != 1 {
		t.Errorf("%d requests", eng.execs)
	}
}

func TestZeroCommitted(t *testing.T) {
	if c := (Committed{}); c.Execution() != nil || c.Ref() != (CommitRef{}) {
		t.Error("a zero Committed has an execution or an identity")
	}
}
