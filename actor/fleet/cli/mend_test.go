//go:build extra

package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// stuckShop has 30 healthy runs, and beside them 4 in backoff, 3 parked before their first step and 2 parked jobs.
func stuckShop(s *shop) {
	s.down.Store(true)
	s.deploy(func(f *fleet.Fleet) {
		s.checkout(fleet.WithRetryPause(time.Hour), fleet.WithMaxAttempts(25))(f)
		flow.Define(f, "refund", func(*flow.Run, struct{}) (int, error) {
			if s.down.Load() { //quoratevet:ignore stands for a deployment
				panic("no rate for CHF")
			}
			return 0, nil
		})
		fleet.Job(f, "invoice", func(ctx context.Context, _ struct{}) (string, error) { return s.charge(ctx, "") }, fleet.WithMaxAttempts(1))
	})
	s.start("order", "gift/", 30)
	s.start("order", "acme/", 4)
	s.start("refund", "acme/r", 3)
	s.start("invoice", "other/", 2)
	s.down.Store(false)
}

func TestFiltersCountAndMendOnlyWhatIsStuck(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		stuckShop(s)
		s.cli("parked", `WAITS SINCE`, `other/1 +start +3s ago`)
		s.browse("?view=events&prefix=other/", `Waiting since`, `other/1 start no\. \d+, sent .* 3s ago`, "!acme")
		s.browse("do=replay&prefix=other/", `Retry 2 events\?`, "Rate")
		s.cli("retry-step -prefix gift/", "no such execution to retry")
		s.cli("retry-step other/1", "no workflow steps; .*mend it")
		s.cli("mend gift/1 acme/1", `nothing was changed:\n"gift/1" cannot be mended`)
		s.browse("do=mend&prefix=gift/", "does not apply to anything")
		s.browse("?view=executions", "Apply to all: Retry Restart Cancel", "!Send a message")
		s.browse("?id=gift/1", "gift/1 Cancel Terminate Suspend Send a message")
		s.browse("?id=other/1", "other/1 Retry Cancel")
		s.cli("show acme/r1", "→ quorate jobs -state parked -id acme/r1 -retry")
		for filters, want := range map[string]string{"": "9", "prefix=acme/": "7", "status=queued": "0", "status=suspended": "3", "label=a=b": "0",
			"when=idle+1h": "0", "error=CHF&match=contains": "3", "error=refused&match=contains&definition=invoice": "2", "definition=invoice": "2"} {
			s.browse("do=mend&"+filters, `Retry `+want+` executions\?`)
		}
		s.cli("retry-step -definition refund", `Retry 3 executions\?`, "To be retried: 3 executions")
		s.has(3, store.StatusDone)
		s.cli("mend -all", `4 × order, retrying: step "charge": payments`, `2 × invoice, parked: payments`, `Mend 6 executions\?`, "retried: 6 executions")
		s.has(9, store.StatusDone)
		s.cli("mend -all", "no such execution to mend")
		s.browse("?view=executions&status=done", "Apply to all: Delete")
		s.cli("audit -execution other/1", `mend -all +6 changed`)
	})
}

func TestHintsNameMendWhereItWorks(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			charge := func(ctx context.Context, _ struct{}) (string, error) { return s.charge(ctx, "") }
			fleet.Job(f, "invoice", charge, fleet.WithMaxAttempts(1))
			fleet.Job(f, "reminder", charge, fleet.WithRetryPause(time.Hour))
		})
		s.start("invoice", "acme/", 1)
		s.down.Store(true)
		s.start("invoice", "acme/", 1) // the job before it at this id is done
		s.start("reminder", "globex/", 1)
		s.down.Store(false)

		s.cli("show acme/0", "→ quorate jobs -state parked -id acme/0 -retry", `parked +1 +after a retry`)
		s.cli("parked -by error", "again: quorate mend -definition invoice -error 'payments: connection refused'\n")
		s.cli("retrying -by error", "again: quorate mend -definition reminder -error 'payments: connection refused'\n")
		s.cli("parked -by error -execution acme/0", "again: quorate replay .* -execution acme/0\n")

		s.cli("suspend globex/0", "Suspended")
		s.cli("retrying -by error", "again: quorate replay -retrying -definition reminder")

		s.cli("mend -definition invoice -error payments:_connection_refused", "retried: 1 execution")
		s.has(1, store.StatusDone)
		s.cli("parked", "no such event")
	})
}

// paced checks that the payment service has been called n times, over about so long.
func (s *shop) paced(n int, over time.Duration) {
	s.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.charged) != n || (s.charged[n-1].Sub(s.charged[0])-over).Abs() > 2*time.Second {
		s.Errorf("want %d charges over %s: %v", n, over, s.charged)
	}
	s.charged = nil
}

