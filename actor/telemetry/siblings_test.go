package telemetry_test

import (
	"testing"
	"time"

	"go.opentelemetry.io/otel/sdk/metric"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/telemetry"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

func TestObserversOfOneProviderCombineTheirGauges(t *testing.T) {
	shared := watched{reader: metric.NewManualReader()}
	provider := telemetry.WithMeterProvider(metric.NewMeterProvider(metric.WithReader(shared.reader)))
	first, second, idle := telemetry.New(provider), telemetry.New(provider), telemetry.New(provider)
	separate := watch()
	faketime.Test(t, func(t *testing.T) {
		for _, load := range []struct {
			observer *telemetry.Observer
			writes   int
		}{{first, 100}, {second, 20}, {idle, 0}, {separate.Observer, 3}} {
			var eng slowEngine
			f, err := fleet.Open(t.Context(), eng.open, fleet.WithObserver(load.observer))
			if err != nil {
				t.Fatal(err)
			}
			defer f.Close(t.Context())
			if load.observer == first {
				second.ObserveQueues(f.Store()) // The store must not count twice.
			}
			eng.seconds.Store(10)
			for range load.writes {
				f.Store().Save(t.Context(), store.NewExecution("order"))
			}
			time.Sleep(time.Second)
		}
		var troubled, healthy fleet.Status
		troubled.Cleanup.Unswept = "replies"
		troubled.Cleanup.Pinned = "a long reader"
		first.Status([]fleet.Status{troubled})
		idle.Status([]fleet.Status{healthy})

		got := shared.metrics(t)
		for name, want := range map[string]float64{
			"quorate.store.queue.length writes": 120,
			"quorate.store.queue.age writes":    4,
			"quorate.database.unswept":          1,
			"quorate.database.pinned":           1,
		} {
			if got[name] != want {
				t.Errorf("%s is %v, want %v", name, got[name], want)
			}
		}
		if length := separate.metrics(t)["quorate.store.queue.length writes"]; length != 3 {
			t.Errorf("the other provider has a length of %v, want 3", length)
		}
	})
}
