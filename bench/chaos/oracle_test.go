//go:build extra

package main

import (
	"fmt"
	"slices"
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/store"
)

const allSides = sideSecondEmit | sideProcessed | sideTimerA | sideSpawn | sideTrace

// planted returns a journal of four commits of one execution, and the database
// as they should have left it: two that won, one refused in between, and one of
// unknown outcome that was applied.
func planted() (*journal, *snapshot) {
	j := &journal{unknown: make(map[int64]store.CommitRef)}
	x := j.execution("own")
	enter := func(op operation) int64 {
		n := j.begin(op)
		j.end(n, func(*operation) {})
		return n
	}
	one := enter(operation{base: none, sides: allSides, verdict: acknowledged, acked: acknowledged})
	two := enter(operation{base: none, sides: allSides, verdict: conflict})
	three := enter(operation{base: mark{1, one}, sides: allSides | sideTimerB | sideCancelB, verdict: acknowledged, acked: unknown})
	four := enter(operation{base: mark{2, three}, sides: sideCancelA | sideProcessed, verdict: unknown})
	enter(operation{kind: load, verdict: acknowledged, asked: one, found: mark{2, three}, processed: true})
	enter(operation{kind: load, verdict: acknowledged, asked: three, found: mark{1, one}})
	enter(operation{kind: load, verdict: acknowledged, asked: two, found: mark{3, four}})

	s := &snapshot{executions: map[string]row{x.id: {mark{3, four}, 3}}, timers: map[timer]int64{{x.id, "b"}: three}}
	s.sides = []table{{"outbox", true, nil}, {"processed_events", false, nil}, {"spawns", true, nil}, {"trace", true, nil}, {"quorate_inbox", true, nil}}
	for _, n := range []int64{one, three} {
		for k := range 2 {
			if n != one || k != 0 { // acknowledged
				s.add(outbox, x.id, eventID(n, k))
			}
		}
		s.add(processed, x.id, processedID(n))
		s.add(spawns, x.id, childID(n))
		s.add(trace, x.id, traceID(n))
	}
	s.add(outbox, x.id, eventID(four, 0))
	s.add(processed, x.id, processedID(four))

	// Events 8 to 13: three that were acknowledged, one that was refused, and two of unknown outcome,
	// one of which has arrived.
	for _, v := range []verdict{acknowledged, acknowledged, refused, unknown, unknown, acknowledged} {
		if n := enter(operation{kind: send, verdict: v}); v == acknowledged || n == 11 {
			s.add(inbox, x.id, messageID(n))
		}
	}
	return j, s
}

// Positions of the tables.
const (
	outbox = iota
	processed
	spawns
	trace
	inbox
)

func (s *snapshot) add(table int, exec, name string) {
	s.sides[table].rows = append(s.sides[table].rows, sideRow{exec, name})
}

func (s *snapshot) drop(table, i int) {
	s.sides[table].rows = slices.Delete(s.sides[table].rows, i, i+1)
}

func (s *snapshot) double(table, i int) {
	r := s.sides[table].rows[i]
	s.add(table, r.exec, r.name)
}

func (s *snapshot) swap(table, i int) {
	rows := s.sides[table].rows
	rows[i], rows[i+1] = rows[i+1], rows[i]
}

func TestOracleAcceptsTruth(t *testing.T) {
	j, s := planted()
	report := new(trouble.Report)
	f := verify(j, s, report)
	if wrong := report.Violations(); len(wrong) > 0 {
		t.Errorf("%q", wrong)
	}
	if got, want := fmt.Sprint(f.applied), "map[1:true 3:true 4:true]"; got != want {
		t.Errorf("applied %s, want %s", got, want)
	}
	// The other way for the unknown one: not there at all.
	j, s = planted()
	id := j.ids[0]
	s.executions[id] = row{mark{2, 3}, 2}
	s.sides[outbox].rows = s.sides[outbox].rows[:3]
	s.sides[processed].rows = s.sides[processed].rows[:2]
	s.timers[timer{id, "a"}] = 3
	j.ops[6].verdict = refused // a load that saw it
	report = new(trouble.Report)
	if verify(j, s, report); len(report.Violations()) > 0 {
		t.Errorf("unknown and not applied: %q", report.Violations())
	}
}

