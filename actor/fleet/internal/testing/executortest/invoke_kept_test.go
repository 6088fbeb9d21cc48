//go:build extra

package executortest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var errCut = errors.New("the attempt is cut")

// script is what a program uses to leave traces, and to offer places at which its attempt may fail.
type script struct {
	id   string
	mail *fleet.Method[string, struct{}]
	// cuts reports whether the attempt fails at a place, which it gets for the first time.
	cuts func(nth int) bool

	mu     sync.Mutex
	places map[string]bool
}

// at panics with errCut where the attempt is to fail.
func (p *script) at(place string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.places[place] {
		return
	}
	p.places[place] = true
	if p.cuts(len(p.places)) {
		panic(errCut)
	}
}

// catch turns such a panic into an error.
func catch(do func()) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = v.(error)
		}
	}()
	do()
	return nil
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func (p *script) row(ctx context.Context, text string) {
	check(fleet.Exec(ctx, "INSERT INTO traces(id,n,text) SELECT CAST(?1 AS TEXT),count(*),CAST(?2 AS TEXT) FROM traces WHERE id=CAST(?1 AS TEXT)", p.id, text))
}

// ask writes a row and sends a mail.
func (p *script) ask(ctx context.Context, text string) {
	p.row(ctx, text)
	check(fleet.SendTo(ctx, p.mail, "mail/"+p.id, text))
}

// write also emits.
func (p *script) write(ctx context.Context, text string) {
	p.ask(ctx, text)
	check(fleet.Emit(ctx, text))
}

func recall(ctx context.Context, name string) int {
	done, _, err := fleet.Recall[int](ctx, name)
	check(err)
	return done
}

func (p *script) loopFrom(ctx context.Context, name string, done, pages int, page func(name string)) {
	for ; done < pages; done++ {
		place := fmt.Sprint(name, done)
		page(place)
		p.at("in " + place)
		check(fleet.Progress(ctx, name, done+1))
		p.at("after " + place)
	}
}

func (p *script) loop(ctx context.Context, name string, pages int, page func(name string)) {
	p.loopFrom(ctx, name, recall(ctx, name), pages, page)
}

func (p *script) memo(ctx context.Context, name string, do func(ctx context.Context)) {
	_, err := fleet.Memo(ctx, name, func(ctx context.Context, _ string) (bool, error) {
		do(ctx)
		p.at("in " + name)
		return true, nil
	})
	check(err)
	p.at("after " + name)
}

func together(all ...func()) {
	errs := make([]error, len(all))
	var group sync.WaitGroup
	for i, do := range all {
		group.Go(func() { errs[i] = catch(do) })
	}
	group.Wait()
	check(errors.Join(errs...))
}

type program struct {
	name      string
	hasMemo   bool // so it cannot be a workflow's step
	unordered bool
	run       func(ctx context.Context, p *script)
}

