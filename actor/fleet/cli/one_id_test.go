//go:build extra

package cli

import (
	"context"
	"errors"
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// These tests are about several jobs at one id.

// quotes is the job "price", which labels itself with the customer of its input. It parks unless it has a price of 20, or is mended.
type quotes struct {
	*shop
	job     *fleet.Method[quotation, int]
	applied []int
}

type quotation struct {
	Customer string
	Price    int
}

func withQuotes(t *testing.T, test func(q *quotes), opts ...fleet.Option) {
	inShop(t, func(s *shop) {
		q := &quotes{shop: s, job: fleet.NewMethod[quotation, int](s.fleet, "price", fleet.Start)}
		s.down.Store(true)
		s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "price", q.apply, opts...) })
		test(q)
	})
}

func (q *quotes) apply(ctx context.Context, in quotation) (int, error) {
	q.must(fleet.Label(ctx, "customer", in.Customer))
	if in.Price != 20 && q.down.Load() {
		return 0, fleet.Permanent(errors.New("refused"))
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.applied = append(q.applied, in.Price)
	return in.Price, nil
}

func (q *quotes) send(id, customer string, price int) {
	_, err := q.job.Send(q.Context(), id, quotation{customer, price}).Await(q.Context())
	q.must(err)
	time.Sleep(3 * time.Second)
}

func (q *quotes) wantOnlyNewPrice() {
	q.Helper()
	time.Sleep(5 * time.Second)
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.applied) != 1 || q.applied[0] != 20 {
		q.Errorf("the prices %v were applied, want only 20", q.applied)
	}
}

// attributes returns the values in a page that a pattern captures.
func attributes(page, pattern string) (values []string) {
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(page, -1) {
		values = append(values, html.UnescapeString(m[1]))
	}
	return values
}

const (
	linksToJobs = `<th scope="row"><a href="([^"]*)"`
	ticksOfJobs = `type="checkbox" name="job" value="([^"]*)"`
)

func TestCancellingAnOldJobLeavesTheNewerSuccess(t *testing.T) {
	for _, command := range []string{"jobs -state parked -cancel", "cancel 18", "terminate 18"} {
		for _, history := range []int{0, 5} {
			withQuotes(t, func(q *quotes) {
				q.send("18", "Fay", 10)
				q.send("18", "Gus", 20)
				q.cli(command)
				time.Sleep(5 * time.Second)
				q.cli("jobs", `18 +price +done.*20`, `18 +price +cancelled.*10`, "!parked")
				if info, err := q.job.Info(q.Context(), "18"); string(info.Result) != "20" {
					q.Errorf("after %q, the job of the id is %+v: %v", command, info, err)
				}
				q.down.Store(false)
				q.cli("jobs -state cancelled -rerun", "Left out 18: a newer job")
				q.wantOnlyNewPrice()
			}, fleet.WithHistory(history))
		}
	}
}

func TestCancellingAnIDEndsAllItsJobs(t *testing.T) {
	for _, command := range []string{"cancel 18", "terminate 18"} {
		for state, isScheduled := range map[fleet.JobState]bool{fleet.JobDone: false, fleet.JobCancelled: true} {
			withQuotes(t, func(q *quotes) {
				q.send("18", "Fay", 10)
				q.send("18", "Eve", 11)
				q.send("18", "Gus", 20)
				if isScheduled { // The id then stands for this job, whose caller must not get Gus's result.
					_, err := q.job.Send(q.Context(), "18", quotation{"Hal", 30}, fleet.At(time.Now().Add(time.Hour))).Await(q.Context())
					q.must(err)
				}
				q.cli(command)
				time.Sleep(5 * time.Second)
				q.cli("jobs", `18 +price +done.*20`, "!parked", "!scheduled")
				if info, err := q.job.Info(q.Context(), "18"); info.State != state {
					q.Errorf("after %q, the job of the id is %s, want %s: %v", command, info.State, state, err)
				}
			})
		}
	}
}

func TestTheUndoOfASubjectLeavesOutAnOutdatedJob(t *testing.T) {
	withQuotes(t, func(q *quotes) {
		for _, price := range []int{10, 20} {
			_, err := q.job.Enqueue(q.Context(), quotation{Price: price}, fleet.For("18")).Await(q.Context())
			q.must(err)
			time.Sleep(3 * time.Second)
		}
		result := q.submit(q.browse("do=cancel-list&state=parked"), "", "1 changed")
		q.browse("?view=list&state=done", "Price: 20")
		q.down.Store(false)
		undo := attributes(result, `undo=(\w+)`)[0]
		q.submit(q.browse("do=rerun-list&state=cancelled&undo="+undo, "Left out"), "")
		q.wantOnlyNewPrice()
	})
}

