//go:build extra

package cli

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// nightly deploys the periodic job "invoices", which fails while the shop is down, and returns how often it has succeeded.
func (s *shop) nightly(opts ...fleet.Option) *atomic.Int32 {
	succeeded := new(atomic.Int32)
	s.deploy(func(f *fleet.Fleet) {
		fleet.Periodic(f, "invoices", "1 0 * * *", func(context.Context, time.Time) error {
			if s.down.Load() {
				return errors.New("<i>no route</i>")
			}
			succeeded.Add(1)
			return nil
		}, append(opts, fleet.WithMaxAttempts(2), fleet.WithRetryPause(time.Hour))...)
	})
	return succeeded
}

func TestSchedulesShowFailuresAndRunNow(t *testing.T) {
	inShop(t, func(s *shop) {
		succeeded := s.nightly()
		s.down.Store(true)
		time.Sleep(time.Minute)
		s.cli("schedules", "retrying: <i>no route", "quorate run-now")
		s.cli("run-now invoices", "tried again now")
		time.Sleep(5 * time.Second)
		s.cli("schedules -json", `"Outcome":{"State":"parked"`)
		page := s.browse("?view=schedules", "parked.*<i>no route</i>", "Run now")
		s.matches("the markup", page, []string{"!<i>"})

		s.down.Store(false)
		s.submit(s.browse("do=run-now&definition=invoices", `Run invoices\?`, "stays parked"), "", "is due now", "periodic/invoices")
		time.Sleep(5 * time.Second)
		s.cli("schedules", "2000-01-02 00:01:00.*done", "!no route")
		s.cli("audit", `CLI\) +run-now invoices +1 changed`, `web UI\) +run now invoices`)
		if n := succeeded.Load(); n != 1 {
			s.Errorf("it has succeeded %d times, want once", n)
		}
	})
}

func TestSchedulesTellHowToRepeatAFailedTick(t *testing.T) {
	testkit.Slow(t)
	for id, opts := range map[string][]fleet.Option{"periodic/invoices": nil, "periodic/invoices:ticks": {fleet.WithoutParking()}} {
		inShop(t, func(s *shop) {
			s.nightly(opts...)
			s.down.Store(true)
			time.Sleep(time.Minute)
			s.cli("run-now invoices", "!stays parked") // uses up the second attempt
			time.Sleep(5 * time.Second)
			s.cli("schedules", "quorate retry "+id+"\n")

			s.down.Store(false)
			s.cli("retry " + id)
			time.Sleep(5 * time.Second)
			s.cli("schedules", "done", "!quorate retry")
		})
	}
}

func TestRunNowIsRefused(t *testing.T) {
	inShop(t, func(s *shop) {
		const form = "do=run-now&definition=invoices&sure=yes"
		succeeded := s.nightly()
		s.cli("run-now invoice", `no periodic job "invoice"`)
		s.browse("do=run-now&definition=invoice", `no periodic job "invoice"`)
		s.browse(form+"&id=x", "does not apply")
		for hold, release := range map[string]string{"pause invoices": "unpause invoices", "suspend periodic/invoices": "resume periodic/invoices"} {
			s.cli(hold)
			s.cli("run-now invoices", "is (paused|suspended)")
			s.browse("?view=schedules", "!Run now")
			s.cli(release)
		}
		for site, access := range map[string]monitor.Access{"cross-site": monitor.Change, "same-origin": monitor.Read} {
			s.access = access
			r := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(form))
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
			r.Header.Set("Sec-Fetch-Site", site)
			w := httptest.NewRecorder()
			s.page.ServeHTTP(w, r)
			if w.Code != http.StatusForbidden {
				s.Errorf("%s with access %v: status %d, want 403", site, access, w.Code)
			}
		}
		s.access = monitor.Read
		s.browse("?view=schedules", "periodic/invoices", "!Run now")
		time.Sleep(10 * time.Second)
		if n := succeeded.Load(); n != 0 {
			s.Errorf("it has run %d times, want never", n)
		}
	})
}

func TestTicksWithAHistoryAreListedAsJobs(t *testing.T) {
	inShop(t, func(s *shop) {
		s.nightly(fleet.WithHistory(5))
		s.cli("jobs", "!periodic")
		time.Sleep(time.Minute)
		s.cli("jobs", `periodic/invoices:ticks +invoices +done`, "!periodic/invoices ")
	})
}

func TestJobsNamesAFailedTickThatItLeavesOut(t *testing.T) {
	inShop(t, func(s *shop) {
		const hint = "quorate retry periodic/invoices\n"
		succeeded := s.nightly()
		s.down.Store(true)
		time.Sleep(time.Minute)
		s.cli("jobs -state retrying -retry", hint)
		s.cli("run-now invoices") // This uses up the second attempt.
		time.Sleep(5 * time.Second)
		for _, args := range []string{"-state parked,failed -retry", "-definition invoices -retry -yes", "Route -retry", "-state failed"} {
			s.cli("jobs "+args, `periodic job "invoices"`, hint)
		}
		for _, args := range []string{"-state scheduled", "-definition mail", "-prefix acme/", "-id x", "-parent x", "-contains refused", "ann"} {
			s.cli("jobs -retry "+args, "!"+hint)
		}
		s.browse("do=retry-list&state=parked", `periodic job "invoices"`)

		s.down.Store(false)
		s.cli("retry periodic/invoices")
		time.Sleep(5 * time.Second)
		s.cli("jobs -state parked,failed -retry", "!"+hint)
		if n := succeeded.Load(); n != 1 {
			s.Errorf("the suggested command ran the tick %d times, want once", n)
		}
	})
}