var programs = []program{
	{name: "loop", run: func(ctx context.Context, p *script) {
		p.write(ctx, "head")
		p.loop(ctx, "page", 3, func(name string) { p.write(ctx, name) })
		p.write(ctx, "foot")
		p.at("end")
	}},
	{name: "head after Recall", run: func(ctx context.Context, p *script) {
		done := recall(ctx, "page")
		p.ask(ctx, "head")
		p.loopFrom(ctx, "page", done, 3, func(name string) { p.write(ctx, name) })
	}},
	{name: "head and idle pages", run: func(ctx context.Context, p *script) {
		done := recall(ctx, "page")
		p.row(ctx, "head")
		check(fleet.SendTo(ctx, p.mail, "mail/"+p.id, "later", fleet.At(time.Now().Add(time.Minute))))
		p.loopFrom(ctx, "page", done, 2, func(string) {})
	}},
	{name: "equal pages", run: func(ctx context.Context, p *script) {
		p.write(ctx, "tick")
		p.loop(ctx, "page", 3, func(string) { p.write(ctx, "tick") })
	}},
	{name: "heartbeat", run: func(ctx context.Context, p *script) {
		p.loopFrom(ctx, "page", 0, 2, func(string) { p.write(ctx, "tick") })
	}},
	{name: "Recall in a retry only", run: func(ctx context.Context, p *script) {
		p.ask(ctx, "head")
		done := 0
		if fleet.Current(ctx).Attempt > 1 {
			done = recall(ctx, "page")
		}
		p.loopFrom(ctx, "page", done, 2, func(name string) { p.ask(ctx, name) })
	}},
	{name: "two loops", run: func(ctx context.Context, p *script) {
		b, a := recall(ctx, "b"), recall(ctx, "a")
		p.loopFrom(ctx, "a", a, 2, func(name string) { p.write(ctx, name) })
		p.ask(ctx, "between")
		p.loopFrom(ctx, "b", b, 2, func(name string) { p.write(ctx, name) })
	}},
	{name: "nested loops", run: func(ctx context.Context, p *script) {
		p.loop(ctx, "table", 2, func(table string) {
			p.write(ctx, table)
			p.loop(ctx, table+"/row", 2, func(name string) { p.write(ctx, name) })
		})
	}},
	{name: "a cursor for each goroutine", unordered: true, run: func(ctx context.Context, p *script) {
		shard := func(name string, pause time.Duration) func() {
			return func() {
				p.loop(ctx, name, 2, func(name string) {
					p.write(ctx, name)
					time.Sleep(pause)
				})
			}
		}
		together(shard("a", 30*time.Millisecond), shard("b", 50*time.Millisecond))
	}},
	{name: "helpers of a page", unordered: true, run: func(ctx context.Context, p *script) {
		p.loop(ctx, "page", 2, func(name string) {
			together(func() { p.write(ctx, name) }, func() { p.write(ctx, "tick") }, func() { p.write(ctx, "tick") })
		})
	}},
	{name: "nested Memo", hasMemo: true, run: func(ctx context.Context, p *script) {
		p.row(ctx, "tick")
		p.memo(ctx, "outer", func(ctx context.Context) {
			p.write(ctx, "tick")
			p.memo(ctx, "inner", func(ctx context.Context) { p.write(ctx, "tick") })
			p.ask(ctx, "last")
		})
		p.write(ctx, "tick")
		p.memo(ctx, "with the handler's context", func(context.Context) { p.write(ctx, "tick") })
	}},
	{name: "Memo in a loop in a Memo", hasMemo: true, run: func(ctx context.Context, p *script) {
		p.memo(ctx, "all", func(ctx context.Context) {
			p.loop(ctx, "page", 2, func(name string) {
				p.memo(ctx, "memo of "+name, func(ctx context.Context) { p.write(ctx, "tick") })
				p.write(ctx, name)
			})
		})
	}},
	{name: "Memo in goroutines", hasMemo: true, unordered: true, run: func(ctx context.Context, p *script) {
		charge := func(name string, pause time.Duration) func() {
			return func() {
				p.row(ctx, "tick")
				time.Sleep(pause)
				p.memo(ctx, name, func(within context.Context) {
					together(func() { p.write(within, "tick") }, func() { p.ask(ctx, name) })
					time.Sleep(20 * time.Millisecond)
				})
			}
		}
		together(charge("a", 0), charge("b", 10*time.Millisecond))
	}},
	{name: "Memo behind Recall", hasMemo: true, run: func(ctx context.Context, p *script) {
		_, found, err := fleet.Recall[bool](ctx, "charge")
		check(err)
		if !found {
			p.write(ctx, "before")
			p.memo(ctx, "charge", func(ctx context.Context) { p.write(ctx, "within") })
		}
		p.write(ctx, "foot")
		p.at("end")
	}},
	{name: "Memo and loop behind Recall", hasMemo: true, run: func(ctx context.Context, p *script) {
		p.write(ctx, "head")
		_, _, err := fleet.Recall[bool](ctx, "charge")
		check(err)
		done := recall(ctx, "page")
		p.memo(ctx, "charge", func(ctx context.Context) { p.write(ctx, "within") })
		p.loopFrom(ctx, "page", done, 2, func(name string) { p.write(ctx, name) })
	}},
}

func tracesOf(t *testing.T, f *fleet.Fleet, id string) (texts []string) {
	t.Helper()
	surely(t, func() error {
		query := engine.Statement{SQL: "SELECT text AS text FROM traces WHERE id='" + id + "' ORDER BY n"}
		results, err := f.Store().Sync().Engine().Query(t.Context(), engine.Linearizable, []engine.Statement{query})
		if err != nil {
			return err
		}
		for i := range results[0].Len() {
			text, _ := results[0].Row(i)[0].Bytes()
			texts = append(texts, text)
		}
		return nil
	})
	return texts
}

// shown returns what a reader has in the end who drops the entries of a key when its attempt changes.
func shown(t *testing.T, f *fleet.Fleet, id string) (texts []string) {
	t.Helper()
	var kept []fleet.Entry[string]
	for e, err := range fleet.Follow[string](t.Context(), f, id, "") {
		must(t, err)
		kept = slices.DeleteFunc(kept, func(old fleet.Entry[string]) bool { return old.Key == e.Key && old.Attempt != e.Attempt })
		kept = append(kept, e)
	}
	for _, e := range kept {
		texts = append(texts, e.Data)
	}
	slices.Sort(texts)
	return texts
}

