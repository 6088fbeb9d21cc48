//go:build extra

package cli

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// These tests run the scripts of releases 0.4 and 0.5, whose filters and exit codes have to keep their meaning.

// depot is a shop with jobs, runs and handlers that are parked, retrying and failed. An id begins with its trouble.
type depot struct {
	*shop
	mu      sync.Mutex
	shipped []string
}

func inDepot(t *testing.T, test func(d *depot)) {
	inShop(t, func(s *shop) {
		d := &depot{shop: s}
		s.down.Store(true)
		s.deploy(d.define)
		for _, trouble := range []string{"parked", "retrying", "failed"} {
			d.send("ship", trouble+"/job", fleet.Start, trouble)
			d.send("order", trouble+"/run", fleet.Start, trouble)
		}
		d.send("cart", "parked/cart", "fill", "")
		d.send("cart", "parked/cart", "pay", "")
		d.send("cart", "failed/cart", "lose", "")
		s.down.Store(false)
		test(d)
	})
}

func (d *depot) define(f *fleet.Fleet) {
	work := func(_ context.Context, trouble string) (string, error) {
		switch {
		case !d.down.Load():
			return "", nil
		case trouble == "failed":
			return "", fleet.Permanent(errors.New("no such street"))
		case trouble == "retrying":
			return "", errors.New("no van")
		}
		return "", fleet.Permanent(errors.New("no parcel"))
	}
	ship := fleet.Job(f, "ship", func(ctx context.Context, trouble string) (string, error) {
		_, err := work(ctx, trouble)
		if err == nil {
			d.mu.Lock()
			defer d.mu.Unlock()
			d.shipped = append(d.shipped, trouble)
		}
		return "", err
	}, fleet.WithRetryPause(time.Hour))
	fleet.OnJobFailure(ship, func(_ context.Context, trouble string, failure fleet.Failure) error {
		if trouble == "parked" && d.down.Load() {
			return failure
		}
		return nil // It was refunded.
	})
	flow.Define(f, "order", func(r *flow.Run, trouble string) (string, error) {
		pack := func(ctx context.Context, _ string) (string, error) { return work(ctx, trouble) }
		if trouble == "parked" {
			refuse := func(context.Context, string) (string, error) { return "", errors.New("no box") }
			return flow.Do(r, "pack", refuse, fleet.WithMaxAttempts(1), fleet.WithHalt())
		}
		return flow.Do(r, "pack", pack, fleet.WithRetryPause(time.Hour))
	})
	carts := fleet.Define[order](f, "cart", fleet.WithHalt())
	fleet.On(carts, "fill", func(context.Context, *fleet.Step[order], map[string]string) error { return nil })
	fleet.On(carts, "pay", func(context.Context, *fleet.Step[order], map[string]string) error {
		return fleet.Permanent(errors.New("no card"))
	})
	fleet.On(carts, "lose", func(_ context.Context, s *fleet.Step[order], _ map[string]string) error {
		s.Fail(errors.New("it was lost"))
		return nil
	})
}

func (d *depot) send(definition, id, kind, input string) {
	d.Helper()
	_, err := d.fleet.Send(d.Context(), definition, id, kind, map[string]string{"$value": input}).Await(d.Context())
	d.must(err)
	time.Sleep(3 * time.Second)
}

// hasShipped checks the inputs of the jobs that have succeeded.
func (d *depot) hasShipped(want ...string) {
	d.Helper()
	time.Sleep(5 * time.Second)
	d.mu.Lock()
	defer d.mu.Unlock()
	if got := slices.Sorted(slices.Values(d.shipped)); !slices.Equal(got, want) {
		d.Errorf("the jobs %q have run, want %q", got, want)
	}
}

const failedJobLeftOut = `Left out, since a job that has ended as failed .*: 1 job\. To mend those, name their ids or select `

func TestAFilteredMendOf04LeavesFailedJobs(t *testing.T) {
	testkit.Slow(t)
	for filter, want := range map[string][]string{
		"-definition ship":                       {"parked", "retrying"},
		"-all":                                   {"parked", "retrying"},
		"-since 1h -roots":                       {"parked", "retrying"},
		"-prefix failed/":                        nil,
		"-definition ship -contains street":      nil,
		"-definition ship -error no_such_street": nil,
	} {
		t.Run(filter, func(t *testing.T) {
			inDepot(t, func(d *depot) {
				d.cli("mend -yes "+filter, failedJobLeftOut+"-status failed", "!quorate:")
				d.hasShipped(want...)
			})
		})
	}
}

func TestAMendOf05TakesFailedJobsThatItNames(t *testing.T) {
	testkit.Slow(t)
	for _, target := range []string{"failed/job", "-status failed", "-definition ship -status done,failed", "-definition ship -state failed", "-state failed -any-definition"} {
		t.Run(target, func(t *testing.T) {
			inDepot(t, func(d *depot) {
				d.cli("mend -yes "+target, "To be retried", "!Left out")
				d.hasShipped("failed")
			})
		})
	}
}

func TestTheWebUIMendsFailedJobsOnlyIfTheFilterNamesThem(t *testing.T) {
	inDepot(t, func(d *depot) {
		d.submit(d.browse("do=mend&definition=ship", `Retry 2 executions\?`, failedJobLeftOut+"the status failed"), "")
		d.hasShipped("parked", "retrying")
		d.submit(d.browse("do=mend&state=failed", `Retry 2 executions\?`, "!Left out"), "")
		d.hasShipped("failed", "parked", "retrying")
	})
}