func TestACancelledJobHidesNoSuccessFromARetry(t *testing.T) {
	withQuotes(t, func(q *quotes) {
		q.send("18", "Fay", 10)
		q.send("18", "Gus", 20)
		q.send("18", "Hal", 30)
		q.cli("jobs -label customer=Hal -cancel", ": 1 job")
		q.cli("jobs", `18 +price +done.*20`)
		q.down.Store(false)
		q.cli("jobs -state parked -retry", "Left out 18: a newer job")
		q.wantOnlyNewPrice()
	})
}

func TestASingleRetryOfAnOutdatedJobAsksFirst(t *testing.T) {
	withQuotes(t, func(q *quotes) {
		q.send("18", "Fay", 10)
		q.send("18", "Gus", 20)
		q.down.Store(false)
		const warning = "has a newer job that succeeded"
		tick := attributes(q.browse("?view=list&state=parked"), ticksOfJobs)[0]
		seq, _, _ := strings.Cut(tick, ":")
		for _, form := range []string{"do=retry-rows&job=" + url.QueryEscape(tick), "do=replay&seq=" + seq} {
			q.browse(form, warning, "Yes, retry")
		}
		for _, command := range []string{"jobs -id 18 -state parked -retry", "replay " + seq} {
			q.cliReading(strings.NewReader("n\n"), command, warning, `\[y/N\]`)
		}
		q.wantOnlyNewPrice()
		q.submit(q.browse("do=retry-rows&job="+url.QueryEscape(tick)), "", "To be retried: 1 job")
	})
}

func TestAJobHasOnlyItsOwnLabels(t *testing.T) {
	for state, opts := range map[string][]fleet.Option{"parked": nil, "failed": {fleet.WithoutParking()}} {
		withQuotes(t, func(q *quotes) {
			q.send("18", "Fay", 10)
			q.send("18", "Gus", 20)
			q.browse(attributes(q.browse("?view=list&state="+state), linksToJobs)[0], "customer=Fay", "!customer=Gus")
			q.browse("?view=list&q=customer%3DGus", "Price: 20", "!Price: 10", "!Retry all")
			q.browse("?view=list&q=customer%3DFay", "Price: 10", "!Price: 20")
			q.browse("?view=list&label=customer%3DFay", "Price: 10", "!Price: 20")
			q.cli("jobs -label customer=Gus", "done", "!"+state)
			q.cli("jobs -label customer=Fay -delete", "Deleted: 1 job")

			q.send("19", "Ida", 20)
			q.send("19", "", 20)
			q.cli("jobs -label customer=Ida", "!19")
		}, opts...)
	}
}

func TestACancelledJobKeepsTheLabelsThatItWasParkedWith(t *testing.T) {
	for _, command := range []string{"jobs -state parked -cancel", "cancel 18", "terminate 18"} {
		withQuotes(t, func(q *quotes) {
			q.send("18", "Gus", 20)
			q.send("18", "Fay", 10)
			q.cli("show 18", "customer=Fay", "!customer=Gus")
			q.cli(command)
			time.Sleep(5 * time.Second)
			q.cli("jobs -label customer=Fay", "cancelled", "!done")
			q.cli("jobs -label customer=Gus", "done", "!cancelled")
			q.cli("show 18", "customer=Fay", "!customer=Gus")
		})
	}
}

func TestTheLinkOfALabelSelectsJustItsJobs(t *testing.T) {
	withQuotes(t, func(q *quotes) {
		q.send("done", "Ann Lee", 20)
		q.send("parked", "Ann Lee", 10)
		q.send("Leeds", "Ann", 10)
		for _, id := range []string{"done", "parked"} {
			link := attributes(q.browse("?id="+id), `href="([^"]*)">customer=Ann Lee`)[0]
			q.browse(link, "price done", "price parked", "!Leeds")
			q.browse("do=delete-list&"+strings.Replace(link[1:], "view=list", "", 1), "Delete 2 jobs")
		}
	})
}

func TestThePageOfARetriedJobStaysItsOwn(t *testing.T) {
	withQuotes(t, func(q *quotes) {
		for price := range 3 {
			_, err := q.job.Send(q.Context(), "18", quotation{Price: price}).Await(q.Context())
			q.must(err)
		}
		time.Sleep(5 * time.Second)
		list := q.browse("?view=list&q=Price:+1")
		page, tick := attributes(list, linksToJobs)[0], attributes(list, ticksOfJobs)[0]
		for _, state := range []string{"parked", "done"} {
			q.down.Store(state == "parked")
			q.browse("do=retry-rows&job=" + url.QueryEscape(tick))
			time.Sleep(5 * time.Second)
			tick = attributes(q.browse("?view=list&q=Price:+1"), ticksOfJobs)[0]
			q.browse(page, "State "+state, `Input \{[^}]*"Price" : 1 `, "!no longer kept")
		}
	})
}
