package cli

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestEnqueueStartsAJob(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "mail", s.charge) })
		var receipt fleet.Receipt
		s.must(json.Unmarshal([]byte(s.cli(`enqueue mail "secret" -under acme/ -once k -priority 3 -json`, `"ID":"acme/`)), &receipt))
		s.cli(`enqueue mail "other" -under acme/ -once k`, "Nothing was enqueued.*"+receipt.ID)
		s.cli(`enqueue mail "soon" -at 1h`, "Enqueued mail")
		s.cli(`enqueue mail "later" -at 2001-01-31`, "Enqueued mail")
		for args, want := range map[string]string{
			"mail ann": "not JSON", "mail 1 -under=": "empty", "mail 1 -once=": "empty", "mail 1 -at soon": "nor a date",
			"publisher:mail 1": "no job",
		} {
			s.cli("enqueue "+args, want, "!Enqueued")
		}
		time.Sleep(5 * time.Second)
		s.hasCharged(1)
		s.cli("show "+receipt.ID, "secret")
		s.cli("jobs -state scheduled", "soon", "later")
		s.cli("audit", "enqueue mail +1 changed", "!secret")
		s.cli("enqueue mial 1", `no definition "mial"`)
	})
}

func TestSendWarnsOfGuesses(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "mail", nothing) })
		s.nightly()
		s.cli(`send mail m0 start "x"`, "Sent", "!Warning")
		s.cli(`send invoices periodic/invoices schedule`, "Sent", "!Warning")
		s.cli(`send mail m1 {"to":"x"}`, "Warning.*looks like JSON", "quorate enqueue mail", "discard", "Sent")
		s.cli(`send mail m2 run "x"`, "Warning.*only the kind start", "Sent")
		s.cli(`send mail {"to":"x"}`, "enqueue", "!Sent")
		s.cli("send invoices periodic/invoices tick", "Warning.*holds up its schedule", "quorate run-now invoices", "Sent")
		s.cli("send -definition invoices tick", "Warning.*holds up its schedule")
		s.browse("do=send&id=periodic/invoices", "holds up its schedule")
		s.cli("enqueue invoices", "quorate run-now invoices", "!Enqueued")
	})
}
