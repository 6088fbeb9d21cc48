//go:build extra

package metamorphic

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// This file is one side of the comparison in compat_test.go, which builds it with each of two trees.

var (
	recordTo   = flag.String("record", "", "the file to which TestRecord writes")
	recordLike = flag.String("like", "", "an earlier record, whose places for mishaps TestRecord takes")
)

// A recording is what one tree has made of a seed.
type recording struct {
	Seed    uint64
	Program string
	// Visits are those of the undisturbed run.
	Visits []visit
	Plays  []recordedPlay
}

// A recordedPlay is one run of a program.
type recordedPlay struct {
	Name        string
	Disturbance string
	Ended       bool
	Lines       []string
}

func TestRecord(t *testing.T) {
	if *recordTo == "" {
		t.Skip("TestCompatBehaviourOfPrograms runs it")
	}
	// Both sides have to be disturbed at the same points, even if one of them comes to others.
	places := make(map[uint64][]visit)
	if *recordLike != "" {
		for _, earlier := range readRecordings(t, *recordLike) {
			places[earlier.Seed] = earlier.Visits
		}
	}
	var all []recording
	// Package faketime is internal, and only the race detector needs it.
	synctest.Test(t, func(t *testing.T) {
		db, err := sqlite.File(":memory:", sqlite.WithReaders(1))(t.Context())
		must(t, err)
		defer func() { must(t, db.Close()) }()
		must(t, createTables(db))
		for n := range *seedCount {
			seed := *firstSeed + n
			all = append(all, recordSeed(db, seed, places[seed]))
		}
	})
	text, err := json.Marshal(all)
	must(t, err)
	must(t, os.WriteFile(*recordTo, text, 0o644))
}

func readRecordings(t *testing.T, file string) []recording {
	text, err := os.ReadFile(file)
	must(t, err)
	var all []recording
	must(t, json.Unmarshal(text, &all))
	return all
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// recordSeed plays the program of a seed undisturbed, and with mishaps at some of the places, or else where it has been.
func recordSeed(db engine.Engine, seed uint64, places []visit) recording {
	p := generateSensitive(seed)
	rec := recording{Seed: seed, Program: p.String()}
	run := func(d disturbance) result {
		r, err := play(db, p, d)
		rec.Plays = append(rec.Plays, recordedPlay{d.name, d.String(), r.ended, linesOf(r, err)})
		return r
	}
	rec.Visits = run(disturbance{name: "no disturbance", workers: workersOf(seed)}).course.visits
	if places == nil {
		places = rec.Visits
	}
	// Code that is held at a mishap would keep its permit, and chance would decide who has had it before.
	p.limited = false
	for _, d := range calmDisturbances(seed, places) {
		run(d)
	}
	return rec
}

// linesOf returns all that is compared. That includes how often code has run, since it may act on the world outside.
func linesOf(r result, err error) []string {
	lines := slices.Clone(r.lines[firstTenant])
	for _, v := range r.course.visits {
		lines = append(lines, slices.Repeat([]string{"point " + v.Name}, v.Times)...)
	}
	for _, what := range r.happened {
		lines = append(lines, "mishap "+string(what))
	}
	if err != nil {
		lines = append(lines, fmt.Sprintf("%s %q", wrong, err))
	}
	return lines
}

// calmDisturbances returns disturbances whose results are determined. The clients of a tenant do not depend on each other,
// so each may have one mishap. A cancellation or a deployment is left alone.
func calmDisturbances(seed uint64, places []visit) []disturbance {
	r := rand.New(rand.NewPCG(seed, 2))
	place := func(places []visit, clients []string, choices ...mishap) map[string]mishap {
		placed := make(map[string]mishap)
		for _, client := range clients {
			own := slices.DeleteFunc(slices.Clone(places), func(v visit) bool { return v.Client != client })
			if len(own) > 0 {
				at := pick(r, own...)
				placed[at.Name] = at.allows(pick(r, choices...))
			}
		}
		return placed
	}
	each, run := []string{runClient, jobClient, recordClient}, []string{runClient}
	inChildren := slices.DeleteFunc(slices.Clone(places), func(v visit) bool { return !v.InChild })
	elsewhere := slices.DeleteFunc(slices.Clone(places), func(v visit) bool { return v.InChild })
	all := []disturbance{
		{name: "a failed attempt", atPoints: place(places, each, fails, panics, defers)},
		{name: "a failure for good", atPoints: place(elsewhere, each, failsHard, givesUp)},
		{name: "a cancellation", atPoints: place(places, run, cancel), cancels: true},
		// The two versions of a program differ by edits that only a lenient run follows.
		{name: "an upgrade", atPoints: place(places, run, deployment), outdated: true, defineVersions: defineLenient},
	}
	if len(inChildren) > 0 {
		all = append(all, disturbance{name: "a child that gives up", atPoints: place(inChildren, each, givesUp)})
	}
	for i := range all {
		all[i].calm = true
		all[i].hasty = r.IntN(2) == 0
	}
	return all
}
