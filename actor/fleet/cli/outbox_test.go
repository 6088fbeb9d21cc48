//go:build extra

package cli

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

func TestOutboxListsAndDiscards(t *testing.T) {
	db, f := aStore(t)
	harness.ByHand(t, f, "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<10050) INSERT INTO outbox(target_id,event) SELECT 'other','{}' FROM n")
	harness.ByHand(t, f, `INSERT INTO outbox(target_id,event) VALUES('billing','not an event')`)
	listed := do(t, db, "", 0, "outbox", "billing")
	wantTexts(t, listed, "o-1", "placed", "10052")
	if strings.Contains(listed, "other") {
		t.Errorf("another target is listed:\n%s", listed)
	}
	wantTexts(t, do(t, db, "", 0, "outbox", "-execution", "o-1", "-json"), `{"Seq":1,"Target":"billing","Execution":"o-1"`)

	do(t, db, "n\n", exitUnconfirmed, "discard-message", "1")
	wantTexts(t, do(t, db, "y\n", 0, "discard-message", "1"), "Discarded: 1 message")
	do(t, db, "y\n", exitMissing, "discard-message", "1")
	wantTexts(t, do(t, db, "", 0, "audit", "-execution", "o-1"), "discard-message", "placed")
	if n := harness.Count(t, f, "outbox"); n != 10051 {
		t.Errorf("%d messages are left", n)
	}
}

func TestShowSaysWhyARecordsWorkIsStuck(t *testing.T) {
	inShop(t, func(s *shop) {
		ctx, users := s.Context(), actor.RecordsOf[struct{}](s.fleet.Store(), "user")
		for id, due := range map[string]time.Duration{"ann": 0, "bob": time.Hour} {
			_, err := users.Upsert(ctx, id, func(_ *struct{}, c *store.Commit) error {
				c.Timers = []store.TimerOp{store.Schedule("renew", time.Now().Add(due)), store.Schedule("remind", time.Now())}
				c.Emits = []store.Emit{{Target: id, Event: store.Event{ID: id, Kind: "welcome"}}}
				return nil
			}).Await(ctx)
			s.must(err)
		}
		go func() {
			_ = users.RunTimers(ctx, "renew", func(*struct{}, *store.Commit) error { return errors.New("the plan is unknown") })
		}()
		go func() {
			_ = s.fleet.Store().Relay(ctx, "ann", func(context.Context, []store.OutboxEntry) error { return errors.New("too large") })
		}()
		time.Sleep(10 * time.Second)
		s.cli("show ann", "renew .*the plan is unknown", "!remind .*the plan", "ann +ann +welcome .*too large", "!bob")
		s.cli("show bob", "bob +bob +welcome", "!the plan", "!too large")
		s.cli("show -json ann", `"Outbox":\[\{"Seq":\d,"Target":"ann".*"Error":"too large"`)
		s.browse("?id=ann", "the plan is unknown", "too large")
		s.browse("?id=bob", "!the plan", "!too large")
	})
}

func TestStatusShowsExpiredRecordsThatAreStillStored(t *testing.T) {
	db, f := aStore(t)
	harness.ByHand(t, f, "DELETE FROM timers")
	do(t, db, "", 0, "status", "-late", "1h")
	harness.ByHand(t, f, "INSERT INTO quorate_labels(execution_id,name,value) VALUES('o-1','.expires','000000001000000000')")
	wantTexts(t, do(t, db, "", exitAlarm, "status", "-late", "1h"), "expired", "1 not deleted", "quorate show o-1")
}
