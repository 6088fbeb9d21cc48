//go:build extra

package cli

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// mailWithoutInvoices has a job that ends as failed for an invoice.
func mailWithoutInvoices(f *fleet.Fleet, opts ...fleet.Option) *fleet.Method[string, string] {
	return fleet.Job(f, "mail", func(_ context.Context, in string) (string, error) {
		if in == "invoice" {
			return "", fleet.Permanent(errors.New("no address"))
		}
		return in, nil
	}, append(opts, fleet.WithoutParking())...)
}

func TestDeleteFindsJobsThatHaveOutlivedTheLastOne(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { mailWithoutInvoices(f, fleet.WithRetention(time.Minute, 0)) })
		s.mail("ann", "invoice", "receipt")
		s.mail("bob", "invoice", "receipt")
		time.Sleep(2 * time.Minute)
		s.cli("show ann", "no longer kept", "Earlier jobs", "!receipt", "!not found")
		s.cli("show -json ann", "not found", "earlier jobs of it are kept. See: quorate jobs -json -prefix ann")
		s.cli("jobs -json -prefix ann", `"State":"failed".*"Input":"invoice"`)
		s.cli("show -json nobody", "not found", "!earlier jobs")
		s.cli("cancel ann", "!Asked to end")
		s.cli("delete ann nobody", "nothing was changed", "nobody", `!"ann"`)
		s.cli("delete ann", "Deleted: ann")
		s.cli("show ann", "!Earlier jobs")
		s.cli("delete ann", "!Deleted")
		for _, others := range []string{"1h", "1m -status done,cancelled", "1m -definition thumb", "1m -raw -prefix a", "1m -label a=b"} {
			s.cli("purge -finished "+others, "no such execution")
		}
		s.cli("show bob", "Earlier jobs")
		s.cli("purge -finished 1m", "and all earlier jobs that finished before", "Removed: 0 executions and 1 earlier job")
		s.cli("show bob", "not found", "!Earlier jobs")
	})
}

func TestShowSaysWhenAFailedJobCanBeMended(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.deploy(func(f *fleet.Fleet) { mailWithoutInvoices(f) })
		s.mail("ann", "invoice")
		stop()
		s.mail("ann", "receipt")
		advice := regexp.MustCompile(`retry -job \w+ ann`).FindString(s.cli("show ann", "→ once the job above has ended: quorate retry -job"))
		s.cli(advice, "try again when")
		s.cli("pause mail")
		s.cli("show ann", "→ quorate "+advice)
		s.cli(advice, "To be retried")
	})
}

func TestAFilterForFailedJobsSaysThatItLeavesEarlierOnes(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { mailWithoutInvoices(f, fleet.WithHistory(3)) })
		s.mail("ann", "greeting", "receipt")
		s.cli("mend -definition mail -state failed", "no such execution", "!Left out")
		s.mail("ann", "invoice", "receipt")
		s.cli("mend -definition mail -state failed", "no such execution", "Left out: failed jobs that later ones have followed")
		s.cli("mend -status failed", "Left out: failed jobs that later ones have followed")
		s.cli("list -state failed", "no such execution", "Left out: failed jobs that later ones have followed")
		s.cli("list -state done", "ann", "!Left out")
		s.cli("mend -definition thumb -state failed", "!Left out")
		s.cli("jobs -state failed -json", `"ID":"ann".*"Key":"\w+"`)
	})
}

func TestShowListsEachCancelledJobOnce(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(context.Context, string) (int, error) { return 0, errors.New("no route") }, fleet.WithHistory(5), fleet.WithRetryPause(time.Hour))
		})
		s.mail("ann", "first", "second", "third")
		s.cli("cancel ann")
		time.Sleep(3 * time.Second)
		s.cli("show ann", `Input\n  "first"`, `(?s)Earlier jobs.*"third".*"second"`, `!(?s)Earlier jobs.*"first"`)
	})
}

