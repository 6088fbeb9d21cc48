//go:build extra

package cli

import (
	"context"
	"errors"
	"path"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// For each trouble, the CLI and the web UI say that something is wrong, what, since when and for whom. One
// command or button then mends all, and nothing alarms any more.
func TestDrill(t *testing.T) {
	testkit.Slow(t)
	n := testkit.Size(24, 5000)
	all, counted := words.Thousands(n), `(24|[\d,]+\+|5,000)`
	const alarm, calm = "!All is well|Nothing is stuck", "All is well"
	drill := func(name string, status store.Status, trouble func(s *shop)) {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(s *shop) {
				trouble(s)
				time.Sleep(10 * time.Second)
				s.has(n, status)
				s.cli("status -late 10s", calm, "!alarm")
				s.browse("?", calm)
			})
		})
	}
	// press presses a button of the overview or a list, and answers the question.
	press := func(s *shop, form, answer, question string) {
		s.Helper()
		s.submit(s.browse(form, question+" "+all+` executions\?`), answer, all+" executions")
	}

	drill("an outage under steps", store.StatusDone, func(s *shop) {
		s.down.Store(true)
		s.deploy(s.checkout(fleet.WithRetryPause(time.Hour)))
		s.start("order", "acme/", n)
		time.Sleep(time.Minute)
		s.cli("status", alarm, counted+` runs retrying at charge for 1m0\ds`, "connection refused", "jobs -state retrying -definition order")
		s.cli("list -definition order -step charge -state retrying", `acme/0 +order +retrying +charge \(retrying`)
		s.browse("?", alarm, `connection refused runs of order are retrying at charge for 1m0\ds.* Retry all`)
		s.browse("?view=executions&definition=order&step=charge&state=retrying", "acme/0 order retrying")
		s.down.Store(false)
		s.cli("mend -error payments:_connection_refused -rate 500/s", "To be retried: "+all)
	})

	drill("an outage that outlasts the attempts", store.StatusDone, func(s *shop) {
		s.down.Store(true)
		s.deploy(s.checkout(fleet.WithMaxAttempts(1)))
		s.start("order", "acme/", n)
		time.Sleep(time.Minute)
		s.cli("status", alarm, counted+" executions failed")
		s.cli("list -status failed", `acme/0 +order +failed +charge +1m0\ds ago .*connection refused`)
		s.browse("?", alarm, "connection refused runs of order have failed")
		s.browse("?view=executions&status=failed", `acme/0 order failed charge 1m0\ds ago`)
		s.down.Store(false)
		press(s, "do=restart&status=failed", "rate=1000/s", "Restart")
	})

	drill("parked runs", store.StatusDone, func(s *shop) {
		s.down.Store(true)
		s.deploy(s.checkout(fleet.WithMaxAttempts(1), fleet.WithHalt()))
		s.start("order", "acme/", n)
		time.Sleep(time.Minute)
		s.cli("status", alarm, counted+" events parked")
		s.cli("parked", `order +acme/\d+ +start +1m0\ds ago +1 +step "charge": payments: connection refused`)
		s.browse("?", alarm, `step "charge": payments: connection refused events of order are parked`)
		s.browse("?view=events", `acme/\d+ start no\. \d+, sent .* 1m0\ds ago`)
		s.down.Store(false)
		press(s, "do=mend&definition=order&step=charge&state=parked", "", "Retry")
	})

	drill("a bad deployment", store.StatusDone, func(s *shop) {
		stop := s.deploy(s.checkout())
		s.start("order", "gift/", n/2)
		stop()
		stop = s.deploy(func(f *fleet.Fleet) {
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) {
				if strings.HasPrefix(r.ID(), "acme/") {
					panic("no rate for CHF")
				}
				return flow.Do(r, "reserve", func(context.Context, string) (int, error) { return 0, nil }) // it was a text
			})
		})
		s.start("order", "acme/", n/2)
		s.cli(`send -definition order -prefix gift/ approval {"$value":"ann"}`, "Sent approval")
		time.Sleep(time.Minute)
		half := `(12|[\d,]+\+|2,500)`
		s.cli("status", alarm, half+" events parked", half+" runs waiting for other code", `step "reserve"`)
		s.cli("parked -by error", "panic: no rate for CHF")
		s.cli("list -state parked -limit all", "acme/0 ", "!gift/0 ")
		s.cli("steps", `order +- +parked .*no rate for CHF`)
		s.browse("?", alarm, "no rate for CHF", `step "reserve"`)
		s.browse("?view=events&prefix=acme/", `acme/\d+ start no\. \d+, sent .* 1m0\ds ago`)
		stop()
		s.deploy(s.checkout())
		s.cli("mend -definition order", "To be retried: "+words.Thousands(n/2))
	})

	// Only people know how long a message may take, so this is no alarm.
	drill("a message that never came", store.StatusDone, func(s *shop) {
		stop := s.deploy(s.checkout())
		s.start("order", "gift/", n)
		stop()
		time.Sleep(25 * time.Hour)
		s.deploy(s.checkout())
		s.cli("status", "Not moved for a day: "+counted+" executions.*quorate steps")
		s.cli("steps", `order +approval +receiving +`+counted+` +(25h|1d)`)
		s.cli("list -step approval -idle 1d", `gift/0 +order +running +approval \(receiving\)`)
		s.browse("?", "Idle for a day: "+counted)
		s.browse("?view=steps", `approval receiving `+counted+` (25h|1d)`)
		s.browse("?view=executions&step=approval", "gift/0 order running")
		press(s, "do=send&definition=order&step=approval", `kind=approval&data={"$value":"ann"}`, "Send to")
	})

	drill("a tenant's backlog", store.StatusCancelled, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "report", func(ctx context.Context, _ struct{}) (int, error) {
				select {
				case <-ctx.Done():
				case <-time.After(4 * time.Minute):
				}
				return 0, ctx.Err()
			}, fleet.WithLimit(fleet.Limit{Running: 1, By: path.Dir}))
		})
		s.start("report", "acme/", n)
		time.Sleep(67 * time.Second)
		waiting := `running by group \("acme"\) with [\d,+]+ waiting`
		s.cli("status", alarm, `has waited for 1m10s`, waiting)
		s.browse("?", alarm, `has waited for 1m10s`, waiting)
		s.cli("jobs -definition report -prefix acme/ -cancel", "Cancelled: "+all)
	})

	drill("a hung step", store.StatusDone, func(s *shop) {
		release := make(chan struct{})
		s.Cleanup(func() { close(release) })
		s.down.Store(true)
		s.deploy(func(f *fleet.Fleet) {
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (string, error) {
				return flow.Do(r, "charge", func(ctx context.Context, key string) (string, error) {
					if s.down.Load() {
						<-release
						return "", errors.New("too late")
					}
					return s.charge(ctx, key)
				}, fleet.WithTimeout(10*time.Second))
			}, fleet.WithTimeout(10*time.Second))
		}, fleet.WithConcurrency(2*n))
		s.start("order", "acme/", n/2)
		time.Sleep(15 * time.Second) // so that these are beyond the timeout of their turn too
		s.start("order", "bolt/", n/2)
		time.Sleep(10 * time.Second)
		s.cli("status", alarm, counted+` runs hung at charge for 3\ds`, "it goes on after its timeout of 10s")
		s.cli("list -state hung -limit all", `acme/0 +order +running +charge \(hung\)`, "bolt/0 ")
		s.cli("show acme/0", "→ quorate mend acme/0")
		s.browse("?", alarm, `runs of order are hung at charge for 3\ds.* Retry all`)
		s.browse("?view=executions&state=hung", "acme/0 order running")
		s.down.Store(false)
		s.cli("mend -all", "× order, hung", "To be retried: "+all)
	})

	t.Run("long jobs and declined cards", func(t *testing.T) {
		inShop(t, func(s *shop) {
			s.deploy(func(f *fleet.Fleet) {
				fleet.Job(f, "export", func(ctx context.Context, _ struct{}) (page int, err error) {
					for ; page < 20 && err == nil; page++ {
						time.Sleep(30 * time.Second)
						err = fleet.Progress(ctx, "page", page)
					}
					return page, err
				})
				flow.Define(f, "order", func(r *flow.Run, _ struct{}) (string, error) {
					return flow.Do(r, "charge", func(ctx context.Context, key string) (string, error) {
						if strings.HasSuffix(r.ID(), "7") {
							return "", fleet.Permanent(errors.New("card declined"))
						}
						return s.charge(ctx, key)
					})
				})
			})
			s.start("export", "export/", 2)
			// In fake time a burst ends in one instant, except for runs that have paused for the database. If those were
			// the failed ones, they would fill the sample of the latest endings. So orders come in groups smaller than that.
			const group = 100
			for sent := 0; sent < n; sent += group {
				s.start("order", "acme/"+strconv.Itoa(sent)+"/", min(group, n-sent))
			}
			for range 2 {
				time.Sleep(5 * time.Minute)
				s.cli("status -late 10s", "Nothing is stuck", "!alarm")
				s.browse("?", "Nothing is stuck")
			}
		})
	})
}
