package main

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
)

// told is an event and the worker that reported it.
type told struct {
	worker int
	event
}

// entry is a row of the journal: a write that the database accepted.
type entry struct {
	name, writer string
	n, token     int64
}

// Numbers of the report that a run must reach.
const (
	grantsOfLocks  = "locks granted"
	termsOfLeaders = "terms of leaders"
	ticksClaimed   = "ticks of the schedule claimed"
)

// grant is one hold of a lock or one term of a leadership.
type grant struct {
	worker   int
	token    int64
	sent, at int64 // when it was asked for, when the answer was there
	seen     int64 // the latest moment before it was said to be valid
	released bool
}

// judge looks for contradictions between the events and the database.
func judge(events []told, journal []entry, r *trouble.Report) {
	grants := make(map[string]map[int64]*grant)
	acknowledged := make(map[string]told) // writes by id
	won := make(map[int64]int)            // claims
	for _, e := range events {
		switch e.Kind {
		case "grant":
			of := grants[e.Name]
			if of == nil {
				of = make(map[int64]*grant)
				grants[e.Name] = of
			}
			if other := of[e.Token]; other != nil {
				r.Violated("%s: token %d was given to worker %d and to worker %d", e.Name, e.Token, other.worker, e.worker)
				continue
			}
			of[e.Token] = &grant{worker: e.worker, token: e.Token, sent: e.Sent, at: e.At, seen: e.Sent}
			if e.Name == electionName {
				r.Count(termsOfLeaders, 1)
			} else {
				r.Count(grantsOfLocks, 1)
			}
		case "seen", "end":
			if g := grants[e.Name][e.Token]; g != nil {
				g.seen = max(g.seen, e.At)
				g.released = g.released || e.OK
			}
		case "write":
			r.Count("writes", 1)
			switch {
			case e.Err != "":
				r.Count("writes without an answer", 1)
			case e.OK:
				acknowledged[e.ID] = e
			default:
				r.Count("writes refused by the fence", 1)
				if e.Valid {
					r.Violated("%s: a write of worker %d with token %d was refused although its handle was valid afterwards", e.Name, e.worker, e.Token)
				}
			}
			if e.Stale {
				r.Count("writes by holders who knew better", 1)
			}
		case "claim":
			r.Count(ticksClaimed, 1)
			if first, again := won[e.Due]; again {
				r.Violated("%s: the tick of %v was won by worker %d and by worker %d", e.Name, time.Unix(0, e.Due).UTC(), first, e.worker)
			}
			won[e.Due] = e.worker
		case "trouble":
			r.Count("errors, met and survived", 1)
		}
	}
	for name, of := range grants {
		judgeGrants(name, of, r)
	}
	judgeJournal(journal, acknowledged, r)
	judgeRate(events, r)
	judgeRuns(events, r)
}

// judgeGrants checks the holds of one name against each other.
func judgeGrants(name string, of map[int64]*grant, r *trouble.Report) {
	list := slices.SortedFunc(maps.Values(of), func(a, b *grant) int { return cmp.Compare(a.token, b.token) })
	var last *grant // of those before, the one that was valid longest
	for i, g := range list {
		if last != nil && last.seen > g.at {
			r.Violated("%s: worker %d held token %d at least until %v after worker %d had got token %d",
				name, last.worker, last.token, time.Duration(last.seen-g.at), g.worker, g.token)
		}
		if last == nil || g.seen > last.seen {
			last = g
		}
		if i > 0 && name != electionName {
			if list[i-1].released {
				r.Count("locks released before the next grant", 1)
			} else {
				r.Count("locks taken over", 1)
			}
		}
	}
	// A token that was granted before another was requested must be smaller.
	bySent := slices.SortedFunc(slices.Values(list), func(a, b *grant) int { return cmp.Compare(a.sent, b.sent) })
	byAnswer := slices.SortedFunc(slices.Values(list), func(a, b *grant) int { return cmp.Compare(a.at, b.at) })
	var largest *grant
	next := 0
	for _, g := range bySent {
		for ; byAnswer[next].at < g.sent; next++ {
			if largest == nil || byAnswer[next].token > largest.token {
				largest = byAnswer[next]
			}
		}
		if largest != nil && largest.token >= g.token {
			r.Violated("%s: worker %d got token %d after worker %d had token %d", name, g.worker, g.token, largest.worker, largest.token)
		}
	}
}

// judgeJournal checks the writes that the database accepted, in the order of the database.
func judgeJournal(journal []entry, acknowledged map[string]told, r *trouble.Report) {
	slices.SortFunc(journal, func(a, b entry) int { return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.n, b.n)) })
	written := make(map[string]bool, len(journal))
	for i, e := range journal {
		written[e.writer] = true
		if i == 0 || journal[i-1].name != e.name {
			if e.n != 1 {
				r.Violated("%s: the journal begins with number %d", e.name, e.n)
			}
			continue
		}
		before := journal[i-1]
		if e.n != before.n+1 {
			r.Violated("%s: number %d of the journal follows on %d", e.name, e.n, before.n)
		}
		if e.token < before.token {
			r.Violated("%s: a write with token %d was accepted after one with token %d", e.name, e.token, before.token)
		}
	}
	for id, e := range acknowledged {
		if !written[id] {
			r.Violated("%s: write %s of worker %d was acknowledged and is not there", e.Name, id, e.worker)
		}
	}
}
