//go:build extra

package cli

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// studio is a worker whose jobs do what their input says, under a named limit.
type studio struct {
	t      *testing.T
	db     string
	f      *fleet.Fleet
	resize *fleet.Method[string, int]
	fixed  atomic.Bool
	page   *monitor.Handler
}

func newStudio(t *testing.T) *studio {
	s := &studio{t: t, db: filepath.Join(t.TempDir(), "fleet.db")}
	var err error
	s.f, err = fleet.Open(t.Context(), sqlite.File(s.db), fleet.WithLogger(slog.New(slog.DiscardHandler)), fleet.WithGrace(time.Millisecond))
	s.check(err)
	t.Cleanup(func() { s.check(s.f.Close(context.Background())) })
	s.resize = fleet.Job(s.f, "resize", func(ctx context.Context, state string) (int, error) {
		switch {
		case state == "running":
			<-ctx.Done()
			return 0, ctx.Err()
		case state == "retrying":
			return 0, errors.New("the secret disk is full")
		case state == "parked", state == "failed" && !s.fixed.Load():
			return 0, fleet.Permanent(errors.New("no image"))
		}
		return 400, nil
	}, fleet.WithRetryPause(time.Hour), fleet.WithLimit(fleet.Limit{Name: "gpu", Running: 2, Rate: 1000, By: path.Dir}))
	fleet.OnJobFailure(s.resize, func(_ context.Context, state string, failure fleet.Failure) error {
		if state == "parked" {
			return failure
		}
		return nil
	})
	s.page, err = monitor.New(s.f,
		monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Change }),
		monitor.WithData(func(_ *http.Request, _, data string) string { return strings.ReplaceAll(data, "done", "(hidden)") }))
	s.check(err)
	t.Cleanup(func() { s.page.Close() })
	return s
}

func (s *studio) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *studio) eventually(what string, holds func() bool) {
	s.t.Helper()
	for began := time.Now(); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			s.t.Fatalf("not within a minute: %s", what)
		}
	}
}

func (s *studio) await(id string, state fleet.JobState) {
	s.t.Helper()
	s.eventually(id+" is "+string(state), func() bool {
		info, err := s.resize.Info(s.t.Context(), id)
		return err == nil && info.State == state
	})
}

func (s *studio) wants(text string, parts ...string) {
	s.t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			s.t.Errorf("%q is not in:\n%s", part, text)
		}
	}
}

func (s *studio) get(h http.Handler, target string) string {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, target, nil))
	return w.Body.String()
}

func (s *studio) press(fields string, status int) {
	s.t.Helper()
	r, w := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(fields)), httptest.NewRecorder()
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	s.page.ServeHTTP(w, r)
	if w.Code != status {
		s.t.Errorf("%s: status %d, want %d\n%s", fields, w.Code, status, w.Body)
	}
}