func TestRestartAtARate(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		s.down.Store(true)
		s.deploy(s.checkout(fleet.WithMaxAttempts(1)))
		s.start("order", "acme/", 11)
		s.start("order", "other/", 21)
		s.down.Store(false)
		s.cli("mend -all", "no such execution")
		s.cli("show acme/1", "→ quorate restart acme/1")
		s.cli("restart -all -rate fast", "not a rate")
		s.cli("restart -prefix acme/ -rate 1/s", "11 × order, compensated", `new idempotency keys.*\nRestart 11 executions at 1/s, which takes 11s\?`, "Restarted: 11")
		s.has(11, store.StatusDone)
		s.paced(11, 10*time.Second)

		s.browse("do=restart&id=other/1", `Restart order other/1\?`, "new idempotency keys", "!Rate")
		question := s.browse("do=restart&status=failed", `Restart 21 executions\?`, "new idempotency keys", "Rate")
		s.submit(question, "rate=0", "not a rate")
		s.submit(question, "rate=30/m", "Restart 21 executions at 30/m: . changed so far. Selected by status failed . Stop")
		s.submit(question, "rate=30/m", "Another long change is under way")
		time.Sleep(19 * time.Second)
		running := s.browse("?", "10 changed so far")
		s.browse("do=stop&change=another", "so far")
		running, _, _ = strings.Cut(running, ">Stop<")
		s.submit(running, "do=stop", "10 changed, then it ended early: stopped by 192.0.2.1")
		s.has(21, store.StatusDone)
		s.paced(10, 18*time.Second)

		s.submit(question, "rate=1", "Restart 11 executions at 1/s")
		time.Sleep(2500 * time.Millisecond)
		s.must(s.page.Close())
		s.submit(question, "rate=", "Restarted: 8 executions")
		s.has(32, store.StatusDone)
		s.cli("audit", `restart -prefix acme/ -rate 1/s +11 changed`, `21 executions, status "failed", at 30/m, begun +0 changed`,
			`at 30/m +10 changed, then failed: stopped by`, `at 1/s +3 changed, then .*shut down`, ` 8 changed`)
	})
}

func TestSendByFilterAndFromThePage(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(s.checkout())
		s.start("order", "gift/a", 5)
		s.start("order", "gift/b", 4)
		const secret = `{"$value":"secret"}`
		for args, want := range map[string]string{"-all approval": "needs -definition", "-definition order": "takes KIND", "order gift/a1": "needs DEFINITION ID KIND",
			"-definition order order gift/a1 approval": "takes KIND", "-definition order approval ann": "not JSON", "-definition order approval -": "add -yes"} {
			s.cli("send "+args, want)
		}
		page := s.browse("?id=gift/a0")
		_, page, _ = strings.Cut(page, `value="suspend"`) // the form after that button's
		question := s.submit(page, "do=send", `Send to order gift/a0\?`)
		s.matches("the question", question, []string{`name="kind" value="approval"`})
		s.submit(question, "kind=approval&data=ann", "Nothing was sent: .*not JSON")
		s.submit(question, "kind=&data=", "needs a kind")
		s.submit(question, "kind=approval&data="+secret, `Sent\.`)
		s.has(1, store.StatusDone)
		s.submit(question, "kind=approval&data="+secret, "has ended")

		// One that is deleted meanwhile must not get the message, which might begin it again.
		go func() {
			time.Sleep(time.Second / 2)
			s.cli("terminate gift/a4")
			s.cli("delete gift/a4")
		}()
		s.cli("send -definition order -prefix gift/a -rate 1 approval "+secret, `Send approval to 4 executions at 1/s`, "changed meanwhile: 1", "Sent approval: 3 executions")
		s.has(4, store.StatusDone)
		s.cli("parked", "no such event")

		s.browse("do=send&prefix=gift/", "Choose a definition")
		s.browse("?view=executions&definition=order", "Send a message")
		question = s.browse("do=send&definition=order", `Send to 4 executions\?`)
		s.start("order", "gift/later", 1)
		s.submit(question, "kind=approval&rate=&data="+secret, "Sent: 4 executions")
		s.has(8, store.StatusDone)
		s.cli("audit", `send "approval" to order gift/a0 +1 changed`, `-rate 1/s approval +3 changed`, `send "approval" to 4 executions, definition "order"`, "!secret")
	})
}

func TestReadersMendNothing(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		stuckShop(s)
		s.access = monitor.Read
		for _, form := range []string{"do=mend&sure=yes", "do=mend&id=acme/1", "do=restart&sure=yes&rate=1", "do=send&id=gift/1&kind=approval&sure=yes", "do=stop"} {
			s.browse(form, "read-only access")
		}
		s.browse("?id=acme/1", "!Retry", "!Send a message")
		s.browse("?view=executions&definition=order", "!Retry", "!Restart", "!Send a message")
		s.has(0, store.StatusDone)
	})
	db := "file:" + aFleet(t) + "?mode=ro"
	for _, command := range []string{"mend -all", "restart -all", "send -definition order paid"} {
		if out := do(t, db, "y\n", exitUsage, strings.Fields(command)...); !strings.Contains(out, "read-only") {
			t.Errorf("%s: %s", command, out)
		}
	}
}

func TestASlowChangeSparesTheNextRunOfAnID(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			flow.Define(f, "sync", func(r *flow.Run, _ struct{}) (int, error) { return 0, flow.Sleep(r, "rest", 40*time.Second) }, fleet.WithReuse())
		})
		s.start("sync", "s", 2)
		go func() {
			time.Sleep(45 * time.Second)
			s.start("sync", "s", 2)
		}()
		s.cli("terminate -all -rate 1/m", "changed meanwhile: 1", "Terminated: 1 execution")
		s.has(2, store.StatusRunning)
	})
}

func TestMendByFilterOnEachEngine(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		for id, failure := range map[string]string{"acme/1": "bank 1 is down", "acme/2": "bank 2 is down", "acme/3": "declined", "bolt/1": "bank 1 is down"} {
			o.save("order", id, store.StatusRunning, "")
			o.sql(`INSERT INTO quorate_inbox(definition_id,execution_id,event,parked,attempts,error) VALUES('order',?,?,1,1,?)`, id, `{"id":"e","kind":"pay"}`, failure)
		}
		o.expect(0, "retried: 2 executions", "mend", "-yes", "-prefix", "acme/", "-error", "bank # is down")
		o.expect(0, "retried: 1 execution", "mend", "-yes", "-status", "running", "-contains", "BANK")
		o.objects(1, "acme/3", "parked")
		o.expect(0, "Sent note: 4 executions", "send", "-yes", "-definition", "order", "note")
	})
}
