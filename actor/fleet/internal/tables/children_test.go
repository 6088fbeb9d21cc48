//go:build extra

package tables_test

import (
	"context"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// defineParent defines a workflow that has a child job for each input, under that input as its id. It shows them in the
// order of their ends. With isCalling, it calls them instead.
func (w *world) defineParent(isCalling bool) *fleet.Method[[]string, []string] {
	job := w.job
	return flow.Define(w.f, "parent", func(r *flow.Run, inputs []string) (ended []string, _ error) {
		r.Show(&ended)
		var children []*flow.Future[string]
		for _, in := range inputs {
			if isCalling {
				children = append(children, flow.Call(r, "child", job, in, in))
			} else {
				children = append(children, flow.SpawnAs(r, "child", job, in, in))
			}
		}
		for i, child := range flow.AsTheyEnd(r, "next", children...) {
			_, err := child.Await()
			ended = append(ended, fmt.Sprint(inputs[i], "=", err == nil))
		}
		return ended, nil
	})
}

func (w *world) start(parent *fleet.Method[[]string, []string], inputs ...string) {
	w.Helper()
	_, err := parent.Send(w.ctx, "p", inputs).Await(w.ctx)
	w.ok(err)
	settle()
}

func TestChildrenHaveTheStatesOfOtherJobs(t *testing.T) {
	testkit.Slow(t)
	try(t, func(w *world) {
		parent := w.defineParent(false)
		w.run()
		w.start(parent, "ok", "slow", "retry", "park", "fail", "again")
		all := jobs{"ok": "done", "slow": "running", "retry": "retrying", "park": "parked", "fail": "failed", "again": "scheduled"}
		w.want(all)
		for id, state := range all {
			if got := w.list(state, joblist.Query{Parent: "p", Definition: "j"}); !slices.Equal(got, []string{id}) {
				w.Errorf("the children that are %s are %q, want %q", state, got, id)
			}
		}
		w.cancel("parent", "p")
		for _, id := range []string{"slow", "retry", "park", "again"} {
			all[id] = "cancelled"
		}
		w.want(all)
	})
}

func TestCalledJobsHaveTheStatesOfOtherJobs(t *testing.T) {
	try(t, func(w *world) {
		parent := w.defineParent(true)
		w.run()
		w.start(parent, "ok", "slow", "retry", "fail", "again")
		w.want(jobs{"ok": "done", "slow": "running", "retry": "retrying", "fail": "failed", "again": "scheduled"})
	})
}

var tallyPattern = regexp.MustCompile(`<a class="status [^"]*" href="([^"]*)">(\d+) ([^<]*)</a>`)

func TestEachCountOfChildrenLeadsToAsMany(t *testing.T) {
	testkit.Slow(t)
	for _, then := range []string{"reuse", "suspend"} {
		t.Run(then, func(t *testing.T) {
			try(t, func(w *world) {
				parent := w.defineParent(false)
				w.run()
				w.start(parent, "ok", "retry", "park", "fail")
				w.pause()
				switch then {
				case "reuse":
					w.send("ok", "ok")
					for _, want := range []string{"1 parked", "1 retrying"} {
						if !strings.Contains(w.page("?id=p"), want) {
							w.Errorf("the page lacks %q", want)
						}
					}
				case "suspend":
					w.ok(w.op.Suspend(w.ctx, "retry"))
				}
				total := 0
				for _, count := range tallyPattern.FindAllStringSubmatch(w.page("?id=p"), -1) {
					ids, words := w.rows(html.UnescapeString(count[1]))
					total += len(ids)
					if fmt.Sprint(len(ids)) != count[2] {
						w.Errorf("%s %s leads to %q, which are %q", count[2], count[3], ids, words)
					}
				}
				if total != 4 {
					w.Errorf("the counts lead to %d children, want 4", total)
				}
			})
		})
	}
}

func TestChildrenEndInOneOrderWhateverEndsThem(t *testing.T) {
	try(t, func(w *world) {
		parent := w.defineParent(false)
		w.run()
		w.start(parent, "park", "again", "retry", "slow", "fail")
		w.ok(w.op.Terminate(w.ctx, "slow"))
		settle()
		w.cancel("j", "retry")
		w.stop()
		w.define(harness.Open(w.T, w.eng))
		parent = w.defineParent(false)
		w.run()
		_, err := w.op.Erase(w.ctx, "again")
		w.ok(err)
		w.fixed.Store(true)
		w.mend("fail")
		w.mend("park")
		ended, _, err := parent.Load(w.ctx, "p")
		w.ok(err)
		if got := strings.Join(ended, " "); got != "fail=false slow=false retry=false again=false park=true" {
			w.Errorf("they ended as %s", got)
		}
	})
}

func TestFuturesThatEndWhileTheLoopIsBusyComeInTheOrderOfTheirEnds(t *testing.T) {
	try(t, func(w *world) {
		nap := fleet.Job(w.f, "nap", func(ctx context.Context, seconds int) (int, error) {
			return seconds, sleep(ctx, time.Duration(seconds)*time.Second)
		})
		parent := flow.Define(w.f, "parent", func(r *flow.Run, naps []int) (ended []int, _ error) {
			var children []*flow.Future[int]
			for _, seconds := range naps {
				children = append(children, flow.Spawn(r, "nap", nap, seconds))
			}
			for i := range flow.AsTheyEnd(r, "next", children...) {
				ended = append(ended, naps[i])
				if err := flow.Sleep(r, "report", 10*time.Second); err != nil {
					return nil, err
				}
			}
			return ended, nil
		})
		w.run()
		ended, err := parent.Call(w.ctx, "p", []int{7, 3, 5, 1}).Await(w.ctx)
		w.ok(err)
		if !slices.Equal(ended, []int{1, 3, 5, 7}) {
			w.Errorf("they came as %v", ended)
		}
	})
}

func TestTheViewAndTheListsAgreeAboutRuns(t *testing.T) {
	try(t, func(w *world) {
		w.definition = "parent"
		parent := w.defineParent(false)
		w.run()
		w.ok(w.op.Pause(w.ctx, "parent"))
		time.Sleep(12 * time.Second)
		w.start(parent, "ok")
		_, err := parent.Send(w.ctx, "later", nil, after(time.Hour)).Await(w.ctx)
		w.ok(err)
		w.wantView(jobs{"p": "queued", "later": "scheduled"})
		w.wantLists(jobs{"p": "queued", "later": "scheduled"})
	})
}