const createTraces = "CREATE TABLE IF NOT EXISTS traces(id TEXT,n INTEGER,text TEXT)"

func TestCutAttemptsLeaveWhatOneWould(t *testing.T) {
	testkit.LongOnly(t)
	quiet := fleet.WithLogger(slog.New(slog.DiscardHandler))
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		harness.ByHand(t, f.Fleet, createTraces)
		var scripts, keys sync.Map
		mail := fleet.OnCall(fleet.Define[harness.Diary](f.Fleet, "mail"), "mail", func(_ context.Context, s *harness.DiaryStep, text string) (struct{}, error) {
			if other, used := keys.LoadOrStore(s.Key(), s.ID+text); used && other != s.ID+text {
				t.Errorf("%s and %s have one key", other, s.ID+text)
			}
			s.State.Lines = append(s.State.Lines, text)
			return struct{}{}, nil
		})
		perform := func(ctx context.Context, nth int) (struct{}, error) {
			p, _ := scripts.Load(fleet.Current(ctx).ID)
			return struct{}{}, catch(func() { programs[nth].run(ctx, p.(*script)) })
		}
		patient := []fleet.Option{fleet.WithMaxAttempts(50), fleet.WithRetryPause(time.Microsecond)}
		sorts := map[string]*fleet.Method[int, struct{}]{
			"job": fleet.Job(f.Fleet, "job", perform, patient...),
			"step": flow.Define(f.Fleet, "step", func(r *flow.Run, nth int) (struct{}, error) {
				return flow.Do(r, "work", func(ctx context.Context, _ string) (struct{}, error) { return perform(ctx, nth) }, patient...)
			}),
		}
		var compare []func()
		for sort, method := range sorts {
			for nth, program := range programs {
				if program.hasMemo && sort == "step" {
					continue
				}
				start := func(name string, cuts func(int) bool) *script {
					p := &script{id: fmt.Sprint(sort, nth, "/", name), mail: mail, cuts: cuts, places: map[string]bool{}}
					scripts.Store(p.id, p)
					surely(t, func() error {
						_, err := method.Send(t.Context(), p.id, nth, fleet.Once("start")).Await(t.Context())
						return err
					})
					return p
				}
				outcome := func(p *script) string {
					rows, mails := tracesOf(t, f.Fleet, p.id), fleettest.State[harness.Diary](f, "mail/"+p.id).Lines
					if program.unordered {
						slices.Sort(rows)
						slices.Sort(mails)
					}
					return fmt.Sprint("rows ", rows, ", mails ", mails, ", stream ", shown(t, f.Fleet, p.id))
				}
				plain := start("plain", func(int) bool { return false })
				f.Wait()
				cut := []*script{start("everywhere", func(int) bool { return true })}
				// What a single cut leaves does not depend on the engine.
				if nature.IsEmbedded(f.Store().Sync().Engine().Traits()) {
					for place := range len(plain.places) {
						cut = append(cut, start(fmt.Sprint(place), func(nth int) bool { return nth == place+1 }))
					}
				}
				compare = append(compare, func() {
					want := outcome(plain)
					for _, p := range cut {
						if got := outcome(p); got != want {
							t.Errorf("%s, %s:\n got %s\nwant %s", program.name, p.id, got, want)
						}
					}
				})
			}
		}
		f.Advance(2 * time.Minute)
		for _, do := range compare {
			do()
		}
		wantCheckpoints(t, f.Fleet, 0)
	}, quiet)
}

func TestProgressKeepsMailsThroughADeployment(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var sent harness.Lines
		var hangs atomic.Bool
		process := func() (*fleet.Fleet, *fleet.Method[int, int]) {
			f := open(t, eng, fleet.WithGrace(time.Second))
			mail := fleet.Job(f, "mail", func(_ context.Context, page int) (int, error) { return sent.Tally(fmt.Sprint(page)), nil })
			return f, fleet.Job(f, "export", func(ctx context.Context, pages int) (int, error) {
				done, _, err := fleet.Recall[int](ctx, "pages")
				for ; err == nil && done < pages; done++ {
					check(fleet.SendTo(ctx, mail, fmt.Sprint("mail/", done), done))
					if done == 3 && !hangs.Swap(true) {
						<-ctx.Done()
						return 0, ctx.Err()
					}
					err = fleet.Progress(ctx, "pages", done+1)
				}
				return done, err
			})
		}
		old, export := process()
		stop := run(t, old)
		call := export.Call(t.Context(), "x", 5)
		until(t, "the fourth page", hangs.Load)
		in, err := old.Inspect(t.Context(), "x")
		if err == nil && (len(in.Checkpoints) != 1 || in.Checkpoints[0].Preview != "3" || in.MoreCheckpoints != 0) {
			t.Errorf("operators see %+v", in.Checkpoints)
		}
		stop()
		next, _ := process()
		run(t, next)
		_, err = call.Await(t.Context())
		must(t, err)
		time.Sleep(10 * time.Second)
		for page := range 5 {
			if n := sent.Tally(fmt.Sprint(page)) - 1; n != 1 {
				t.Errorf("mail %d is sent %d times", page, n)
			}
		}
	})
}

