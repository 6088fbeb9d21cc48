//go:build extra

package monitor_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

// definePurchases has a purchase that "placed" creates, and "shipped" ends.
func definePurchases(f *fleet.Fleet) {
	purchases := fleet.Define[struct{}](f, "purchase", fleet.WithCreatedBy("placed"))
	for _, kind := range []string{"placed", "paid", "shipped"} {
		fleet.On(purchases, kind, func(_ context.Context, s *fleet.Step[struct{}], _ map[string]int) error {
			if kind == "shipped" {
				s.Finish("shipped")
			}
			return nil
		})
	}
}

// wantsButtons checks all buttons of the page that change something.
func (b *tab) wantsButtons(want ...string) {
	b.t.Helper()
	got := b.js(`[...document.querySelectorAll("form[method=post] button")].map(e => e.innerText).join()`)
	if got != strings.Join(want, ",") {
		b.t.Errorf("the buttons are %q, want %q", got, want)
	}
}

func TestBrowserLeavesARecordAlone(t *testing.T) {
	o := browseByHand(t).at(t, definePurchases)
	_, err := actor.RecordsOf[struct{ Cents int }](o.desk.worker.Store(), "invoice").Upsert(t.Context(), "inv/1", func(_ *struct{ Cents int }, c *store.Commit) error {
		c.Timers = append(c.Timers, store.Schedule("remind", time.Now().Add(time.Hour)))
		return nil
	}).Await(t.Context())
	harness.Must(t, err)
	o.desk.send("purchase", "p/1", "placed", nil)
	o.desk.await("?id=p/1", `id="state"`)

	o.open(o.site + "?view=executions&definition=invoice")
	o.picture("records")
	o.wantsButtons()
	o.open(o.site + "?view=executions")
	o.click("Terminate")
	o.picture("records-left-out")
	wants(t, o.text(), "none handles them: 1 record")
	o.click("Yes, terminate 1 execution")
	o.click("inv/1")
	o.picture("record")
	o.wantsButtons("Delete")
	wants(t, o.text(), "It is a record", "remind")
}

func TestBrowserOffersNothingToEndAtAnIDWithoutWork(t *testing.T) {
	o := browseByHand(t).at(t, definePurchases)
	o.desk.send("purchase", "p/1", "paid", nil)
	o.desk.await("?view=events", "p/1")
	o.open(o.site + "?id=p/1")
	o.picture("no-work")
	o.wantsButtons("Discard")

	o.desk.send("purchase", "p/1", "placed", nil)
	o.desk.await("?id=p/1", `id="state"`)
	o.open(o.site + "?id=p/1")
	o.click("Retry")
	o.desk.await("?view=events", "There is no such event")
}

func TestBrowserExplainsALatePayment(t *testing.T) {
	o := browseByHand(t).at(t, definePurchases)
	for _, kind := range []string{"placed", "shipped", "paid"} {
		o.desk.send("purchase", "p/1", kind, map[string]int{"cents": 1250})
	}
	o.desk.await("?view=events", "p/1")
	o.open(o.site + "?view=events")
	o.picture("late-list")
	o.click("p/1")
	o.picture("late")
	o.wantsButtons("Delete", "Discard")
	wants(t, o.text(), "came too late", "never applied", "check whether")

	o.click("Delete")
	o.picture("late-delete")
	wants(t, o.text(), `"paid" for p/1 (no. 3)`)
	o.click("Go back")
	o.click("Discard")
	o.click("Yes, discard “paid” for p/1")
	o.picture("late-audit")
	wants(t, o.text(), "discard “paid” for p/1 (no. 3)")
}
