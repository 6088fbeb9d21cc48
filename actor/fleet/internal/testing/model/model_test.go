//go:build extra

package model

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"regexp"
	"slices"
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

const (
	usualSeeds = 200
	fewSeeds   = 40 // without QUORATE_LONG
)

var (
	only   = flag.Uint64("seed", 0, "run this seed alone and print its trace")
	from   = flag.Uint64("from", 1, "the first seed")
	seeds  = flag.Uint64("seeds", testkit.Size[uint64](fewSeeds, usualSeeds), "how many seeds to run")
	shrink = flag.Bool("shrink", true, "shrink the scripts that fail")
	most   = flag.Int("failures", 3, "stop after so many failing seeds")
)

// signs are what the fixed seeds have to bring about in a text of the script's rules, what the fleet shows before a step,
// the step's verb and id, and what follows.
var signs = compile(
	`ran\[`, `handler\[`, `parked\[`, `!`, suspended, done, failed, cancelled, `terminated`, `:ok`, `tick`, `timer`,
	`stream\[\d+ \d+!`, `stream\[.* end`, `written\[\d`, `published\[r.*label`, `state\[waits`,
	`b:.*ran\[1\d\d`, `a:.*ran\[\d+ 1\d\d`, // SendTo and ContinueAsNew
	`got ok`, `got rejected`, `got failed`, `got (stray|discarded)`, `state\[waits.*\n(.*\n)?\tc.*parked`,
	`accepted`, `:refused`, `:too_early`, `:too_late`, `timeout`,
	`\tc\d+: status.*\nerase a\n(\tb.*\n)?$`, `handler.*\nerase`, `(?s)erase c.*(deleted|got no reply|FAILED)`,
	`taken`, `c0:.*(ran|waiting)\[\d+!* \d+`,
	`: scheduled \d`, `: queued [1-9]`, `: running \d`, `: retrying \d+!`, `: parked \d+!`, `: done [1-9]\d*!!`, `: failed [1-9]\d*!`, `: cancelled`,
	`(?s)ownBackoff.*Info of a: retrying.*\nwait \n.*Info of a: retrying \d+!\n`, // the pause outlasts an epoch
	`(?s)rerun a\n.*Info of a: done`, `(?s)rerun a\n.*ran\[.*Info of a: failed`, `(?s)childTakes.*rerun c\d+\n.*Info of c\d+: done`,
	`History of a: \[\{done[^}]*\} \{done`, `History of a: \[\{done.*failed`, `(?s)unparked.*History of a: \[\{done 51.*rerun a\n.*Info of a: done`,
	`(?s)on offer: a.*\ncancel a`, `(?s)on offer: a.*\nup \n.*ran\[`,
	`state\[late\]`, `state\[late \w`, `(?s)races.*state\[(DONE|FAILED|taken)`,
)

func compile(patterns ...string) (all []*regexp.Regexp) {
	for _, p := range patterns {
		all = append(all, regexp.MustCompile(p))
	}
	return all
}

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// TestSeeds plays the scripts of seeds. A seed does not fix the order of goroutines; the model allows each.
func TestSeeds(t *testing.T) {
	testkit.Slow(t)
	onDatabase(t, func(t *testing.T, db *database) {
		first, n := *from, *seeds
		if *only != 0 {
			first, n = *only, 1
		}
		unseen := slices.Clone(signs)
		failures, cut := 0, uint64(0)
		for seed := first; seed < first+n && failures < *most; seed++ {
			s, before := generate(seed), ""
			err := db.play(s, func(st step, seen string) {
				change := literal(s.rules) + "\n" + before + string(st.verb) + " " + st.id + "\n" + seen
				unseen = slices.DeleteFunc(unseen, func(sign *regexp.Regexp) bool { return sign.MatchString(change) })
				if before = seen; *only != 0 {
					t.Logf("%s\n%s", literal(st), seen)
				}
			})
			if errors.Is(err, errTooSlow) {
				cut++
			} else if err != nil {
				if failures++; *shrink {
					s, err = db.shrink(s, err)
				}
				t.Errorf("seed %d: %v\n%v", seed, err, s)
			}
		}
		mayBeUnseen := 0
		if n < usualSeeds {
			mayBeUnseen = len(signs) / 2
		}
		fixedSeedsPassed := first == 1 && n >= fewSeeds && failures == 0
		tooManyCut := cut > max(n, usualSeeds)/20
		if fixedSeedsPassed && (len(unseen) > mayBeUnseen || tooManyCut) {
			t.Errorf("too little was done: %q were never seen, and %d of %d scripts were cut short", unseen, cut, n)
		}
	})
}

