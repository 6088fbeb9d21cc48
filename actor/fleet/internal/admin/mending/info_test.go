//go:build extra

package mending_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestInfoAfterCancelAndTerminate(t *testing.T) {
	testkit.Slow(t)
	for _, how := range []string{"cancel", "terminate"} {
		for _, in := range []string{"later", "retry", "park", "slow"} {
			for _, reused := range []string{"fresh", "reused"} {
				t.Run(how+"/"+in+"/"+reused, func(t *testing.T) {
					try(t, func(w *world) {
						w.run()
						if reused == "reused" {
							w.send("a", "first")
						}
						if in == "later" {
							w.send("a", in, after(time.Hour))
						} else {
							w.send("a", in)
						}
						if how == "cancel" {
							w.cancel("a")
						} else {
							w.ok(w.op.Terminate(w.ctx, "a"))
							settle()
						}
						info, err := w.job.Info(w.ctx, "a")
						if err != nil || info.State != fleet.JobCancelled || info.Result != nil || string(info.Input) == `"first"` {
							w.Errorf("it is %s with %s, %v", info.State, info.Input, err)
						}
						if how == "cancel" {
							w.wantInput(info, in)
						}
					}, pause(time.Hour))
				})
			}
		}
	}
}

func TestAgainKeepsTheLastError(t *testing.T) {
	try(t, func(w *world) {
		w.body = func(context.Context, string) (string, error) {
			switch len(w.ran()) {
			case 1:
				return "", errDown
			case 2:
				return "", fleet.Again(10 * sec)
			}
			return "", nil
		}
		w.run()
		w.send("a", "x")
		if info := w.want("a", fleet.JobScheduled, fleet.JobRetrying); info.Error != "down" {
			w.Errorf("while it waits (%s), its last error is %q", info.State, info.Error)
		}
		time.Sleep(10 * sec)
		if info := w.want("a", fleet.JobDone); info.Error != "down" {
			w.Errorf("its last error is %q", info.Error)
		}
	})
}

func TestAgainAfterMendIsNoError(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.body = func(context.Context, string) (string, error) { return "", fleet.Again(time.Hour) }
		w.ok(w.mend("a"))
		if info := w.want("a", fleet.JobScheduled); info.Error != "" && info.Error != "down" {
			w.Errorf("its last error is %q", info.Error)
		}
	})
}

func TestRunningJobIsShownAmongOthers(t *testing.T) {
	testkit.Slow(t)
	t.Run("an earlier send becomes due", func(t *testing.T) {
		try(t, func(w *world) {
			w.run()
			w.send("a", "later", after(8*sec))
			w.send("a", "slow")
			w.wantInput(w.want("a", fleet.JobRunning), "slow")
			time.Sleep(5 * sec)
			w.wantInput(w.want("a", fleet.JobRunning), "slow")
		})
	})
	t.Run("a send with a past time", func(t *testing.T) {
		try(t, func(w *world) {
			w.run()
			w.send("a", "slow")
			w.send("a", "past", after(-time.Hour))
			w.wantInput(w.want("a", fleet.JobRunning), "slow")
		})
	})
	t.Run("a parked one is mended", func(t *testing.T) {
		try(t, func(w *world) {
			w.run()
			w.send("a", "park")
			w.send("a", "slow")
			w.ok(w.mend("a"))
			w.wantRuns("park", "slow")
			w.wantInput(w.want("a", fleet.JobRunning), "slow")
		})
	})
	t.Run("behind a parked and a scheduled one", func(t *testing.T) {
		try(t, func(w *world) {
			w.run()
			w.send("a", "park")
			w.send("a", "later", after(time.Hour))
			w.send("a", "slow")
			w.wantInput(w.want("a", fleet.JobRunning), "slow")
		})
	})
}

func TestQueuedJobIsShownBeforeScheduledAndParked(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.stop()
		w.send("a", "later", after(time.Hour))
		w.send("a", "now")
		w.wantInput(w.want("a", fleet.JobQueued), "now")
	})
}