func TestCheckpointsKeepWhatAStepIsAskedFor(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var target fleettest.Target[map[string]int]
		f.Publisher("out", target.Publish)
		child := fleet.Job(f.Fleet, "child", func(context.Context, struct{}) (int, error) { return 1, nil })
		d := fleet.Define[harness.Diary](f.Fleet, "d")
		var spawned string
		fleet.On(d, "go", func(ctx context.Context, s *harness.DiaryStep, _ struct{}) error {
			s.After("stopped", time.Second)
			id, err := fleet.Memo(ctx, "all", func(context.Context, string) (string, error) {
				s.Stop("stopped")
				s.After("timer", time.Minute)
				s.Cron("tick", "@every 100s", "")
				s.Label("customer", "c7")
				s.Publish("out", map[string]int{"n": 1})
				return s.Spawn("child", nil), nil
			})
			if err != nil {
				return err
			}
			spawned = id
			done := recall(ctx, "page")
			s.Label("phase", "begun")
			fleet.SpawnAs(s, child, "chosen", struct{}{})
			for ; done < 3; done++ {
				s.Spawn("child", nil)
				s.Label("phase", "paging")
				check(fleet.Progress(ctx, "page", done+1))
				if done != 1 && s.Attempt < 3 {
					return errCut
				}
			}
			return nil
		}, fleet.WithMaxAttempts(3))
		note := func(_ context.Context, s *harness.DiaryStep) error {
			s.State.Lines = append(s.State.Lines, s.Kind)
			return nil
		}
		for _, name := range []string{"stopped", "timer", "tick"} {
			fleet.OnTimer(d, name, note)
		}
		fleet.OnChild(d, "child", func(_ context.Context, s *harness.DiaryStep, c fleet.Child) error {
			s.State.Lines = append(s.State.Lines, "child "+c.ID)
			return nil
		})
		f.Send("d", "x", "go", nil)
		f.Advance(150 * time.Second)
		lines := fleettest.State[harness.Diary](f, "x").Lines
		all := strings.Join(lines, ",")
		hasChildren := strings.Count(all, "child ") == 5 && strings.Contains(all, "child chosen") && strings.Contains(all, "child "+spawned)
		if !hasChildren || len(lines) != 7 || !strings.HasSuffix(lines[5], "timer") || !strings.HasSuffix(lines[6], "tick") {
			t.Errorf("the execution has got %v", lines)
		}
		if messages := target.Messages(); len(messages) != 1 {
			t.Errorf("%v are published", messages)
		}
		for name, value := range map[string]string{"customer": "c7", "phase": "paging"} {
			page, err := f.Store().Sync().List(t.Context(), store.ListQuery{Labels: []store.Label{{Name: name, Value: value}}})
			if err != nil || len(page.Items) != 1 {
				t.Errorf("the label %s=%s finds %v, %v", name, value, page.Items, err)
			}
		}
	})
}

