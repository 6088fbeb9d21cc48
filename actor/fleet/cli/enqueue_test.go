//go:build extra

package cli

import (
	"encoding/json"
	"errors"
	"os"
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
			"publisher:mail 1": "not a job",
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

func TestUnreadStandardInputIsReported(t *testing.T) {
	t.Chdir(t.TempDir())
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "mail", nothing) })
		const path = "mail.json"
		s.must(os.WriteFile(path, []byte(`"from a file"`), 0o600))
		file, err := os.Open(path)
		s.must(err)
		defer file.Close()
		pipe, writer, err := os.Pipe()
		s.must(err)
		defer pipe.Close()
		_, err = writer.WriteString(`"from a pipe"`)
		s.must(errors.Join(err, writer.Close()))
		null, err := os.Open(os.DevNull)
		s.must(err)
		defer null.Close()

		const warning = "Warning: standard input.*add -"
		for _, in := range []*os.File{file, pipe} {
			s.cliReading(in, "enqueue mail", warning, "Enqueued")
			s.cliReading(in, "send mail m1 start", warning, "Sent")
			s.cliReading(in, "send -definition mail start -yes", warning)
			s.cliReading(in, `enqueue mail "given"`, "!Warning")
			s.cliReading(in, "enqueue mail -", "!Warning")
		}
		s.cli("send mail m2 -", "Warning: the - is taken for the KIND")
		s.cli("enqueue mail mail.json", "- < mail.json", "!Enqueued")
		s.cli("enqueue mail @mail.json", "- < mail.json", "!Enqueued")
		s.cliReading(null, "enqueue mail", "!Warning")
		s.cli("jobs from", "from a file", "from a pipe") // The warnings have not consumed the input.
	})
}

func TestEnqueueSaysWhenTheJobIsDue(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "mail", nothing) })
		s.cli(`enqueue mail "a" -at 2000-01-01T09:00 -once k`, `due at 2000-01-01 09:00:00 UTC \(in [89]h`, "!Warning")
		s.cli(`enqueue mail "a" -at 2000-01-01T10:00 -once k`, "Nothing was enqueued", "!due at")
		s.cli(`enqueue mail "a" -at 2000-01-01T09:00+02:00 -json`, "due at 2000-01-01 07:00:00 UTC")
		s.cli(`enqueue mail "a" -at 1999-12-24`, "Warning: 1999-12-24 00:00:00 UTC is in the past.*due now", "Enqueued")
		s.cli(`enqueue mail "a"`, "!due")
	})
}

func TestWorkThatNoWorkerTakesIsReported(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "mail", nothing) })
		const noWorker = `No running worker knows "mial"`
		s.cli("enqueue mial -yes", `Warning.*no definition "mial".*mail`, noWorker, "Enqueued")
		s.cli("enqueue mial", noWorker) // The database now knows the name from the first mistake.
		s.cli("send mial m1 start", noWorker, "Sent")
		s.cli("send -definition mial start", noWorker)
		s.browse("do=send&id=m1", noWorker)
		s.cli(`send mail m1 start "a" -yes`, `Warning.*waits under the definition "mial"`)
		s.cli("pause meil -yes", `Warning.*no definition "meil"`)

		s.cli(`enqueue mail "a" -yes`, "!Warning")
		s.cli("pause mail", "!Warning")
		s.cli(`enqueue mail "a"`, `Warning: "mail" is paused`, "Enqueued")
	})
}

func TestEnqueueForASubject(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "sync", s.charge) })
		s.cli(`enqueue sync "first" -under acme/ -for 17 -at 1h`, "Enqueued.*show acme/sync:17")
		s.cli(`enqueue sync "second" -under acme/ -for 17`, "Nothing was enqueued: the subject.*show acme/sync:17")
		s.cli(`enqueue sync "second" -under acme/ -for 17 -json`, `"ID":"acme/sync:17"`, `"Duplicate":true`)
		s.cli("jobs", "scheduled.*first", "!second")
		for range 2 { // A finished job frees its subject.
			s.cli(`enqueue sync "other" -for 17`, "Enqueued.*show sync:17")
			time.Sleep(5 * time.Second)
		}
		s.hasCharged(2)

		s.deploy(s.checkout())
		s.cli("enqueue order -for 1", "Enqueued")
		time.Sleep(5 * time.Second)
		s.cli("jobs -definition order", "order:1 +order +done")
		s.cli("enqueue order -for 1", "Nothing was enqueued")

		s.cli("enqueue sync -for=", "empty", "!Enqueued")
		s.cli("enqueue sync -for 1 -once k", "-for or -once", "!Enqueued")
	})
}
