//go:build extra

package main

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/quorate/quorate/internal/testing/testkit"
)

var none, v1, v2 = mark{}, mark{1, 1}, mark{2, 2}

func commitOf(n int64, base mark, v verdict, call, ret int64) operation {
	return operation{kind: commit, number: n, base: base, verdict: v, call: call, ret: ret}
}

func conflictOf(n int64, base mark, found, call, ret int64) operation {
	return operation{kind: commit, number: n, base: base, verdict: conflict, found: mark{version: found}, call: call, ret: ret}
}

func loadOf(found mark, call, ret int64) operation {
	return operation{kind: load, number: 1000 + call, verdict: acknowledged, found: found, call: call, ret: ret}
}

func check(ops []operation) string {
	var list []*operation
	for i := range ops {
		list = append(list, &ops[i])
	}
	return contradiction(list)
}

// The checker has to accept what a correct store may do.
func TestCheckerAcceptsTruth(t *testing.T) {
	for name, ops := range map[string][]operation{
		"one after the other":           {commitOf(1, none, acknowledged, 1, 2), loadOf(v1, 3, 4), commitOf(2, v1, acknowledged, 5, 6), loadOf(v2, 7, 8)},
		"a load beside a commit":        {commitOf(1, none, acknowledged, 1, 9), loadOf(none, 2, 3), loadOf(v1, 4, 5)},
		"a conflict that was one":       {commitOf(1, none, acknowledged, 1, 9), conflictOf(2, none, 1, 2, 8)},
		"a conflict on a lost base":     {commitOf(1, none, acknowledged, 1, 2), conflictOf(3, mark{2, 9}, 1, 3, 4)},
		"a conflict that nobody saw":    {commitOf(1, none, acknowledged, 1, 9), conflictOf(2, none, unseen, 2, 8)},
		"unknown, and applied later":    {commitOf(1, none, unknown, 1, 2), loadOf(none, 3, 4), loadOf(v1, 5, 6)},
		"unknown, and never applied":    {commitOf(1, none, unknown, 1, 2), loadOf(none, 3, 4), commitOf(2, none, acknowledged, 5, 6), loadOf(mark{1, 2}, 7, 8)},
		"unknown, and built upon":       {commitOf(1, none, unknown, 1, 2), commitOf(2, v1, acknowledged, 3, 4)},
		"two unknown, the second seen":  {commitOf(1, none, unknown, 1, 2), commitOf(2, v1, unknown, 3, 4), loadOf(v2, 5, 6)},
		"unknown, told by a conflict":   {commitOf(1, none, unknown, 1, 2), conflictOf(2, none, 1, 3, 4)},
		"unknown, between two that won": {commitOf(1, none, acknowledged, 1, 2), commitOf(2, v1, unknown, 3, 4), commitOf(3, v2, acknowledged, 5, 6)},
	} {
		if why := check(ops); why != "" {
			t.Errorf("%s: %s", name, why)
		}
	}
}

// The checker has to catch each kind of lie.
func TestCheckerCatchesLies(t *testing.T) {
	for name, ops := range map[string][]operation{
		"lost update":                     {commitOf(1, none, acknowledged, 1, 2), commitOf(2, v1, acknowledged, 3, 6), commitOf(3, v1, acknowledged, 4, 5)},
		"stale read":                      {commitOf(1, none, acknowledged, 1, 2), commitOf(2, v1, acknowledged, 3, 4), loadOf(v1, 5, 6)},
		"read from the future":            {loadOf(v1, 1, 2), commitOf(1, none, acknowledged, 3, 4)},
		"read of what nobody wrote":       {commitOf(1, none, acknowledged, 1, 2), loadOf(mark{2, 7}, 3, 4)},
		"acknowledged and gone":           {commitOf(1, none, acknowledged, 1, 2), loadOf(none, 3, 4)},
		"going back in time":              {commitOf(1, none, acknowledged, 1, 9), loadOf(v1, 2, 3), loadOf(none, 4, 5)},
		"conflict with oneself":           {commitOf(1, none, acknowledged, 1, 2), conflictOf(2, v1, unseen, 3, 4)},
		"conflict, and applied":           {commitOf(1, none, acknowledged, 1, 2), conflictOf(2, v1, 2, 3, 4), loadOf(v2, 5, 6)},
		"conflict with a version to come": {commitOf(1, none, acknowledged, 1, 2), conflictOf(3, none, 2, 3, 4), commitOf(2, v1, acknowledged, 5, 6)},
		"unknown, seen and gone":          {commitOf(1, none, unknown, 1, 2), loadOf(v1, 3, 4), loadOf(none, 5, 6)},
	} {
		if check(ops) == "" {
			t.Errorf("%s was accepted", name)
		}
	}
}