func TestAJobHasOneStateEverywhere(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	s, ctx := newStudio(t), t.Context()
	api := fleethttp.New(fleethttp.Config{Authorize: func(*http.Request, string) bool { return true }},
		fleethttp.ReadJob("/photos/{n}", "photo/{n}", s.resize),
		fleethttp.ReadJob("/staff/{n}", "photo/{n}", s.resize, fleethttp.WithError()))
	want := func(state fleet.JobState) {
		t.Helper()
		word, id := string(state), "photo/"+string(state)
		s.await(id, state)
		s.wants(s.get(api, "/photos/"+word), `"state":"`+word+`"`)
		s.wants(s.get(s.page, "/?id="+id), `<dt>State</dt><dd><span class="status `+word+`">`, `id="input"`)
		s.wants(do(t, s.db, "", 0, "show", id), "\nJob\n  "+word+" after", "\nInput\n  \""+word+"\"")
		var shown struct{ Job fleet.JobInfo }
		s.check(json.Unmarshal([]byte(do(t, s.db, "", 0, "show", "-json", id)), &shown))
		if shown.Job.State != state {
			t.Errorf("show -json has %+v of a job that is %s", shown.Job, state)
		}
		s.wants(do(t, s.db, "", 0, "jobs", "-state", word), id, word)
		s.wants(do(t, s.db, "", 0, "jobs", "-json", "-prefix", id), `"State":"`+word+`"`)
		s.wants(s.get(s.page, "/?view=list&state="+word), ">"+id+"<")
		s.wants(s.get(newMetrics(s.f), "/metrics"), `quorate_jobs{quorate_definition="resize",quorate_state="`+word+`"} 1`)
		s.eventually("the page counts it", func() bool { return strings.Contains(s.get(s.page, "/?view=jobs"), "<b>1</b> "+word+"<") })
		row, err := query.First(ctx, s.f.Store().Sync(), "view", `SELECT state FROM quorate_jobs WHERE id=?`, engine.Text(id))
		if err != nil || row.Text(0) != word {
			t.Errorf("SQL says %q of a job that is %s: %v", row.Text(0), state, err)
		}
	}
	send := func(state fleet.JobState, opts ...fleet.SendOption) {
		_, err := s.resize.Send(ctx, "photo/"+string(state), string(state), opts...).Await(ctx)
		s.check(err)
	}
	send(fleet.JobQueued)
	want(fleet.JobQueued)
	go s.f.Run(ctx)
	s.await("photo/queued", fleet.JobDone)
	do(t, s.db, "", 0, "delete", "photo/queued")
	tomorrow := fleet.At(time.Now().Add(24 * time.Hour))
	send(fleet.JobScheduled, tomorrow)
	want(fleet.JobScheduled)
	send(fleet.JobCancelled, tomorrow)
	do(t, s.db, "", 0, "cancel", "photo/cancelled")
	want(fleet.JobCancelled)
	for _, state := range []fleet.JobState{fleet.JobRetrying, fleet.JobParked, fleet.JobDone, fleet.JobFailed, fleet.JobRunning} {
		send(state)
		want(state)
	}

	if text := s.get(api, "/photos/retrying"); strings.Contains(text, "secret") {
		t.Errorf("a client gets the error: %s", text)
	}
	s.wants(s.get(api, "/staff/retrying"), `"attempts":1,"attempts_left":24,"next_attempt":"`, `"error":"the secret disk is full"`)
	s.wants(strings.Join(strings.Fields(do(t, s.db, "", 0, "status")), " "), "DONE FAILED CANCELLED RUN BY resize - 1 0 1 1 1 1 1 1")
	s.wants(do(t, s.db, "", 0, "retrying", "-by", "error"), "the secret disk is full")
	s.wants(do(t, s.db, "", 0, "list", "-state", "retrying", "-contains", "DISK"), "jobs -state retrying -contains DISK")
	s.wants(do(t, s.db, "", 0, "jobs", "-state", "retrying", "-contains", "DISK"), "photo/retrying")
	s.wants(s.get(api, "/photos/done"), `"result":400`)
	s.wants(s.get(api, "/photos/none"), `"status":404`)
	s.wants(s.get(s.page, "/?id=photo/done"), "(hidden)")

	s.fixed.Store(true)
	s.wants(do(t, s.db, "", 0, "show", "photo/failed"), "jobs -state failed -id photo/failed -retry")
	do(t, s.db, "", 0, "mend", "-status", "failed", "-yes")
	s.await("photo/failed", fleet.JobDone)

	// A worker reports its work when it stops. The attempt that this interrupts does not count.
	s.check(s.f.Close(ctx))
	s.wants(pageOfJobs(t, s.db), "<b>3</b> <span>succeeded, 3 attempts failed")
}

// pageOfJobs returns the page of jobs, as a process shows it that defines none.
func pageOfJobs(t *testing.T, db string) string {
	s := &studio{t: t}
	f, err := fleet.Open(t.Context(), sqlite.File(db))
	s.check(err)
	defer f.Close(context.Background())
	page, err := monitor.New(f, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Read }))
	s.check(err)
	defer page.Close()
	return s.get(page, "/?view=jobs")
}

