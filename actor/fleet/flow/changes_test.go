package flow_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// script is a workflow in words, whose runs are lenient:
//
//	a      a step; a=fee has the name a and the effect fee
//	w      a wait for a message
//	?m     a marker; +a and -a stand in its new and its old branch
//	~a     an Undo; &a a Finally; !a a step that fails, with a result type in !a=result; %a a sleep; @a=x a child with the input x
//	$a     a step whose result has other fields in $a=renamed, $a=more and $a=fewer
//	^a=x   a step that fails with the sentinel x, which the function expects
//	*a,b   a loop of two rounds over a, b and a wait
type script struct {
	mu      sync.Mutex
	effects []string
}

func (s *script) note(effect string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.effects = append(s.effects, effect)
}

// nested gives each word a place of its own in the code.
func nested(depth int, f func() error) error {
	if depth == 0 {
		return f()
	}
	return nested(depth-1, f)
}

func yields[T any](r *flow.Run, name string, value T) error {
	_, err := flow.Do(r, name, func(context.Context, string) (T, error) { return value, nil })
	return err
}

func (s *script) say(r *flow.Run, child *textFlow, word string) (err error) {
	name, effect, found := strings.Cut(strings.TrimLeft(word, "~!%@$*^&"), "=")
	if !found {
		effect = name
	}
	switch word[0] {
	case 'w':
		_, err = flow.Expect(r, note).Await()
	case '%':
		err = flow.Sleep(r, name, map[string]time.Duration{"hour": time.Hour}[effect])
	case '@':
		_, err = flow.Spawn(r, name, child, effect).Await()
	case '~':
		r.Undo(name, func(context.Context, string) error { s.note(word); return nil })
	case '&':
		r.Finally(name, func(context.Context, string) error { s.note(word); return nil })
	case '!':
		if effect == "result" {
			_, err = flow.Do(r, name, func(context.Context, string) (int, error) { return 0, fleet.Permanent(errSoldOut) })
			return err
		}
		_, err = flow.Do(r, name, func(context.Context, string) (struct{}, error) { return struct{}{}, fleet.Permanent(errSoldOut) })
	case '^':
		_, err = flow.Do(r, name, func(context.Context, string) (int, error) { return 0, fleet.Permanent(errors.New(effect)) })
		if errors.Is(err, errors.New(effect)) {
			err = nil
		}
	case '*':
		for range 2 {
			for i, inner := range strings.Split(name+",w", ",") {
				err = errors.Join(err, nested(i, func() error { return s.say(r, child, inner) }))
			}
		}
	case '$':
		switch effect {
		case "renamed":
			return yields(r, name, struct{ ID, Amount int }{1, 5})
		case "more":
			return yields(r, name, struct{ ID, Cents, Tax int }{1, 5, 1})
		case "fewer":
			return yields(r, name, struct{ Cents int }{5})
		case "other":
			return yields(r, name, struct{ Text string }{"5"})
		}
		return yields(r, name, struct{ ID, Cents int }{1, 5})
	default:
		_, err = flow.Do(r, name, func(context.Context, string) (string, error) { s.note(effect); return effect, nil })
	}
	return err
}

func (s *script) define(f *fleet.Fleet, words func() string) *textFlow {
	child := fleet.Job(f, "child", func(_ context.Context, in string) (string, error) { s.note(in); return in, nil })
	return flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
		isNew := true
		for i, word := range strings.Fields(words()) {
			if word[0] == '?' {
				isNew = r.Changed(word[1:])
			} else if word[0] == '+' && !isNew || word[0] == '-' && isNew {
				continue
			} else if err := nested(i, func() error { return s.say(r, child, strings.TrimLeft(word, "+-")) }); err != nil {
				return "", err
			}
		}
		return "", nil
	}, lenient, fleet.WithStraysDropped()) // Each version gets a message, whether or not it waits for one.
}

// standing returns done, failed, waits, or why the run is parked or left to other programs.
func standing(t *testing.T, f *fleet.Fleet) string {
	in, err := f.Inspect(t.Context(), "x")
	must(t, err)
	for _, e := range in.Waiting {
		if e.Error != "" {
			return map[bool]string{true: "parked: ", false: "left: "}[e.Parked] + e.Error
		}
	}
	x, err := f.Store().Sync().Load(t.Context(), "x")
	must(t, err)
	if !x.Status.Finished() {
		return "waits"
	}
	return strings.ToLower(string(x.Status))
}