func TestAFilteredMendReplaysAParkedJobBesideAFailedOne(t *testing.T) {
	testkit.Slow(t)
	for filter, want := range map[string][]string{
		"-prefix parked/job":                {"parked"},
		"-prefix parked/job -status failed": {"failed", "parked"},
	} {
		t.Run(filter, func(t *testing.T) {
			inDepot(t, func(d *depot) {
				d.down.Store(true)
				d.send("ship", "parked/job", fleet.Start, "failed")
				d.down.Store(false)
				d.cli("mend -yes "+filter, "retried: 1 execution")
				d.hasShipped(want...)
			})
		})
	}
}

func TestAFilteredMendLeavesAJobThatHasFailedSinceItWasListed(t *testing.T) {
	inDepot(t, func(d *depot) {
		q := (&flags{definition: "ship"}).query()
		listedAsParked := store.Summary{DefinitionID: "ship", ID: "failed/job", Status: fleet.StatusQueued}
		if n, err := q.Acting(d.fleet, fleet.ActionMend)(d.Context(), []store.Summary{listedAsParked}); n != 0 || err != nil {
			t.Errorf("%d were mended: %v", n, err)
		}
		d.hasShipped()
	})
}

// changedBy returns the ids that a command has changed or removed, and checks its output.
func (d *depot) changedBy(command string, want ...string) string {
	d.Helper()
	rows := func() []string {
		time.Sleep(5 * time.Second)
		return strings.Split(d.cli("list -json"), "\n")
	}
	before := rows()
	d.cli(command, want...)
	after := rows()
	var ids []string
	for _, row := range before {
		if !slices.Contains(after, row) {
			ids = append(ids, strings.Split(row, `"`)[3])
		}
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

func TestAChangeByStateOf04TakesOnlyRuns(t *testing.T) {
	testkit.Slow(t)
	for _, c := range []struct{ command, changed, leftOut string }{
		{"delete -state failed", "failed/run", "2 executions"},
		{"terminate -state parked", "parked/run", "1 execution"},
		{"mend -state failed", "failed/run", "1 execution"},
	} {
		t.Run(c.command, func(t *testing.T) {
			inDepot(t, func(d *depot) {
				remark := `only runs of workflows that have begun: ` + c.leftOut + `\. To include them, add -definition NAME or -any-definition`
				if c.command == "mend -state failed" {
					remark += `\.\s+The failed jobs among them would run again`
				}
				if got := d.changedBy(c.command+" -yes", remark, "!quorate:"); got != c.changed {
					t.Errorf("it has changed %q, want %q", got, c.changed)
				}
			})
		})
	}
}

func TestAChangeByStateOf05TakesJobsAndHandlers(t *testing.T) {
	testkit.Slow(t)
	for command, want := range map[string]string{
		"delete -state failed -definition cart":   "failed/cart",
		"delete -state failed -any-definition":    "failed/cart failed/job failed/run",
		"terminate -state parked -any-definition": "parked/cart parked/run",
		"terminate -state retrying -step pack":    "retrying/run",
	} {
		t.Run(command, func(t *testing.T) {
			inDepot(t, func(d *depot) {
				if got := d.changedBy(command+" -yes", "!Left out, since"); got != want {
					t.Errorf("it has changed %q, want %q", got, want)
				}
			})
		})
	}
}

// Release 0.4 refused these states, so none of its scripts has them.
func TestTheStatesThat05HasAddedNeedNoDefinition(t *testing.T) {
	inDepot(t, func(d *depot) {
		d.send("ship", "done/job", fleet.Start, "none")
		_, err := d.fleet.Send(d.Context(), "ship", "later/job", fleet.Start, nil, fleet.At(time.Now().Add(time.Hour))).Await(d.Context())
		d.must(err)
		d.cli("delete -state done", "Deleted: 1 execution", "!Left out")
		d.cli("jobs -state scheduled -cancel", "Cancelled: 1 job")
		d.cli("delete -state cancelled", "Deleted: 1 execution", "!Left out")
	})
}

func TestTheWebUIChangesWhatItListsByState(t *testing.T) {
	inDepot(t, func(d *depot) {
		d.submit(d.browse("do=delete&state=failed", `Delete 3 executions\?`, "!Left out"), "", "Deleted: 3 executions")
	})
}

func TestAnyDefinitionIsRecorded(t *testing.T) {
	inDepot(t, func(d *depot) {
		d.cli("delete -any-definition -state failed", "Deleted: 3")
		d.cli("audit", "delete +-any-definition -state failed")
	})
}

func TestWhatIsLeftOutDisturbsNeitherJSONNorTheExitCode(t *testing.T) {
	db := aFleet(t)
	var out, notes strings.Builder
	code := run(t.Context(), strings.Fields("delete -state failed -yes -json"), db, strings.NewReader(""), &out, &notes)
	if want := `{"done":"There is no such execution to delete."}` + "\n"; code != 0 || out.String() != want || !strings.Contains(notes.String(), "-any-definition") {
		t.Errorf("exit code %d, output %q, notes %q", code, &out, &notes)
	}
}

func TestTraceOfAQueuedJob(t *testing.T) {
	db := aFleet(t)
	do(t, db, "", 0, "send", "-yes", "mail", "mail/1", "start")
	if out := do(t, db, "", 0, "trace", "-json", "mail/1"); out != "" { // as in 0.4
		t.Errorf("it prints %q", out)
	}
	do(t, db, "", exitMissing, "trace", "-json", "mail/2")                                             // as in 0.5
	if out := do(t, db, "", exitMissing, "trace", "mail/1"); !strings.Contains(out, "has not begun") { // the exit code of both
		t.Errorf("it prints %q", out)
	}
}

func TestAnyDefinitionIsNeverIgnored(t *testing.T) {
	o := sqliteOperator(t)
	o.expect(exitUsage, "-any-definition needs -state", "delete", "-any-definition", "-all")
	o.expect(exitUsage, "not both", "delete", "-any-definition", "-state", "failed", "-definition", "ship")
}