// A database serves many scripts, since it takes longer to make one and to compile its statements than to play.
type database struct{ *sqlite.Engine }

func onDatabase(t *testing.T, test func(*testing.T, *database)) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := sqlite.Open(":memory:", sqlite.WithReaders(1))
		must(t, err)
		defer func() { must(t, eng.Close()) }()
		_, err = eng.Exec(t.Context(), []engine.Statement{{SQL: "CREATE TABLE written(id TEXT, name TEXT)"}})
		must(t, err)
		test(t, &database{Engine: eng})
	})
}

func (db *database) play(s script, tell func(step, string)) error {
	ctx := context.Background()
	tables, err := db.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT name FROM sqlite_schema WHERE type='table' AND name NOT LIKE '%schema%' AND name NOT LIKE '%migrations' AND name NOT LIKE 'sqlite%'"}})
	if err != nil {
		return err
	}
	var wipe []engine.Statement
	for i := range tables[0].Len() {
		table, _ := tables[0].Fields(i, 1)[0].Text()
		wipe = append(wipe, engine.Statement{SQL: "DELETE FROM " + table})
	}
	if _, err := db.Exec(ctx, wipe); err != nil {
		return fmt.Errorf("empty the database: %w", err)
	}
	return play(db.Engine, s, tell)
}

// shrink returns a script that still fails, and from which nothing can be left out.
func (db *database) shrink(s script, why error) (script, error) {
	for shrunk := true; shrunk; {
		shrunk = false
		for i := 0; i < len(simpler(s)); i++ {
			c := simpler(s)[i]
			if err := db.play(c, func(step, string) {}); err != nil && !errors.Is(err, errTooSlow) {
				s, why, shrunk = c, err, true
				i--
			}
		}
	}
	return s, why
}

// simpler returns the scripts that lack one step, option or detail of s.
func simpler(s script) (all []script) {
	try := func(change func(c *script)) {
		c := script{s.rules, slices.Clone(s.steps)}
		if change(&c); c.rules != s.rules || !slices.Equal(c.steps, s.steps) {
			all = append(all, c)
		}
	}
	for i := range slices.Backward(s.steps) {
		try(func(c *script) { c.steps = slices.Delete(c.steps, i, i+1) })
	}
	try(func(c *script) { c.onFailure = "" })
	for i := range s.switches() {
		try(func(c *script) {
			*c.switches()[i] = false
			c.chosen = c.chosen || slices.ContainsFunc(c.steps, func(st step) bool { return st.common })
		})
	}
	for i, st := range s.steps {
		try(func(c *script) { c.steps[i].do, c.steps[i].then = "", "" })
		try(func(c *script) { c.steps[i].then = "" })
		try(func(c *script) { c.steps[i].slow = false })
		try(func(c *script) { c.steps[i].note = false })
		try(func(c *script) { c.steps[i].once = false })
		try(func(c *script) { c.steps[i].common = false })
		try(func(c *script) { c.steps[i].in = 0 })
		if st.verb == call {
			try(func(c *script) { c.steps[i].verb = send })
		} else if st.verb.takesTime() {
			try(func(c *script) { c.steps[i].verb = wait })
		}
	}
	return all
}

func (r *rules) switches() []*bool {
	return []*bool{&r.reuse, &r.halt, &r.straysDropped, &r.limit, &r.retention, &r.onCancel, &r.remote, &r.unique, &r.chosen, &r.emits, &r.writes, &r.direct,
		&r.ownBackoff, &r.childTakes, &r.races, &r.crowded, &r.history, &r.unparked, &r.offers}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