func TestOperatorsSetNamedLimits(t *testing.T) {
	testkit.Slow(t)
	s := newStudio(t)
	go s.f.Run(t.Context())
	_, err := s.resize.Send(t.Context(), "acme/1", "running").Await(t.Context())
	s.check(err)
	named := func(db string) string { return strings.Join(strings.Fields(do(t, db, "", 0, "limits", "-named")), " ") }
	s.eventually("the limit is known", func() bool { return strings.Contains(named(s.db), "gpu") })

	s.await("acme/1", fleet.JobRunning) // so that no permit changes hands with the setting
	do(t, s.db, "", 0, "set-limit", "gpu", "running=7", "-group", "acme")
	s.press("do=set-limit&limit=gpu&group=&numbers=rate%3D100/m+burst%3D5", http.StatusSeeOther)
	settings := []string{"gpu (all) rate=100/1m0s burst=5 a setting", "gpu acme running=7 a setting"}
	s.wants(named(s.db), append(settings, "gpu (all) running=2 rate=1000/1s the program, for resize")...)
	s.wants(s.get(s.page, "/?view=limits"), "running=7", `value="reset-limit"`)
	s.eventually("the worker goes by the setting", func() bool {
		return strings.Contains(do(t, s.db, "", 0, "limits", "-definition", "resize"), "7 at a time")
	})
	s.wants(do(t, s.db, "", 0, "audit"), "set-limit", "gpu 'running=7' -group acme", "gpu, rate=100/m burst=5")

	s.wants(do(t, s.db, "", 2, "set-limit", "cpu", "running=1"), "no limit")
	s.wants(do(t, s.db, "", 2, "set-limit", "gpu", "running=0"), "pause the definition")
	s.press("do=set-limit&limit=cpu&group=&numbers=running%3D1", http.StatusBadRequest)

	s.check(s.f.Close(t.Context()))
	copied := filepath.Join(t.TempDir(), "copy.db")
	do(t, s.db, "", 0, "copy", copied)
	s.wants(named(copied), settings...)
	do(t, copied, "", 0, "reset-limit", "gpu", "-group", "acme")
	if text := named(copied); strings.Contains(text, "acme") || !strings.Contains(text, settings[0]) {
		t.Errorf("after the reset: %s", text)
	}
}

func TestAParkedJobAndTheOneThatHasPassedItKeepTheirOwnStates(t *testing.T) {
	s, ctx := newStudio(t), t.Context()
	api := fleethttp.New(fleethttp.Config{Authorize: func(*http.Request, string) bool { return true }},
		fleethttp.ReadJob("/photos/{n}", "photo/{n}", s.resize))
	go s.f.Run(ctx)
	for n, end := range map[string]fleet.JobState{"1": fleet.JobDone, "2": fleet.JobFailed} {
		id, word := "photo/"+n, string(end)
		for _, state := range []fleet.JobState{fleet.JobParked, end} {
			time.Sleep(2 * time.Millisecond) // Jobs are dated in milliseconds.
			_, err := s.resize.Send(ctx, id, string(state)).Await(ctx)
			s.check(err)
			s.await(id, state)
		}
		const earlier = "An earlier job at its id is parked: no image."
		s.wants(s.get(api, "/photos/"+n), `"state":"`+word+`"`)
		shown := do(t, s.db, "", 0, "show", id)
		s.wants(shown, "resize "+id+": "+word+", created", earlier, "mend "+id, "\nJob\n  "+word+" after")
		page := s.get(s.page, "/?id="+id)
		s.wants(page, `<span class="status `+word+`">`+word+"<", earlier, `form="one">Retry`, `<dt>State</dt><dd><span class="status `+word+`">`)
		for _, wrong := range []string{"queued (", "The run before it", "has not ended"} {
			if strings.Contains(shown+page, wrong) {
				t.Errorf("%q is said of a job that is %s", wrong, word)
			}
		}
		for _, state := range []string{word, "parked"} {
			s.wants(do(t, s.db, "", 0, "jobs", "-json", "-state", state, "-prefix", id), `"State":"`+state+`"`)
		}
		rows, err := query.Rows(ctx, s.f.Store().Sync(), "view", `SELECT state FROM quorate_jobs WHERE id=? ORDER BY state`, engine.Text(id))
		s.check(err)
		if len(rows) != 2 || rows[0].Text(0) != word || rows[1].Text(0) != "parked" {
			t.Errorf("SQL has %v, want a job that is %s and a parked one", rows, word)
		}
	}
}
