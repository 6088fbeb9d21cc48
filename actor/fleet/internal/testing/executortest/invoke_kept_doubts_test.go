//go:build extra

package executortest

import (
	"context"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// inJobAndStep runs a program as a job and as a workflow's step. Its attempts fail at the places that cuts chooses.
// judge gets the rows, what a reader shows, and the log.
func inJobAndStep(t *testing.T, cuts func(nth int) bool, program func(context.Context, *script), judge func(t *testing.T, rows, entries []string, log *harness.Logbook)) {
	for _, sort := range []string{"job", "step"} {
		t.Run(sort, func(t *testing.T) {
			var log harness.Logbook
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				harness.ByHand(t, f.Fleet, createTraces)
				p := &script{id: "x", cuts: cuts, places: map[string]bool{}}
				perform := func(ctx context.Context, _ string) (bool, error) {
					return true, catch(func() { program(ctx, p) })
				}
				soon := fleet.WithRetryPause(time.Microsecond)
				if sort == "job" {
					fleet.Job(f.Fleet, "d", func(ctx context.Context, _ struct{}) (bool, error) { return perform(ctx, "") }, soon)
				} else {
					flow.Define(f.Fleet, "d", func(r *flow.Run, _ struct{}) (bool, error) { return flow.Do(r, "work", perform, soon) })
				}
				f.Send("d", "x", fleet.Start, nil)
				f.Advance(time.Second)
				judge(t, tracesOf(t, f.Fleet, "x"), shown(t, f.Fleet, "x"), &log)
			}, log.Option())
		})
	}
}

func TestRequestsBesideACursorAreRightOrReported(t *testing.T) {
	testkit.Slow(t)
	// The first page of this program is empty, as that of a loop behind a heading may be. So it may get a needless warning.
	const nextPage = "the cursor names the page that comes next"
	// A loop has two places in each page, of which the second is behind its cursor.
	afterTwoPages := func(nth int) bool { return nth == 4 }
	everywhere := func(int) bool { return true }
	for name, c := range map[string]struct {
		cuts    func(nth int) bool
		program func(ctx context.Context, p *script)
		// right is the rows and the entries. It is empty if nothing tells the program from one with another result.
		right string
	}{
		"a counter, with one page in each attempt": {everywhere, func(ctx context.Context, p *script) {
			p.loop(ctx, "page", 3, func(string) { p.row(ctx, "tick") })
		}, "[tick tick tick] []"},
		"equal entries in each page": {afterTwoPages, func(ctx context.Context, p *script) {
			p.loop(ctx, "page", 3, func(string) { check(fleet.Emit(ctx, "tick")) })
		}, "[] [tick tick tick]"},
		nextPage: {everywhere, func(ctx context.Context, p *script) {
			for page := recall(ctx, "page"); page < 3; page++ {
				check(fleet.Progress(ctx, "page", page))
				p.row(ctx, strconv.Itoa(page))
				check(fleet.Emit(ctx, strconv.Itoa(page)))
				p.at(strconv.Itoa(page))
			}
		}, "[0 1 2] [0 1 2]"},
		"a page stores its cursor again, as a sign of life": {everywhere, func(ctx context.Context, p *script) {
			for page := recall(ctx, "page"); page < 3; page++ {
				p.row(ctx, strconv.Itoa(page))
				check(fleet.Emit(ctx, strconv.Itoa(page)))
				if page > 0 {
					check(fleet.Progress(ctx, "page", page))
					p.at(strconv.Itoa(page))
				}
				check(fleet.Progress(ctx, "page", page+1))
			}
		}, "[0 1 2] [0 1 2]"},
		"a heading is emitted after Recall": {afterTwoPages, func(ctx context.Context, p *script) {
			done := recall(ctx, "page")
			check(fleet.Emit(ctx, "head"))
			p.loopFrom(ctx, "page", done, 3, func(string) {})
		}, ""},
		"a heading has another value in each attempt": {afterTwoPages, func(ctx context.Context, p *script) {
			done := recall(ctx, "page")
			p.row(ctx, fmt.Sprint("head", fleet.Current(ctx).Attempt))
			p.loopFrom(ctx, "page", done, 2, func(string) {})
		}, ""},
		"a heading stands between two loops with one cursor": {afterTwoPages, func(ctx context.Context, p *script) {
			done := recall(ctx, "page")
			p.loopFrom(ctx, "page", done, 1, func(string) {})
			p.row(ctx, "head")
			p.loopFrom(ctx, "page", max(done, 1), 3, func(string) {})
		}, ""},
		"a heading looks like the rows of later pages": {afterTwoPages, func(ctx context.Context, p *script) {
			done := recall(ctx, "page")
			p.row(ctx, "head")
			p.loopFrom(ctx, "page", done, 3, func(name string) {
				if name != "page0" {
					p.row(ctx, name)
				}
			})
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			inJobAndStep(t, c.cuts, c.program, func(t *testing.T, rows, entries []string, log *harness.Logbook) {
				got, warnings := fmt.Sprint(rows, entries), log.Lines("before Recall")
				if c.right == "" && len(warnings) != 1 {
					t.Errorf("%s, and the warnings %q", got, warnings)
				}
				if c.right != "" && (got != c.right || len(warnings) > 0 && name != nextPage) {
					t.Errorf("%s, want %s; the warnings are %q", got, c.right, warnings)
				}
			})
		})
	}
}