// What a node without all rows has read is forgiven while a disk is full, and only then.
func TestReadsAreForgivenInDoubt(t *testing.T) {
	ops := []operation{
		commitOf(1, none, acknowledged, 1, 2), loadOf(none, 10, 12), conflictOf(2, v2, 0, 11, 13), loadOf(v1, 14, 15),
	}
	for doubt, forgiven := range map[span]bool{{9, 14}: true, {12, 13}: false, {13, 20}: false} {
		j := &journal{ops: ops, ids: []string{"x"}, doubts: []span{doubt}}
		if why := contradiction(j.histories()[0]); (why == "") != forgiven {
			t.Errorf("in doubt at %v: %q", doubt, why)
		}
	}
}

// The checker is held against porcupine, which searches for an order, on random histories, of a true
// register and with lies planted: it must raise no false alarm, and miss next to nothing.
func TestCheckerAgreesWithPorcupine(t *testing.T) {
	testkit.Slow(t)
	rng := rand.New(rand.NewPCG(testSeed(t), 0))
	legal, caught, missed := 0, 0, 0
	for range 2000 {
		ops := randomHistory(rng)
		truth := porcupine.CheckEventsTimeout(model(), events(ops), time.Minute) == porcupine.Ok
		why := check(ops)
		switch {
		case truth && why != "":
			for i := range ops {
				t.Log(&ops[i])
			}
			t.Fatalf("false alarm: %s", why)
		case truth:
			legal++
		case why != "":
			caught++
		default:
			missed++
		}
	}
	t.Logf("%d legal, %d caught, %d missed", legal, caught, missed)
	if legal < 200 || caught < 200 || missed > caught/50 {
		t.Errorf("%d legal, %d caught, %d missed", legal, caught, missed)
	}
}

// model is one execution for porcupine: a register with a compare-and-swap, whose state is a mark.
// Only unknown outcomes make the possible next states more than one.
func model() porcupine.Model {
	m := porcupine.NondeterministicModel{
		Init:  func() []any { return []any{mark{}} },
		Equal: func(a, b any) bool { return a.(mark) == b.(mark) },
		Step: func(s, in, _ any) []any {
			state, op := s.(mark), in.(*operation)
			next := mark{op.base.version + 1, op.number}
			found := op.found.version
			switch {
			case op.kind == load && state == op.found:
				return []any{s}
			case op.kind == load:
				return nil
			case op.verdict == acknowledged && state == op.base:
				return []any{next}
			case op.verdict == conflict && state != op.base && (found == unseen || found == op.base.version || found == state.version):
				return []any{s}
			case op.verdict == unknown && state == op.base:
				return []any{s, next}
			case op.verdict == unknown:
				return []any{s}
			}
			return nil
		},
	}
	return m.ToModel()
}

// events turns a history into porcupine's form. At the same moment, calls come first.
func events(ops []operation) []porcupine.Event {
	at := make(map[porcupine.Event]int64)
	var list []porcupine.Event
	for i := range ops {
		op := &ops[i]
		call := porcupine.Event{ClientId: i, Kind: porcupine.CallEvent, Value: op, Id: i}
		ret := porcupine.Event{ClientId: i, Kind: porcupine.ReturnEvent, Id: i}
		if at[call], at[ret] = 2*op.call, 2*op.ret+1; op.open() {
			at[ret] = math.MaxInt64
		}
		list = append(list, call, ret)
	}
	slices.SortStableFunc(list, func(a, b porcupine.Event) int { return cmp.Compare(at[a], at[b]) })
	return list
}

// randomHistory runs a few operations against a register, each with an interval
// around the moment at which it takes effect, and sometimes changes an answer.
func randomHistory(rng *rand.Rand) []operation {
	state, known := none, []mark{none}
	var ops []operation
	for i := range int64(9) {
		at := 100 * (i + 1)
		op := operation{kind: load, number: i + 1, verdict: acknowledged, call: at - rng.Int64N(300), ret: at + rng.Int64N(300)}
		if rng.IntN(3) == 0 {
			op.found = state
		} else {
			op.kind, op.base = commit, known[max(0, len(known)-1-rng.IntN(2))]
			next := mark{op.base.version + 1, op.number}
			switch applies := op.base == state; {
			case rng.IntN(4) == 0:
				op.verdict = unknown
				if applies && rng.IntN(2) == 0 {
					state, known = next, append(known, next)
				}
			case applies:
				state, known = next, append(known, next)
			default:
				op.verdict, op.found = conflict, mark{version: state.version}
				if rng.IntN(3) == 0 {
					op.found.version = unseen
				}
			}
		}
		ops = append(ops, op)
	}
	if rng.IntN(2) == 0 {
		switch op := &ops[rng.IntN(len(ops))]; {
		case op.kind == load:
			op.found = known[rng.IntN(len(known))]
		case op.verdict == acknowledged:
			op.verdict, op.found = conflict, mark{version: unseen}
		default:
			op.verdict, op.found = acknowledged, mark{}
		}
	}
	return ops
}
