package flow_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestStepDownRefusesRunsThatWouldGoAnotherWay(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		if strings.HasSuffix(t.Name(), "/rqlitetest") {
			t.Skip("a step down ends with the first election")
		}
		var s service
		fail := func(r *flow.Run, name string, why error) error {
			_, err := flow.Do(r, name, func(context.Context, string) (int, error) { return 0, fleet.Permanent(why) })
			return err
		}
		code := func(marked bool) func(*flow.Run, string) (string, error) {
			return func(r *flow.Run, _ string) (string, error) {
				switch r.ID() {
				case "typed", "typed in a row", "typed, then failed":
					_ = fail(r, "pay", refusal{51})
				case "sentinel":
					_ = fail(r, "pay", errSoldOut)
				case "failed":
					return "", fail(r, "pay", refusal{51})
				case "finally":
					r.Finally("unlock", s.undo)
				case "key":
					r.NextKey("book")
					_ = flow.Sleep(r, "book", 0)
					_, _ = flow.Do(r, "book", s.do)
				case "missed", "marked":
					invoices := marked && r.Changed("invoices")
					_, _ = flow.Expect(r, note).Await()
					_, _ = flow.Do(r, map[bool]string{false: "card", true: "invoice"}[invoices], s.do)
				}
				switch r.ID() {
				case "typed in a row":
					_, _ = flow.Do(r, "large", func(context.Context, string) (string, error) { return strings.Repeat("x", 2000), nil })
				case "typed, then failed":
					return "", fail(r, "ship", errSoldOut)
				}
				return flow.Expect(r, note).Await()
			}
		}
		obstacles := []string{"typed", "typed in a row", "typed, then failed", "finally", "key", "missed"}
		harmless := []string{"sentinel", "failed", "marked"}
		f, w, stop := deploy(t, eng, code(true))
		for _, id := range append(harmless, obstacles...) {
			startRun(t, w, id, "")
		}
		until(t, "the waits", func() bool { return count(t, f, "quorate_inbox") == 0 })
		stop()
		_, _, stop = deploy(t, eng, code(false))
		sendNote(t, w, "missed", "")
		until(t, "the card", func() bool { return journalOfRun(t, f, "missed")["note#2"] != nil })
		stop()

		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		err := store.MigrateDown(ctx, eng)
		if !errors.Is(err, store.ErrSchema) {
			t.Fatalf("the step down: %v", err)
		}
		for _, id := range harmless {
			if strings.Contains(err.Error(), `"`+id+`"`) {
				t.Errorf("%s is named: %v", id, err)
			}
		}
		for _, id := range obstacles {
			if !strings.Contains(err.Error(), `"`+id+`"`) {
				t.Errorf("%s is not named: %v", id, err)
			}
			x, err := f.Store().Sync().Load(ctx, id)
			must(t, err)
			must(t, f.Store().Sync().Delete(ctx, x))
		}
		must(t, store.MigrateDown(ctx, eng))
	})
}
