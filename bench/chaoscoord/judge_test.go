//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func by(worker int, e event) told { return told{worker, e} }

// clean is a history in which nothing is wrong.
func clean() []told {
	return []told{
		by(0, event{Kind: "grant", Name: "l", Token: 1, Sent: 10, At: 20}),
		by(0, event{Kind: "write", Name: "l", Token: 1, Sent: 21, At: 25, ID: "a", OK: true, Valid: true}),
		by(0, event{Kind: "end", Name: "l", Token: 1, At: 30}),
		by(1, event{Kind: "grant", Name: "l", Token: 2, Sent: 15, At: 40}),
		by(0, event{Kind: "write", Name: "l", Token: 1, Sent: 41, At: 45, ID: "b", Stale: true}),
		by(1, event{Kind: "write", Name: "l", Token: 2, Sent: 41, At: 45, ID: "c", OK: true, Valid: true}),
		by(1, event{Kind: "end", Name: "l", Token: 2, At: 50, OK: true}),
		by(1, event{Kind: "claim", Name: "schedule", Due: 100, OK: true}),
		by(0, event{Kind: "claim", Name: "schedule", Due: 200, OK: true}),
		by(0, event{Kind: "running", Name: "job", Due: 100, Sent: 110, At: 110}),
		by(0, event{Kind: "running", Name: "job", Due: 100, Sent: 110, At: 250}),
		by(1, event{Kind: "running", Name: "job", Due: 300, Sent: 310, At: 320}),
		by(0, event{Kind: "charge", Name: "limiter", Sent: 10, At: 20, OK: true}),
		by(1, event{Kind: "charge", Name: "limiter", Sent: 10, At: 20}),
	}
}

func journal() []entry {
	return []entry{{name: "l", writer: "a", n: 1, token: 1}, {name: "l", writer: "c", n: 2, token: 2}}
}

func TestCleanHistory(t *testing.T) {
	r := new(trouble.Report)
	judge(clean(), journal(), r)
	if wrong := r.Violations(); len(wrong) > 0 {
		t.Errorf("%q", wrong)
	}
	for what, want := range map[string]int{
		grantsOfLocks: 2, "locks taken over": 1, "locks released before the next grant": 0, "writes": 3,
		"writes refused by the fence": 1, "writes by holders who knew better": 1, ticksClaimed: 2,
		runsOfTheJob: 2, callsAllowed: 1, callsRefused: 1,
	} {
		if got := r.Counted(what); got != want {
			t.Errorf("%s: %d, want %d", what, got, want)
		}
	}
}

// Each way in which coordination may fail is found.
func TestJudgeIsNotBlind(t *testing.T) {
	for want, spoil := range map[string]func(events []told, journal []entry) ([]told, []entry){
		"held token 1 at least until": func(e []told, j []entry) ([]told, []entry) {
			return append(e, by(0, event{Kind: "seen", Name: "l", Token: 1, At: 41})), j
		},
		"was given to worker": func(e []told, j []entry) ([]told, []entry) {
			return append(e, by(2, event{Kind: "grant", Name: "l", Token: 2, Sent: 60, At: 70})), j
		},
		"after worker 3 had token 3": func(e []told, j []entry) ([]told, []entry) {
			return append(e, by(3, event{Kind: "grant", Name: "l", Token: 3, Sent: 1, At: 5})), j
		},
		"was refused although": func(e []told, j []entry) ([]told, []entry) {
			return append(e, by(1, event{Kind: "write", Name: "l", Token: 2, ID: "d", Valid: true})), j
		},
		"was won by": func(e []told, j []entry) ([]told, []entry) {
			return append(e, by(2, event{Kind: "claim", Name: "schedule", Due: 100, OK: true})), j
		},
		"overlaps one of worker 0": func(e []told, j []entry) ([]told, []entry) {
			return append(e, by(2, event{Kind: "running", Name: "job", Due: 200, Sent: 210, At: 210})), j
		},
		"ran twice": func(e []told, j []entry) ([]told, []entry) {
			return append(e, by(2, event{Kind: "running", Name: "job", Due: 100, Sent: 400, At: 410})), j
		},
		"and the rate permits": func(e []told, j []entry) ([]told, []entry) {
			for range rate.Limit {
				e = append(e, by(2, event{Kind: "charge", Name: "limiter", Sent: 30, At: 40, OK: true}))
			}
			return e, j
		},
		"was accepted after": func(e []told, j []entry) ([]told, []entry) {
			return e, append(j, entry{name: "l", writer: "b", n: 3, token: 1})
		},
		"is not there": func(e []told, j []entry) ([]told, []entry) {
			return append(e, by(1, event{Kind: "write", Name: "l", Token: 2, ID: "e", OK: true})), j
		},
		"follows on": func(e []told, j []entry) ([]told, []entry) {
			return e, append(j, entry{name: "l", writer: "f", n: 4, token: 2})
		},
		"begins with": func(e []told, j []entry) ([]told, []entry) {
			return e, append(j, entry{name: "m", writer: "g", n: 2, token: 2})
		},
	} {
		r := new(trouble.Report)
		events, journal := spoil(clean(), journal())
		if judge(events, journal, r); !r.Has(want) {
			t.Errorf("%q was not found: %q", want, r.Violations())
		}
	}
}
