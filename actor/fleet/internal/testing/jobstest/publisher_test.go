//go:build extra

package jobstest

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// publishInAdvance stores a message of each of 40 executions, before any publisher runs.
func publishInAdvance(t *testing.T, eng engine.Engine) {
	f := open(t, eng)
	harness.PlainJob(f, "order", func(ctx context.Context, _ none) error { return fleet.Publish(ctx, "mail", nil) })
	defer run(t, f)()
	harness.Flood(t, f, "order", "%d", fleet.Start, 40, nil)
	time.Sleep(5 * time.Second)
}

func TestBadRecipientAffectsNoOther(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		publishInAdvance(t, eng)
		f := open(t, eng, fleet.WithGrace(time.Second))
		var mailed harness.Lines
		f.Publisher("mail", func(ctx context.Context, messages []fleet.Message) error {
			time.Sleep(10 * time.Millisecond)
			for _, m := range messages {
				switch m.Execution {
				case "13":
					return harness.ErrOutage
				case "27":
					<-ctx.Done()
					return ctx.Err()
				}
				mailed.Add(m.Execution)
			}
			return nil
		})
		run(t, f)
		time.Sleep(5 * time.Second)
		got := slices.Sorted(slices.Values(mailed.All()))
		if mails, customers := len(got), len(slices.Compact(got)); mails != 38 || customers != 38 {
			t.Errorf("%d customers have got %d mails, want 38 of each", customers, mails)
		}
	})
}

func TestMixedBatchesShareACall(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		publishInAdvance(t, eng)
		f := open(t, eng)
		var sizes harness.Recorder[int]
		f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
			time.Sleep(100 * time.Millisecond)
			sizes.Add(len(messages))
			return nil
		}, fleet.WithMixedBatches())
		run(t, f)
		time.Sleep(5 * time.Second)
		if calls, left := sizes.All(), count(t, f, "quorate_inbox"); len(calls) > 10 || left > 0 {
			t.Errorf("the calls had %v messages, and %d are left; want a few calls for all", calls, left)
		}
	})
}

// senderSpans puts the span that has sent an event into the context of its handler.
type senderSpans struct{ fleet.NoObserver }

type senderSpan struct{}

func (senderSpans) Begin(ctx context.Context, e fleet.Handling) context.Context {
	return context.WithValue(ctx, senderSpan{}, e.Traceparent)
}

func TestCallOfAPublisherIsBoundedAndHasOneTrace(t *testing.T) {
	type mail struct {
		Span string
		N    int
	}
	const requests, mailsEach = 3, 130
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng, fleet.WithObserver(senderSpans{}))
		fleet.On(fleet.Define[mail](f, "list"), "send", func(ctx context.Context, s *fleet.Step[mail], in mail) error {
			for range mailsEach {
				s.State.N++
				s.Publish("mail", mail{in.Span, s.State.N})
			}
			return nil
		})
		var got harness.Recorder[int]
		f.Publisher("mail", func(ctx context.Context, messages []fleet.Message) error {
			if len(messages) > 100 {
				t.Errorf("a call has %d messages", len(messages))
			}
			for _, m := range messages {
				var sent mail
				if err := m.Data.Decode(&sent); err != nil || sent.Span != ctx.Value(senderSpan{}) {
					t.Errorf("%+v, %v is published in the span %v", sent, err, ctx.Value(senderSpan{}))
					return nil
				}
				got.Add(sent.N)
			}
			return nil
		})
		for i := range requests {
			span := fmt.Sprintf("00-%032x-%016x-01", i+1, i+1)
			_, err := f.Send(t.Context(), "list", "news", "send", mail{Span: span}, fleet.Traceparent(span)).Await(t.Context())
			must(t, err)
		}
		run(t, f)
		time.Sleep(5 * time.Second)
		if all := got.All(); len(all) != requests*mailsEach || !slices.IsSorted(all) {
			t.Errorf("got %v, want %d mails in order", all, requests*mailsEach)
		}
	})
}