func TestEraseByPrefixNamesWhatItCannotFind(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) { mailWithoutInvoices(f) })
		s.mail("ann/1", "ann@example.com")
		s.cli("erase -prefix ann/", "Erased: 1 execution", "!Enqueue")
		id := fleet.NewID()
		s.mail(id, "ann@example.com")
		s.cli("erase -prefix ann/", "Nothing was found", "from Enqueue.*quorate jobs -limit all TEXT")
		s.cli("jobs -limit all ann@example.com", id)
		s.cli("erase "+id, "Erased: 1 execution", "!Enqueue")
	})
}

func TestAFilterForSuccessesDeletesNoFailedJob(t *testing.T) {
	testkit.Slow(t)
	for _, command := range []string{"delete", "purge -finished 1s"} {
		inShop(t, func(s *shop) {
			s.deploy(func(f *fleet.Fleet) { mailWithoutInvoices(f, fleet.WithHistory(3)) })
			s.mail("ann", "greeting", "invoice", "receipt")
			s.mail("bob", "greeting", "receipt")
			s.cli(command+" -status done", `(Deleted|Removed): 2 executions`)
			s.cli("show ann", "no longer kept", "no address", "!receipt", "!greeting")
			s.cli("show bob", "not found", "!Earlier jobs")
			s.mail("ann", "receipt")
			s.cli(command+" -status done,failed", `(Deleted|Removed): 1 execution`)
			s.cli("show ann", "not found", "!Earlier jobs")
		})
	}
}

func TestAFilterForQueuedJobsDeletesNoEarlierFailedJob(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.deploy(func(f *fleet.Fleet) { mailWithoutInvoices(f) })
		s.mail("ann", "invoice", "receipt")
		stop()
		s.mail("ann", "reminder")
		s.cli("jobs -state queued -delete", "Deleted: 1 job")
		s.cli("show ann", "no address", "!reminder")
	})
}

// withEarlierJobs returns a database in which the id ann has a job that has failed, and two later ones.
func withEarlierJobs(t *testing.T, engine string) compat.Database {
	db := compat.NewDatabase(t, engine)
	t.Run("jobs", func(t *testing.T) { // its end stops the worker
		f := db.Fleet(t)
		mail := mailWithoutInvoices(f, fleet.WithHistory(3))
		compat.Run(t, f)
		for _, in := range []string{"invoice", "receipt", "greeting"} {
			if _, err := mail.Call(t.Context(), "ann", in).Await(t.Context()); err != nil && !errors.Is(err, fleet.ErrFailed) {
				t.Fatal(err)
			}
		}
	})
	return db
}

func TestCopyTakesEarlierJobs(t *testing.T) {
	testkit.Slow(t)
	source := withEarlierJobs(t, compat.SQLite)
	compat.EachEngine(t, func(t *testing.T, name string) {
		target := compat.NewDatabase(t, name)
		do(t, "", "", 0, "copy", source.Address, target.Address)
		f := target.Fleet(t)
		mail := fleet.Job(f, "mail", func(_ context.Context, in string) (string, error) { return in, nil }, fleet.WithHistory(3))
		var oldest fleet.JobInfo
		history := func() string {
			jobs, err := mail.History(t.Context(), "ann")
			if err != nil {
				t.Fatal(err)
			}
			var texts []string
			for _, oldest = range jobs {
				texts = append(texts, string(oldest.State)+string(oldest.Input)+oldest.Error)
			}
			return strings.Join(texts, " ")
		}
		if got := history(); got != `done"greeting" done"receipt" failed"invoice"no address` {
			t.Fatalf("the copy has %s", got)
		}

		// The key finds the job there, the places go on, and the trigger works again.
		do(t, target.Address, "", 0, "mend", "-yes", "-job", oldest.Key, "ann")
		compat.Run(t, f)
		compat.Await(t, `done"invoice"no address done"greeting" done"receipt"`, history)
		do(t, target.Address, "", 0, "delete", "ann")
		if got := history(); got != "" {
			t.Errorf("a deletion leaves %s", got)
		}
	})
}
