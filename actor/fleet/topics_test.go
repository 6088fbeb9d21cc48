package fleet_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// subscriber records the topics of the last call of Listen.
type subscriber struct {
	engine.Notifier
	topics atomic.Pointer[[]topic.Topic]
}

func (s *subscriber) Listen(ctx context.Context, channel string, wake func()) error {
	s.topics.Store(new(enginectx.Topics(ctx, channel)))
	return s.Notifier.Listen(ctx, channel, wake)
}

func TestAProcessListensForItsOwnSlots(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := sqlite.Open(":memory:")
		must(t, err)
		defer eng.Close()
		var all []topic.Topic
		for n := range int64(store.Slots) {
			all = append(all, topic.Of(store.Slot("order", "")&^0xff|n))
		}
		share := func(processes ...*subscriber) {
			t.Helper()
			time.Sleep(10 * time.Second)
			var got []topic.Topic
			for _, p := range processes {
				got = append(got, *p.topics.Load()...)
			}
			if slices.Sort(got); !slices.Equal(got, all) {
				t.Errorf("%d processes listen to %v, want each of %v once", len(processes), got, all)
			}
		}
		define := handling(func(context.Context, *fleet.Step[order]) error { return nil })
		a, b := &subscriber{Notifier: eng}, &subscriber{Notifier: eng}
		defer process(t, storeOn(t, a), define)()
		share(a)
		stop := process(t, storeOn(t, b), define)
		share(a, b)
		stop()
		share(a)
	})
}
