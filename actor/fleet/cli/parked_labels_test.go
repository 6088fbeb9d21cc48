//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// parkedJob is the job "mail" at the id "m", whose attempts fail unless their input is 0.
type parkedJob struct {
	*shop
	method *fleet.Method[int, int]
	stop   func()
}

func (j *parkedJob) send(input int) {
	_, err := j.method.Send(j.Context(), "m", input).Await(j.Context())
	j.must(err)
	time.Sleep(5 * time.Second)
}

func (j *parkedJob) seq() int64 {
	parked, err := j.fleet.Parked(j.Context(), 0, 0)
	j.must(err)
	return parked[0].Seq
}

func (j *parkedJob) do(a fleet.Action) {
	j.must(j.fleet.Do(j.Context(), a, store.Summary{ID: "m", DefinitionID: "mail", Status: fleet.StatusQueued}))
}

// describe returns what a program can read of the job.
func (j *parkedJob) describe() (text string) {
	ctx := j.Context()
	for _, q := range []store.ListQuery{
		{},
		{Status: []store.Status{store.StatusRunning}},
		{Status: []store.Status{fleet.StatusQueued}},
		{Status: []store.Status{store.StatusRunning}, Labels: []store.Label{{Name: "tried", Value: "1"}}},
	} {
		q.DefinitionID = "mail"
		page, err := j.fleet.List(ctx, q)
		j.must(err)
		n, err := j.fleet.Count(ctx, q)
		j.must(err)
		text += fmt.Sprint("\n", q.Status, q.Labels, " count ", n.N)
		for _, it := range page.Items {
			text += " " + string(it.Status)
		}
	}
	stored, err := j.fleet.Store().List(ctx, store.ListQuery{DefinitionID: "mail"}).Await(ctx)
	j.must(err)
	labelled, err := j.fleet.Store().Count(ctx, store.ListQuery{Labels: []store.Label{{Name: "tried", Value: "1"}}}).Await(ctx)
	j.must(err)
	text += fmt.Sprint("\nstored ", len(stored.Items), " labelled ", labelled.N)
	info, err := j.method.Info(ctx, "m")
	text += fmt.Sprint("\ninfo ", info.State, err)
	_, x, err := j.method.Load(ctx, "m")
	if text += fmt.Sprint("\nload ", err); x != nil {
		text += string(x.Status)
	}
	return text
}

func TestTheLabelsOfAParkedJobChangeNothingElse(t *testing.T) {
	testkit.Slow(t)
	for name, steps := range map[string]func(j *parkedJob){
		"parked":          func(j *parkedJob) { j.send(1) },
		"after a success": func(j *parkedJob) { j.send(0); j.send(1) },
		"later jobs":      func(j *parkedJob) { j.send(2); j.send(2); j.send(0) },
		"deleted":         func(j *parkedJob) { j.send(1); j.do(fleet.ActionDelete) },
		"retried":         func(j *parkedJob) { j.send(1); j.stop(); j.do(fleet.ActionMend) },
		"discarded":       func(j *parkedJob) { j.send(1); j.must(j.fleet.Discard(j.Context(), j.seq())) },
		"discarded without a worker": func(j *parkedJob) {
			j.send(1)
			j.stop()
			j.must(j.fleet.Discard(j.Context(), j.seq()))
		},
	} {
		seen := make(map[bool]string)
		for _, hasLabel := range []bool{false, true} {
			inShop(t, func(s *shop) {
				j := &parkedJob{shop: s, method: fleet.NewMethod[int, int](s.fleet, "mail", fleet.Start)}
				j.stop = s.deploy(func(f *fleet.Fleet) {
					fleet.Job(f, "mail", func(ctx context.Context, input int) (int, error) {
						if input == 0 {
							return 0, nil
						}
						if hasLabel {
							s.must(fleet.Label(ctx, "tried", fmt.Sprint(input)))
						}
						return 0, fleet.Permanent(errors.New("no"))
					})
				})
				steps(j)
				time.Sleep(5 * time.Second)
				seen[hasLabel] = j.describe()
			})
		}
		if seen[true] != seen[false] {
			t.Errorf("%s: with a label:%s\nwithout:%s", name, seen[true], seen[false])
		}
	}
}

func TestAParkedJobIsFoundByItsLabels(t *testing.T) {
	inShop(t, func(s *shop) {
		s.down.Store(true)
		stop := s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(ctx context.Context, _ struct{}) (int, error) {
				if s.down.Load() {
					s.must(fleet.Label(ctx, "removed", "soon"))
					s.must(fleet.Label(ctx, "removed", ""))
					s.must(fleet.Label(ctx, "customer", "of-"+fleet.Current(ctx).ID[2:]))
				}
				return 0, fleet.Permanent(errors.New("no"))
			})
		})
		s.start("mail", "m/", 4)
		s.cli("jobs -label customer=of-1", `m/1 +mail +parked.* no \[customer=of-1\]`, "!m/0")
		s.cli("jobs customer=of-1", `m/1 +mail +parked`, "!m/0")
		s.cli("show m/1", `Labels of the last attempt\s+customer=of-1`, "!removed")
		s.cli("show -json m/1", `"ParkedLabels"`, "!ExhaustedBy")
		s.browse("?search=customer%3Dof-1", "m/1 no customer=of-1 parked", "!m/0", "!Nothing matches")
		s.browse("?id=m/1", "State parked", "Labels of the last attempt customer=of-1")

		s.down.Store(false)
		s.cli("jobs -label customer=of-0 -retry", ": 1 job")
		s.cli("jobs -label customer=of-1 -delete", ": 1 job")
		time.Sleep(5 * time.Second)
		s.cli("jobs", `m/0 +mail +parked`, "of-2", "!of-0", "!m/1")

		stop()
		s.cli("jobs -label customer=of-2 -retry", ": 1 job")
		_, err := s.fleet.Erase(s.Context(), "m/3")
		s.must(err)
		rows, err := query.Rows(s.Context(), s.fleet.Store().Sync(), "test", `SELECT seq AS seq FROM quorate_inbox WHERE exhausted_by<>''`)
		if s.must(err); len(rows) > 0 {
			t.Errorf("%d events still have labels", len(rows))
		}
	})
}

func TestWithDataHidesTheLabelsOfAParkedJob(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(ctx context.Context, _ struct{}) (int, error) {
				s.must(fleet.Label(ctx, "customer", "secret"))
				return 0, fleet.Permanent(errors.New("no"))
			})
		})
		s.start("mail", "m/", 1)
		h, err := monitor.New(s.fleet,
			monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Read }),
			monitor.WithData(func(*http.Request, string, string) string { return "" }))
		s.must(err)
		defer h.Close()
		for _, page := range []string{"?view=list", "?id=m/0"} {
			w := httptest.NewRecorder()
			h.ServeHTTP(w, httptest.NewRequest("GET", "http://localhost/"+page, nil))
			if body := w.Body.String(); !strings.Contains(body, "m/0") || strings.Contains(body, "secret") {
				t.Errorf("%s:\n%s", page, body)
			}
		}
	})
}
