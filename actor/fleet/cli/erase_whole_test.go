//go:build extra

package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestEraseNamesIDsThatMatchNothing(t *testing.T) {
	o := sqliteOperator(t)
	for _, id := range []string{"c/1", "c/2", "c/3", "odd\r"} {
		o.save("order", id, store.StatusDone, "")
	}
	o.expect(exitMissing, `$'c/2\015' begins or ends with an invisible`, "erase", "-yes", "c/1", "c/2\r")
	o.expect(exitMissing, "1 id, mistyped or erased before:\n  c/1\n", "erase", "-yes", "c/1", "c/3")
	o.expect(exitMissing, "invisible", "erase", "-yes", "-prefix", "c/\r")
	o.expect(0, "Nothing was found", "erase", "-yes", "-prefix", "d/")
	o.expect(0, "Erased: 2 executions", "erase", "-yes", "c/2", "odd\r", "c/2")
}

func TestInvisibleCharactersAreNoSuccess(t *testing.T) {
	testkit.Slow(t)
	o := sqliteOperator(t)
	o.save("order", "c/1", store.StatusRunning, "")
	o.expect(0, "paused", "pause", "order")
	for _, stray := range []string{"%s\r", "\ufeff%s", "%s\t", "%s\u00a0"} {
		with := func(word string) string { return strings.Replace(stray, "%s", word, 1) }
		o.expect(exitMissing, "invisible", "cancel", "-yes", "-prefix", with("c/"))
		o.expect(exitMissing, "invisible", "list", "-parent", with("c/1"))
		o.expect(exitMissing, "invisible", "discard", "-yes", "-execution", with("c/1"))
		o.expect(exitMissing, "invisible", "audit", "-execution", with("c/1"))
		o.expect(exitMissing, "invisible", "unpause", with("order"))
		o.expect(exitMissing, "", "trace", "-json", with("c/1"))
		o.expect(exitMissing, "", "cancel", with("c/1"))
		o.expect(exitUsage, "invisible", "pause", "-yes", with("order"))
		o.expect(exitUsage, "invisible", "send", "-yes", "order", with("c/1"), "paid")
		o.expect(exitUsage, "invisible", "send", "-yes", "order", "c/1", with("paid"))
	}
}

func TestErasureLeavesNoAddressInTheAuditLog(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		o.fail("order", "c/alice", "no mailbox for alice")
		o.fail("order", "d/bob", "declined")
		o.saveAsHandler("order", "c/open", store.StatusRunning)
		o.sql(`INSERT INTO quorate_labels(execution_id,name,value) VALUES('c/open','mail','alice@example.com')`)
		o.expect(0, "1 execution", "cancel", "-yes", "-label", "mail=alice@example.com")
		o.expect(0, "1 event", "discard", "-yes", "-contains", "alice")
		o.expect(0, "Deleted", "delete", "c/alice")
		o.expect(0, "Deleted", "delete", "d/bob")
		// This is how the previous release has logged a filter.
		o.sql(`UPDATE trace SET entry=replace(entry,'mail=…','mail=alice@example.com')`)
		o.expect(0, "Erased", "erase", "-yes", "-prefix", "c/")
		o.expect(0, "", "erase", "-yes", "-prefix", "p-c/")
		log := o.expect(0, `"action":"cancel","target":"(erased)","changed":1`, "audit", "-json")
		if strings.Contains(log, "alice") || !strings.Contains(log, `"target":"d/bob"`) {
			o.Errorf("the log has %s", log)
		}
	})
}

func TestErrorIsNotRecordedWithoutItsExecutions(t *testing.T) {
	o := sqliteOperator(t)
	o.save("order", "c/1", store.StatusFailed, "no mailbox for alice")
	o.expect(0, "Removed: 1", "purge", "-yes", "-finished", "1ns", "-error", "no mailbox for alice")
	o.expect(0, "-error '…'", "audit")
}

func TestValuesOfFiltersAreNotRecorded(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) {
				r.Label("mail", "alice@example.com")
				return 0, flow.Sleep(r, "rest", time.Hour)
			})
		})
		s.start("order", "c/", 1)
		s.cli("suspend -label mail=alice@example.com", "Suspended: 1")
		s.submit(s.browse("do=resume&label=mail=alice@example.com"), "do=resume")
		s.cli("audit", `resume 1 execution, label "mail=…"`, `suspend -label 'mail=…'`, "!alice")
	})
}

func TestEraseSaysWhatItLeavesAndCountsDescendantsAsFound(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			job := fleet.Job(f, "job", func(context.Context, struct{}) (int, error) { return 0, nil })
			flow.Define(f, "order", func(r *flow.Run, in struct{}) (int, error) { return flow.SpawnAs(r, "job", job, "shared", in).Await() })
		})
		s.start("order", "a/", 1)
		s.start("order", "b/", 1)
		s.cli("erase -prefix a/", "may stay there.*quorate erase shared")
		s.cli("erase b/0 shared", "Erased: 2 executions", "!nothing matches")
	})
}

func TestAttemptsLeftAndThePlaceOfAPanicAreShown(t *testing.T) {
	inShop(t, func(s *shop) {
		stuckShop(s)
		const left, place = `Step "charge" has \d+ attempts left`, `mend_test\.go:\d+`
		s.cli("show acme/1", left)
		s.browse("?id=acme/1", left)
		s.cli("show acme/r1", place, "!attempts left")
		s.browse("?id=acme/r1", place)
	})
}