// The first version starts a run, and each later one gets a message for it. "|" parts them.
var codeChanges = map[string][][3]string{
	"editing a step's body":         {{"a w | a=new w", "a", "done"}},
	"adding or removing a field":    {{"$a w | $a=more w", "", "done"}, {"$a w | $a=fewer w", "", "done"}},
	"removing or reordering steps":  {{"a b c w d | c a w d", "a b c d", "done"}, {"*a,b | *b,a", "a b b a", "waits"}},
	"adding a step":                 {{"a w | b a w", "a b", "done"}, {"*a | *b,a | *b,a", "a b b a", "done"}, {"~a a w | !b ~a a w", "a ~a", "failed"}},
	"adding a sleep":                {{"a w | %b @c a w", "a c", "done"}},
	"renaming a field":              {{"$a w | $a=renamed w", "", "parked: .Cents but no Amount"}, {"$a w | $a=other w", "", "parked: .but no"}},
	"changing a step's kind":        {{"a w | %a w", "a", `parked: .sleep "a"`}},
	"removing an `Undo`":            {{"~a a w !b | a w !b", "a", `parked: ."a#undo"`}},
	"adding a step above an `Undo`": {{"a ~a w | !b=result a ~a w", "a", `parked: ."a#undo"`}, {"a ~a w | !b a ~a w", "a ~a", "failed"}},
	"removing a `Finally`":          {{"&a a w !b | a w !b", "a", `parked: ."a#undo"`}, {"&a a w | a w", "a", `left: ."a#undo"`}, {"&a a w | ~a a w", "a", "done"}},
	"reordering steps when one step name": {
		{"c t=payout w | t=fee c t=payout w", "c payout", `parked: .step "t#2"`},
		{"t=fee c t=payout w | c t=payout w", "fee c payout", `parked: .step "t"`},
		{"a w b w | a w b w | b w a w", "a b", `parked: .receive "note#2"`},
		{"a w b w | b w a w", "a b", `parked: .receive "note#2"`},
		{"c w %a=hour | c w %a=hour | w c w %a=hour", "c", `parked: .receive "note#2"`},
	},
	"moving a step in between two receives": {
		{"a w w | w a w | w a w", "a", "done"},
		{"a w w | a w w | w a w", "a", "done"},
		{"w w a w | w w a w | w w a w | w a w w", "a", "done"},
	},
	"reordering children":                     {{"@p=1 @p=2 w | @p=2 @p=1 w", "1 2", `parked: .input of "p#2"`}, {"@p=1 @p=2 w | @p=2 w", "1 2", `parked: .input of "p#2"`}, {"@p=1 w | @p=2 w", "1", "done"}},
	"renaming or replacing a step":            {{"card w | invoice w", "card invoice", "done"}, {"card w | ?m -card +invoice w", "card", "done"}},
	"adding or removing one of several steps": {{"t=payout w | t=fee t=payout w", "payout payout", "done"}, {"t=payout w | ?m +t=fee t=payout w", "payout", "done"}},
	"changing a duration":                     {{"%a=hour b | %a b", "", "waits"}},
	"changing the text of a sentinel":         {{"^a=x w | ^a=x w", "", "done"}, {"^a=x w | ^a=y w", "", "failed"}},
	"adding a call of [Run.Changed]": {
		{"?m a -card +invoice w | a card w", "a invoice", `left: ."invoice"`},
		{"?m a +invoice w -card | a w card", "a invoice", `left: ."invoice"`},
		{"?m a w -card +invoice w | a w card w | ?m a w -card +invoice w", "a card", "done"},
		{"a b w | b w ?m +check", "a b check", "done"},
		{"a ?m -card +invoice w | a b ?m -card +invoice w", "a invoice b", "done"},
		{"?m -card w | card w", "", `left: ."m#change"`},
		{"?m -card +invoice w | card w ?m", "invoice", `left: ."invoice"`},
	},
	"deleting a call of [Run.Changed]": {
		{"?m -card +invoice w | invoice w ?n +check", "invoice check", "done"},
		{"?m a +invoice w | a b invoice w", "a invoice b", "done"},
		{"?m a w -card +invoice w | a w invoice w | ?m a w -card +invoice w", "a invoice", "done"},
		{"a card w w | a ?m -card +invoice w w | a invoice w w", "a card", `left: ."card"`},
	},
}