func TestLongJobStaysRunning(t *testing.T) {
	try(t, func(w *world) {
		w.body = func(ctx context.Context, _ string) (string, error) {
			for i := range 30 {
				time.Sleep(5 * sec)
				if err := fleet.Progress(ctx, "n", i); err != nil {
					return "", err
				}
			}
			return "", nil
		}
		w.run()
		w.send("a", "x")
		for i := 0; i < 20 && !w.Failed(); i++ {
			w.want("a", fleet.JobRunning)
			time.Sleep(7 * sec)
		}
	}, fleet.WithTimeout(10*sec))
}

func TestJobStopsBeingRunning(t *testing.T) {
	for name, stop := range map[string]func(w *world){
		"shutdown": func(w *world) { w.stop() },
		"suspend":  func(w *world) { w.ok(w.op.Suspend(w.ctx, "a")) },
	} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.body = func(ctx context.Context, _ string) (string, error) {
					<-ctx.Done()
					w.note("returned")
					return "", ctx.Err()
				}
				w.run()
				w.send("a", "x")
				w.want("a", fleet.JobRunning)
				stop(w)
				time.Sleep(time.Minute)
				if len(w.ran()) == 1 {
					w.Log("the function has not returned")
					w.want("a", fleet.JobRunning)
					return
				}
				w.want("a", fleet.JobQueued)
			})
		})
	}
}

func TestParkedJobIsNotHiddenByAnEarlierSuccess(t *testing.T) {
	testkit.Slow(t)
	for name, send := range map[string]func(w *world){
		"in turn":      func(w *world) { w.run(); w.send("a", "ok"); w.send("a", "park") },
		"backlog":      func(w *world) { w.send("a", "ok"); w.send("a", "park"); w.run() },
		"sent first":   func(w *world) { w.run(); w.send("a", "park", after(10*sec)); w.send("a", "ok"); time.Sleep(10 * sec) },
		"parked again": func(w *world) { w.run(); w.send("a", "park"); w.send("a", "ok"); w.ok(w.mend("a")) },
		"mended failure": func(w *world) {
			w.run()
			w.send("a", "fail")
			w.onFailure = func(context.Context, string) error { return errDown }
			w.ok(w.mend("a"))
		},
	} {
		t.Run(name, func(t *testing.T) { try(t, func(w *world) { send(w); w.want("a", fleet.JobParked) }) })
	}
}

func TestHaltedJob(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.send("a", "next")
		w.wantInput(w.want("a", fleet.JobParked), "park")
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.wantInput(w.want("a", fleet.JobDone), "next")
		w.fixed.Store(false)
		w.send("a", "fail")
		w.want("a", fleet.JobFailed)
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.wantInput(w.want("a", fleet.JobDone), "fail")
	}, fleet.WithHalt())
}

func TestJobBehindADiscardedHaltSaysWhyItWaits(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.discardAll("a")
		w.send("a", "next")
		w.want("a", fleet.JobQueued)
		in, err := w.op.Inspect(w.ctx, "a")
		w.ok(err)
		if !strings.Contains(in.Why, "suspended") {
			w.Errorf("it waits because: %s", in.Why)
		}
		w.ok(w.op.Resume(w.ctx, "a"))
		settle()
		w.want("a", fleet.JobDone)
	}, fleet.WithHalt())
}

func TestUnrecordedSuccessDoesNotShowAnEarlierFailure(t *testing.T) {
	for _, first := range []string{"fail", "park"} {
		t.Run(first, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				w.send("a", first)
				w.send("a", "ok")
				info, err := w.job.Info(w.ctx, "a")
				if first == "fail" && err == nil && info.State != fleet.JobDone {
					w.Errorf("it is %s with %s", info.State, info.Input)
				}
				if err := w.mend("a"); (err == nil) != (first == "park") {
					w.Errorf("mend: %v; ran %q", err, w.ran())
				}
			}, fleet.WithoutRecord())
		})
	}
}

func TestUnrecordedInputIsNotKeptAfterMend(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "fail secret")
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		if info, err := w.job.Info(w.ctx, "a"); err == nil && (info.State != fleet.JobDone || info.Input != nil) {
			w.Errorf("it is %s with %s", info.State, info.Input)
		}
	}, fleet.WithoutRecord())
}

