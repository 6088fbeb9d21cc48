package flow_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestCancelCompensatesAParkedRun(t *testing.T) {
	testkit.Slow(t)
	for _, c := range []struct {
		reason  string
		cancels int
		ledger  string
	}{
		{"refused SQL", 1, "sorry"},
		{"refused SQL in backoff", 1, "sorry"},
		{"refused SQL before the return", 1, ""},
		{"refused SQL before the undo", 1, "sorry"},
		{"refused SQL behind a child", 1, "sorry"},
		{"refused SQL behind a call", 1, "sorry"},
		{"refused SQL of a failure", 1, ""},
		{"refused SQL of the cancellation", 2, ""},
		{"invalid SQL", 1, "sorry"},
		{"invalid message", 1, "sorry"},
		{"invalid status", 1, "sorry"},
		{"invalid label", 1, "sorry"},
		{"invalid name", 1, "sorry"},
		{"invalid id", 1, "sorry"},
		{"invalid next input", 1, ""},
		{"invalid result", 1, ""},
		{"full journal", 1, "sorry"},
		{"panic", 2, ""},
	} {
		t.Run(c.reason, func(t *testing.T) {
			engines := inMemory
			if c.reason == "refused SQL" {
				engines = everywhere
			}
			engines(t, func(t *testing.T, eng engine.Engine) {
				var b till
				f := open(t, eng)
				createLedger(t, f, "CHECK(what<>'wrong')")
				f.Publisher("mail", func(context.Context, []fleet.Message) error {
					b.note("mail")
					return nil
				})
				job := fleet.Job(f, "job", func(context.Context, string) (string, error) { return "", nil })
				attempts := fleet.WithMaxAttempts(1)
				if c.reason == "refused SQL in backoff" {
					attempts = fleet.WithRetryPause(time.Hour)
				}
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					_, _ = flow.Do(r, "charge", b.charge)
					if c.reason == "refused SQL before the undo" {
						r.Exec("order", insert, "wrong")
					}
					r.Undo("charge", b.refund)
					switch c.reason {
					case "refused SQL", "refused SQL in backoff":
						r.Exec("item", insert, "item")
						r.Exec("order", insert, "wrong")
						r.Publish("confirmation", "mail", nil)
					case "refused SQL before the return":
						r.Exec("order", insert, "wrong")
						return "ordered", nil
					case "refused SQL behind a child":
						_, _ = flow.Spawn(r, "child", job, "").Await()
						r.Exec("order", insert, "wrong")
					case "refused SQL behind a call":
						_, _ = flow.Call(r, "call", job, "callee", "").Await()
						r.Exec("order", insert, "wrong")
					case "refused SQL of a failure":
						r.Exec("order", insert, "wrong")
						return "", errSoldOut
					case "invalid SQL":
						r.Exec("order", "COMMIT")
					case "invalid message":
						r.Publish("confirmation", "mail", func() {})
					case "invalid status":
						r.Show(func() {})
					case "invalid label":
						r.Label("", "nameless")
					case "invalid name":
						_, _ = flow.Do(r, "", nothing)
					case "invalid id":
						flow.Call(r, "call", job, "", "")
					case "invalid next input":
						return "", r.ContinueAsNew(7)
					case "invalid result":
						return strings.Repeat("x", 2<<20), nil
					case "full journal":
						for range 10 {
							_, _ = flow.Do(r, "poll", nothing)
						}
					case "panic":
						panic("a bug")
					}
					_, err := flow.Expect(r, note).Await()
					if c.reason == "refused SQL of the cancellation" {
						r.Exec("apology", insert, "wrong")
					} else {
						r.Exec("apology", insert, "sorry")
					}
					return "", err
				}, attempts, flow.WithJournalLimit(8, 0))
				run(t, f)
				startRun(t, w, "x", "")
				for range c.cancels {
					time.Sleep(5 * time.Second)
					want(t, "effects before the cancellation", b.String(), "charge")
					cancelRun(t, f, "x")
				}
				time.Sleep(15 * time.Second)
				want(t, "status", statusOf(t, f, "x"), store.StatusCancelled)
				want(t, "effects", b.String(), "charge refund")
				want(t, "ledger", ledger(t, f), c.ledger)
			})
		})
	}
}