// documentedChanges returns the items of the first list in the doc comment of Check.
func documentedChanges(t *testing.T) (changes []string) {
	text, err := os.ReadFile("check.go")
	must(t, err)
	current, _, _ := strings.Cut(string(text), "// # Work of early releases")
	for line := range strings.Lines(current) {
		if change, found := strings.CutPrefix(line, "//   - "); found {
			changes = append(changes, plainWords(change))
		}
	}
	return changes
}

func plainWords(text string) string { return strings.ToLower(strings.ReplaceAll(text, "`", "")) }

func TestCodeChanges(t *testing.T) {
	testkit.LongOnly(t)
	documented := documentedChanges(t)
	if len(documented) != len(codeChanges) {
		t.Errorf("%d changes are documented, and the test has %d", len(documented), len(codeChanges))
	}
	for row, cases := range codeChanges {
		if !slices.ContainsFunc(documented, func(change string) bool { return strings.HasPrefix(change, plainWords(row)) }) {
			t.Errorf("Check does not tell of the change %q", row)
		}
		for _, c := range cases {
			t.Run(row, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					var s script
					var got string
					for i, words := range strings.Split(c[0], "|") {
						f := open(t, eng)
						w := s.define(f, func() string { return words })
						if i == 0 {
							startRun(t, w, "x", "")
						} else {
							sendNote(t, w, "x", "")
						}
						stop := run(t, f)
						time.Sleep(4 * time.Second)
						got = standing(t, f)
						stop()
					}
					state, detail, _ := strings.Cut(c[2], ".")
					if effects := strings.Join(s.effects, " "); effects != c[1] || !strings.HasPrefix(got, state) || !strings.Contains(got, detail) {
						t.Errorf("%s: effects %q, %s; want %q, %s", c[0], effects, got, c[1], c[2])
					}
				})
			})
		}
	}
}

// One build takes another path after a wait, as with a flag or the order of a map.
func TestReplayThatDiffersInOneBuild(t *testing.T) {
	testkit.Slow(t)
	for _, c := range [][3]string{
		{"stripe w", "adyen w", `parked: step "stripe"`},
		{"@p=1 @p=2 w", "@p=2 @p=1 w", `parked: child "p"`},
		{"@p=1 w @p=2", "@p=2 w @p=1", `parked: child "p"`},
		{"@p=1 @p=2 w", "@p=3 @p=4 w", "done"},
		{"@p=1 @p=2 w", "@p=2 @p=2 w", "done"},
		{"a w w", "w a w", `parked: receive "note#2"`},
		{"a log b log w", "b log a log w", `parked: step "log#2"`},
		{"a %nap b %nap w", "b %nap a %nap w", "done"},
		{"%nap a w", "a w", "done"},
	} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			var switched atomic.Bool
			f := open(t, eng)
			w := new(script).define(f, func() string { return map[bool]string{false: c[0], true: c[1]}[switched.Load()] })
			run(t, f)
			startRun(t, w, "x", "")
			time.Sleep(4 * time.Second)
			switched.Store(true)
			sendNote(t, w, "x", "")
			if time.Sleep(time.Second); !strings.HasPrefix(standing(t, f), c[2]) {
				t.Errorf("%q: %s", c, standing(t, f))
			}
		})
	}
}

func TestLoopOverAMapWithTheKeysInTheNames(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			for range 3 {
				for who := range map[string]bool{"a": true, "b": true, "c": true, "d": true, "e": true} {
					_, _ = flow.Do(r, "pay/"+who, s.do) //quoratevet:ignore this workflow has no version
				}
				_ = flow.Sleep(r, "nap", time.Second)
			}
			return "paid", nil
		})
		f.Wait()
		startRun(t, w, "x", "")
		if wantResult(t, w, "x", "paid"); len(s.calls()) != 15 || len(slices.Compact(slices.Sorted(slices.Values(s.calls())))) != 15 {
			t.Error(s.calls())
		}
	}, lenient)
}

