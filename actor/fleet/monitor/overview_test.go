//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

func TestOverviewListsFirstWhatNeedsAPerson(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		slowly := fleet.WithRetryPause(time.Hour)
		fleet.Job(p.f.Fleet, "ping", func(_ context.Context, l letter) (int, error) { return 0, errors.New(l.To) }, slowly)
		flow.Define(p.f.Fleet, "checkout", func(r *flow.Run, l letter) (int, error) {
			return flow.Do(r, "charge", func(context.Context, string) (int, error) { return 0, errors.New(l.To) })
		}, slowly)
		for i := range 3 {
			p.send("ping", fmt.Sprint("a", i), "busy")
			p.send("ping", fmt.Sprint("b", i), "unreachable")
			p.send("checkout", fmt.Sprint("c", i), "declined")
		}
		p.send("hook", "h1", "bad")
		p.send("hook", "h2", "bad")
		p.send("mail", "m", "bad")
		for _, address := range []string{"", "?errors=all"} {
			var kinds []string
			for _, row := range errorRows.FindAllStringSubmatch(p.get(address), 3) {
				kinds = append(kinds, row[1])
			}
			if got := strings.Join(kinds, " "); got != "failed parked retrying" {
				t.Errorf("the first errors at %q are: %s", address, got)
			}
		}
	})
}

var errorRows = regexp.MustCompile(`<li class="(\w+)">\s*<span class="n">`)

// commitOwnRows stores a record with an overdue timer, an outbox entry and a spawn, as an application without a fleet does.
func commitOwnRows(t *testing.T, f *fleet.Fleet) {
	x := store.NewExecution("invoice")
	x.ID, x.Status = "invoice-1", store.StatusRunning
	event, err := store.NewEvent("issued", nil)
	if err == nil {
		_, err = f.Store().Sync().Commit(t.Context(), &store.Commit{
			Execution: x,
			Timers:    []store.TimerOp{store.Schedule("payment", time.Now().Add(-48*time.Hour))},
			Emits:     []store.Emit{{Target: "billing", Event: event}},
			Spawns:    []store.Spawn{{ChildID: "reminder-1", RootPath: "remind"}},
		})
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestOverviewShowsTheStoresOwnRows(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		commitOwnRows(t, p.f.Fleet)
		p.f.Advance(time.Minute)
		page := p.get("")
		wants(t, page, "1 overdue, the oldest by 2d", "outbox billing</a></b> <div>1 waiting", "<b>spawns</b> <div>1 waiting")
		lacks(t, page, "All is well", "Nothing is late")
		wants(t, p.get(linkWith(t, page, "id=invoice-1")), "Timers that your application fires", `<th scope="row">payment</th>`)
	})
}