func TestOracleCatchesLies(t *testing.T) {
	for _, lie := range []struct {
		name, kind string
		tell       func(j *journal, s *snapshot, id string)
	}{
		{"acknowledged commit lost", lost, func(_ *journal, s *snapshot, id string) { delete(s.executions, id) }},
		{"last acknowledged commit undone", lost, func(_ *journal, s *snapshot, id string) { s.executions[id] = row{v1, 1} }},
		{"refused commit applied", leftovers, func(j *journal, _ *snapshot, _ string) { j.ops[2].verdict = conflict }},
		{"commit that was not sent applied", leftovers, func(j *journal, _ *snapshot, _ string) { j.ops[0].verdict = refused }},
		{"refused commit left an event", leftovers, func(_ *journal, s *snapshot, id string) { s.add(outbox, id, eventID(2, 1)) }},
		{"refused commit left a trace", leftovers, func(_ *journal, s *snapshot, id string) { s.add(trace, id, "t2") }},
		{"event doubled", doubled, func(_ *journal, s *snapshot, id string) { s.add(outbox, id, eventID(1, 1)) }},
		{"spawn doubled", doubled, func(_ *journal, s *snapshot, id string) { s.add(spawns, id, childID(3)) }},
		{"event missing", sideWrong, func(_ *journal, s *snapshot, _ string) { s.drop(outbox, 0) }},
		{"ledger entry missing", sideWrong, func(_ *journal, s *snapshot, _ string) { s.drop(processed, 0) }},
		{"trace missing", sideWrong, func(_ *journal, s *snapshot, _ string) { s.drop(trace, 1) }},
		{"trace indexes with a gap", sideWrong, func(_ *journal, s *snapshot, id string) { s.gaps = []string{id} }},
		{"events out of order", sideWrong, func(_ *journal, s *snapshot, _ string) { s.swap(outbox, 1) }},
		{"row of nobody", sideWrong, func(_ *journal, s *snapshot, id string) { s.add(outbox, id, "e99.0") }},
		{"timer of an older commit", sideWrong, func(_ *journal, s *snapshot, id string) { s.timers[timer{id, "b"}] = 1 }},
		{"timer missing", sideWrong, func(_ *journal, s *snapshot, _ string) { s.timers = nil }},
		{"cancelled timer there", sideWrong, func(_ *journal, s *snapshot, id string) { s.timers[timer{id, "a"}] = 3 }},
		{"unknown commit half there", torn, func(_ *journal, s *snapshot, _ string) { s.drop(outbox, 3) }},
		{"unknown commit's side write alone", torn, func(_ *journal, s *snapshot, id string) { s.executions[id] = row{mark{2, 3}, 2} }},
		{"acknowledged event there", wrongAnswer, func(_ *journal, s *snapshot, id string) { s.add(outbox, id, eventID(1, 0)) }},
		{"chain broken", chainBroken, func(j *journal, _ *snapshot, _ string) { j.ops[2].base = mark{1, 4} }},
		{"version out of step", chainBroken, func(_ *journal, s *snapshot, id string) { s.executions[id] = row{mark{4, 4}, 4} }},
		{"version differs from the document's", chainBroken, func(_ *journal, s *snapshot, id string) { s.executions[id] = row{mark{3, 4}, 2} }},
		{"state by nobody", chainBroken, func(_ *journal, s *snapshot, id string) { s.executions[id] = row{mark{3, -1}, 3} }},
		{"sent event lost", lost, func(_ *journal, s *snapshot, _ string) { s.drop(inbox, 0) }},
		{"sent event doubled", doubled, func(_ *journal, s *snapshot, _ string) { s.double(inbox, 3) }},
		{"event of unknown outcome doubled", doubled, func(_ *journal, s *snapshot, _ string) { s.double(inbox, 2) }},
		{"refused event there", leftovers, func(_ *journal, s *snapshot, id string) { s.add(inbox, id, messageID(10)) }},
		{"sent events out of order", sideWrong, func(_ *journal, s *snapshot, _ string) { s.swap(inbox, 0) }},
		{"event that nobody sent", sideWrong, func(_ *journal, s *snapshot, id string) { s.add(inbox, id, messageID(14)) }},
		{"processed event denied", wrongAnswer, func(j *journal, _ *snapshot, _ string) { j.ops[4].processed = false }},
		{"event processed too early", wrongAnswer, func(j *journal, _ *snapshot, _ string) { j.ops[5].processed = true }},
		{"load of what is not in the chain", wrongAnswer, func(j *journal, _ *snapshot, _ string) { j.ops[4].found = mark{2, 2} }},
	} {
		j, s := planted()
		lie.tell(j, s, j.ids[0])
		report := new(trouble.Report)
		if verify(j, s, report); !report.Has(lie.kind) {
			t.Errorf("%s: no %q among %q", lie.name, lie.kind, report.Violations())
		}
	}
}