func TestInputOfAChildMayHoldTheTime(t *testing.T) {
	var log strings.Builder
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s script
		child := fleet.Job(f.Fleet, "child", func(_ context.Context, in string) (string, error) { s.note(in); return in, nil })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			var got []string
			for range 3 {
				in, _ := flow.Spawn(r, "report", child, time.Now().Format("15")).Await() //quoratevet:ignore the subject of the test
				got = append(got, in)
				_ = flow.Sleep(r, "nap", time.Hour)
			}
			return strings.Join(got, " "), nil
		})
		startRun(t, w, "x", "")
		f.Advance(4 * time.Hour)
		if wantResult(t, w, "x", strings.Join(s.effects, " ")); len(slices.Compact(s.effects)) != 3 {
			t.Error(s.effects)
		}
	}, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	if !strings.Contains(log.String(), "another input") {
		t.Errorf("the log:\n%s", &log)
	}
}

func TestStartWithNoneOfTheInputsFields(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		flow.Define(f.Fleet, "w", func(_ *flow.Run, in struct{ Amount int }) (string, error) { return fmt.Sprint(in.Amount), nil })
		w := fleet.NewMethod[string, string](f.Fleet, "w", fleet.Start)
		for id, in := range map[string]map[string]int{"renamed": {"Cents": 5}, "more": {"Amount": 5, "Tax": 1}, "empty": {}} {
			_, err := f.Fleet.Send(t.Context(), "w", id, fleet.Start, in).Await(t.Context())
			must(t, err)
		}
		f.Wait()
		f.Waiting("renamed")
		wantRunError(t, w, "renamed", fleet.ErrParked, "Cents; declare one of them")
		wantResult(t, w, "more", "5")
		wantResult(t, w, "empty", "0")
	})
}

func TestNextKeyAcrossAWaitOfTheSameName(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			promised := r.NextKey("book")
			_ = flow.Sleep(r, "book", time.Second)
			key, err := flow.Do(r, "book", func(_ context.Context, key string) (string, error) { return key, nil })
			return fmt.Sprint(key == promised, " ", key[min(33, len(key)):]), err
		})
		f.Wait()
		startRun(t, w, "x", "")
		wantResult(t, w, "x", "true book")
	})
}

type declined struct {
	Code int
	Err  error
}

func (d *declined) Error() string        { return fmt.Sprint("declined with ", d.Code) }
func (d *declined) Is(target error) bool { return target == errSoldOut && d.Code == 51 }

func TestErrorOfAStepKeepsItsTypeAndMatches(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		_, w, _ := deploy(t, eng, func(r *flow.Run, _ string) (string, error) {
			_, err := flow.Do(r, "a", func(context.Context, string) (int, error) {
				return 0, fleet.Permanent(errors.Join(&declined{51, fs.ErrClosed}, &fs.PathError{Op: "open", Path: "p", Err: syscall.ENOENT}))
			})
			d, _ := errors.AsType[*declined](err)
			path, _ := errors.AsType[*fs.PathError](err)
			if !errors.Is(err, errSoldOut) || errors.Is(err, fs.ErrExist) || d == nil || d.Code != 51 || !errors.Is(d.Err, fs.ErrClosed) || path == nil || path.Path != "p" {
				t.Errorf("%v: %v, %v", err, d, path)
			}
			_ = flow.Sleep(r, "nap", time.Second)
			return "", err
		})
		startRun(t, w, "x", "")
		wantRunError(t, w, "x", fs.ErrNotExist, "")
		if _, err := resultOfRun(t, w, "x"); !errors.As(err, new(*declined)) {
			t.Errorf("the caller gets %#v", err)
		}
	})
}

func TestLongRunIsNotReplayedAtEachWait(t *testing.T) {
	testkit.Slow(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var rounds atomic.Int32
		f := open(t, eng)
		child := flow.Define(f, "child", func(r *flow.Run, i int) (int, error) { return i, flow.Sleep(r, "nap", time.Duration(i)*6*time.Second) })
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			var children []*flow.Future[int]
			for i := range 70 {
				rounds.Add(1)
				children = append(children, flow.Spawn(r, "child", child, i))
			}
			_, err := flow.All(children...)
			return "", err
		})
		run(t, f)
		startRun(t, w, "x", "")
		time.Sleep(7 * time.Minute)
		if wantResult(t, w, "x", ""); rounds.Load() != 70 {
			t.Errorf("70 children took %d rounds", rounds.Load())
		}
	})
}