func TestKeptRequestsWaitForSuccess(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		harness.ByHand(t, f.Fleet, createTraces)
		var mended atomic.Bool
		work := func(ctx context.Context, _ struct{}) (int, error) {
			p := &script{id: fleet.Current(ctx).ID, cuts: func(int) bool { return false }, places: map[string]bool{}}
			p.memo(ctx, "charge", func(ctx context.Context) { p.row(ctx, "charge") })
			p.loop(ctx, "page", 2, func(name string) { p.row(ctx, name) })
			if !mended.Load() {
				return 0, fleet.Permanent(errCut)
			}
			return 0, nil
		}
		fleet.Job(f.Fleet, "parks", work)
		fleet.OnJobFailure(fleet.Job(f.Fleet, "fails", work), func(ctx context.Context, _ struct{}, _ fleet.Failure) error {
			p := &script{id: "fails", cuts: func(int) bool { return fleet.Current(ctx).Attempt == 1 }, places: map[string]bool{}}
			_, _, err := fleet.Recall[bool](ctx, "charge")
			check(err)
			return catch(func() {
				p.memo(ctx, "refund", func(ctx context.Context) { p.row(ctx, fmt.Sprint("refund", recall(ctx, "page"))) })
			})
		}, fleet.WithMaxAttempts(2))
		f.Send("parks", "parks", fleet.Start, nil)
		f.Send("fails", "fails", fleet.Start, nil)
		f.Advance(time.Minute)
		if parked, failed := tracesOf(t, f.Fleet, "parks"), tracesOf(t, f.Fleet, "fails"); len(parked) > 0 || fmt.Sprint(failed) != "[refund2]" {
			t.Errorf("the parked job has written %v, the failed one %v", parked, failed)
		}
		mended.Store(true)
		must(t, f.Replay(t.Context(), harness.TheParked(t, f, "parks").Seq))
		f.Wait()
		if got := fmt.Sprint(tracesOf(t, f.Fleet, "parks")); got != "[charge page0 page1]" {
			t.Errorf("the replay has written %s", got)
		}
	})
}

func TestKeptStatementsKeepTheirArguments(t *testing.T) {
	testkit.Slow(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		blob := "BLOB"
		if f.Store().Sync().Traits().Dialect == engine.PostgreSQL {
			blob = "BYTEA"
		}
		harness.ByHand(t, f.Fleet, "CREATE TABLE IF NOT EXISTS args(a TEXT,b BIGINT,c DOUBLE PRECISION,d BOOLEAN,e "+blob+",f TEXT,g BIGINT,h TEXT,i TEXT)")
		at := time.Date(2031, 2, 3, 4, 5, 6, 7000, time.FixedZone("", 3600))
		insert := func(ctx context.Context, _ string) (bool, error) {
			large := strings.Repeat("ä<", 200_000) // more than one row keeps
			return true, fleet.Exec(ctx, "INSERT INTO args VALUES(?,?,?,?,?,?,?,?,?)",
				large, int64(1<<62+1), 0.1, true, []byte{0, 255}, json.RawMessage(`{ "a": "\n" }`), time.Second, at, nil)
		}
		fleet.Job(f.Fleet, "job", func(ctx context.Context, _ struct{}) (bool, error) {
			_, err := fleet.Memo(ctx, "insert", insert)
			if err != nil || fleet.Current(ctx).Attempt == 1 {
				return false, errors.Join(err, errCut)
			}
			return insert(ctx, "")
		})
		f.Send("job", "x", fleet.Start, nil)
		f.Advance(time.Minute)
		if all, distinct := count(t, f.Fleet, "args"), count(t, f.Fleet, "(SELECT DISTINCT * FROM args) q"); all != 2 || distinct != 1 {
			t.Errorf("there are %d rows, of which %d differ", all, distinct)
		}
	})
}

func TestNoCheckpointSkipsARequestThatHasFailed(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.On(fleet.Define[harness.Diary](f.Fleet, "d"), "go", func(ctx context.Context, s *harness.DiaryStep, _ struct{}) error {
			_, err := fleet.Memo(ctx, "send", func(context.Context, string) (bool, error) {
				s.Send("d", "", "go", nil)
				return true, nil
			})
			return err
		})
		f.Send("d", "x", "go", nil)
		must(t, f.Replay(t.Context(), harness.TheParked(t, f, "x", "nobody").Seq))
		f.Wait()
		harness.TheParked(t, f, "x", "nobody")
	})
}

func TestAStepThatAsksForTooMuchRepeatsItsPages(t *testing.T) {
	testkit.Slow(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		harness.ByHand(t, f.Fleet, createTraces)
		p := &script{id: "x", cuts: func(nth int) bool { return nth == 8 }, places: map[string]bool{}}
		flow.Define(f.Fleet, "w", func(r *flow.Run, _ struct{}) (bool, error) {
			return flow.Do(r, "work", func(ctx context.Context, _ string) (bool, error) {
				return true, catch(func() {
					p.loop(ctx, "page", 4, func(name string) { p.row(ctx, name+strings.Repeat(".", 300<<10)) })
				})
			})
		})
		f.Send("w", "x", fleet.Start, nil)
		f.Advance(time.Minute)
		if got := strings.ReplaceAll(fmt.Sprint(tracesOf(t, f.Fleet, "x")), ".", ""); got != "[page0 page1 page2 page3]" {
			t.Errorf("the step has written %s", got)
		}
	})
}
