package flow_test

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// parkedValues returns the values of the parked events, and their numbers.
func parkedValues(t *testing.T, f *fleet.Fleet) (values string, seqs []int64) {
	t.Helper()
	parked, err := f.Parked(t.Context(), 0, 0)
	must(t, err)
	for _, e := range parked {
		values, seqs = values+record.Unpack(e.Event.Data), append(seqs, e.Seq)
	}
	return values, seqs
}

// receiving returns a function that receives notes after a minute, and returns them.
func receiving(n int) func(*flow.Run, string) (string, error) {
	return func(r *flow.Run, _ string) (all string, _ error) {
		_ = flow.Sleep(r, "nap", time.Minute)
		for range n {
			text, err := flow.Receive(r, note, time.Hour)
			if all += text; err != nil {
				return all, err
			}
		}
		return all, nil
	}
}

func TestUnreadMessagesAreStrays(t *testing.T) {
	testkit.Slow(t)
	for _, end := range []string{"done", "failed", "cancelled", "terminated"} {
		for _, opt := range []fleet.Option{fleet.WithStraysDropped(), nil} {
			var log strings.Builder
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				w := flow.Define(f.Fleet, "w", func(r *flow.Run, in string) (string, error) {
					_, _ = flow.Expect(r, note).Await()
					if err := flow.Sleep(r, "nap", time.Minute); err != nil || end == "done" {
						return "", err
					}
					return "", errSoldOut
				}, opt, fleet.WithReuse())
				startRun(t, w, "x", "")
				for _, text := range []string{"read", "a", "b"} {
					sendNote(t, w, "x", text)
				}
				switch f.Wait(); end {
				case "cancelled":
					cancelRun(t, f.Fleet, "x")
				case "terminated":
					must(t, f.Terminate(t.Context(), "x"))
					f.Wait()
					_, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: `DELETE FROM quorate_inbox WHERE parked=0`}}) // its timer
					must(t, err)
				}
				f.Advance(2 * time.Minute)
				f.Waiting("x")
				if got, _ := parkedValues(t, f.Fleet); got != map[bool]string{true: `"a""b"`}[opt == nil] {
					t.Errorf("%s: parked are %s", end, got)
				}
			}, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
			if n := strings.Count(log.String(), "kind=note count=1"); opt != nil && n != 2 {
				t.Errorf("%s: the log:\n%s", end, &log)
			}
		}
	}
}

func TestMessagesBeforeTheStartAreDelivered(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f, w, stop := deploy(t, eng, receiving(3))
		for _, id := range []string{"same process", "another", "followed"} {
			sendNote(t, w, id, "a")
			sendNote(t, w, id, "b")
		}
		until(t, "parked messages", func() bool { return count(t, f, "quorate_inbox WHERE parked=1") == 6 })
		startRun(t, w, "same process", "")
		until(t, "the start", func() bool { return count(t, f, "quorate_inbox WHERE parked=1") == 4 })
		stop()
		startRun(t, w, "another", "")
		startRun(t, w, "followed", "")
		sendNote(t, w, "followed", "c")
		deploy(t, eng, receiving(2))
		for _, id := range []string{"same process", "another", "followed"} {
			wantResult(t, w, id, "ab")
		}
		until(t, "only the third message is left", func() bool {
			return count(t, f, "quorate_inbox WHERE parked=1 AND execution_id='followed'") == 1 && count(t, f, "quorate_inbox") == 1
		})
	})
}

func TestMessageThatDoesNotDecodeIsParked(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, w, stop := deploy(t, eng, func(r *flow.Run, _ string) (string, error) {
			_ = flow.Sleep(r, "nap", time.Minute)
			n, err := flow.Receive[int](r, "note", time.Hour)
			return fmt.Sprint(n), err
		})
		for _, id := range []string{"kept", "awaited"} {
			startRun(t, w, id, "")
		}
		sendNote(t, w, "kept", "a")
		time.Sleep(70 * time.Second)
		sendNote(t, w, "awaited", "b")
		time.Sleep(time.Second)
		stop()
		values, seqs := parkedValues(t, f)
		if values != `"a""b"` {
			t.Fatalf("parked are %s", values)
		}
		deploy(t, eng, receiving(1))
		must(t, f.Replay(t.Context(), seqs...))
		wantResult(t, w, "kept", "a")
		wantResult(t, w, "awaited", "b")
	})
}

func TestProducerFarAheadKeepsItsOrder(t *testing.T) {
	testkit.Slow(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		const ahead = 1005
		f, w, _ := deploy(t, eng, func(r *flow.Run, in string) (string, error) {
			_, _ = flow.Expect(r, abort).Await()
			return receiving(ahead+1)(r, in)
		})
		startRun(t, w, "x", "")
		var want string
		var sent []*actor.DoneFuture
		for i := range ahead {
			want, sent = want+fmt.Sprint(i, " "), append(sent, flow.Send(t.Context(), w, "x", note, fmt.Sprint(i, " ")))
		}
		_, err := actor.AwaitAll(t.Context(), sent...)
		must(t, err)
		sendAbort(t, f, "x")
		time.Sleep(65 * time.Second)
		sendNote(t, w, "x", "last")
		if values, _ := parkedValues(t, f); values != "" {
			t.Fatalf("parked are %s", values)
		}
		wantResult(t, w, "x", want+"last")
	})
}

func TestNoMessageOvertakesOneThatHadNoRoom(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		long := strings.Repeat("n", 300)
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			a, b := flow.Expect(r, note), flow.Expect(r, note)
			rivals := []flow.Awaitable{flow.Expect(r, abort)}
			if r.ID() == "beside a step" {
				rivals = append(rivals, flow.Go(r, "step", s.taking(10*time.Second)))
			}
			_, _ = flow.First(r, "race", rivals...)
			all, err := flow.All(a, b)
			return strings.Join(all, " "), err
		}, flow.WithJournalLimit(0, 200))
		for _, id := range []string{"waits", "beside a step"} {
			startRun(t, w, id, "")
			sendNote(t, w, id, long)
			sendNote(t, w, id, "short")
			if id == "waits" {
				sendAbort(t, f.Fleet, id)
			}
			f.Advance(time.Minute)
			if id == "waits" {
				_, seqs := parkedValues(t, f.Fleet)
				must(t, f.Replay(t.Context(), seqs...))
			}
			wantResult(t, w, id, long+" short")
		}
	})
}