func TestUniqueJobsInfo(t *testing.T) {
	try(t, func(w *world) {
		for _, in := range []string{"fail1", "fail2", "fail3"} {
			w.send("a", in, fleet.Unique())
		}
		w.run()
		w.wantRuns("fail1", "fail3")
		w.wantInput(w.want("a", fleet.JobFailed), "fail3")
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.wantInput(w.want("a", fleet.JobDone), "fail3")
	})
}

func TestInfoOfDebounceAndOtherDefinitions(t *testing.T) {
	try(t, func(w *world) {
		d := fleet.Debounce(w.f, "d", time.Hour, func(context.Context, int) error { return nil })
		other := fleet.Job(w.f, "other", func(context.Context, int) (int, error) { return 0, nil })
		w.run()
		w.send("a", "ok")
		if info, err := other.Info(w.ctx, "a"); err == nil {
			w.Errorf("another definition's id: %+v", info)
		}
		_, err := d.Send(w.ctx, "d", 1).Await(w.ctx)
		w.ok(err)
		settle()
		if info, err := d.Info(w.ctx, "d"); err == nil && info.State != fleet.JobScheduled {
			w.Errorf("a debounced function that waits is %s", info.State)
		}
		_, err = other.Send(w.ctx, "a", 1).Await(w.ctx)
		w.ok(err)
		settle()
		if info, err := other.Info(w.ctx, "a"); err == nil && info.State != fleet.JobParked {
			w.Errorf("a job at a foreign id is %s", info.State)
		}
		w.want("a", fleet.JobDone)
	})
}

func TestOddErrors(t *testing.T) {
	for name, text := range map[string]string{
		"empty": "", "nul": "a\x00b", "long": strings.Repeat("é", 50000),
	} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.body = func(context.Context, string) (string, error) { return "", errors.New(text) }
				w.run()
				w.send("a", "x")
				w.want("a", fleet.JobRetrying)
				time.Sleep(10 * sec)
				if info := w.want("a", fleet.JobFailed); info.Attempts != 2 {
					w.Errorf("%d attempts", info.Attempts)
				}
				w.ok(w.mend("a"))
			}, pause(10*sec), fleet.WithMaxAttempts(2))
		})
	}
}

func TestInfoTellsThatOnJobFailureHasFailed(t *testing.T) {
	try(t, func(w *world) {
		w.onFailure = func(context.Context, string) error { return errors.New("no support") }
		w.run()
		w.send("a", "fail")
		if info := w.want("a", fleet.JobParked); info.Attempts != 1 || !strings.Contains(info.Error, "down") {
			w.Errorf("%d, %q", info.Attempts, info.Error)
		}
		w.onFailure = nil
		w.ok(w.mend("a"))
		if info := w.want("a", fleet.JobFailed); info.Attempts != 1 || info.Error != "down" {
			w.Errorf("%d, %q", info.Attempts, info.Error)
		}
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.want("a", fleet.JobDone)
	})
}

func TestReadJob(t *testing.T) {
	try(t, func(w *world) {
		api := fleethttp.New(fleethttp.Config{Authorize: func(*http.Request, string) bool { return true }},
			fleethttp.ReadJob("/j/{n}", "{n}", w.job))
		want := func(id string, code int, state string) {
			w.Helper()
			rec := httptest.NewRecorder()
			api.ServeHTTP(rec, httptest.NewRequest("GET", "/j/"+id, nil))
			var v struct{ State string }
			_ = json.Unmarshal(rec.Body.Bytes(), &v)
			if rec.Code != code || v.State != state || strings.Contains(rec.Body.String(), "down") {
				w.Errorf("%s: %d %s", id, rec.Code, rec.Body)
			}
		}
		w.run()
		w.send("a", "ok")
		w.send("b", "fail")
		w.send("c", "retry")
		w.send("d", "x", fleet.At(time.Date(9999, 12, 31, 23, 0, 0, 0, time.UTC)))
		want("a", 200, "done")
		want("b", 200, "failed")
		want("c", 200, "retrying")
		want("d", 200, "scheduled")
		want("none", 404, "")
		want("a%00", 400, "")
		_, err := w.op.Erase(w.ctx, "b")
		w.ok(err)
		want("b", 404, "")
		if err := w.mend("b"); err == nil {
			w.Errorf("mend after erasure: %v", err)
		}
	}, pause(1<<63-1))
}
