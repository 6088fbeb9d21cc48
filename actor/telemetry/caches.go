package telemetry

import (
	"context"
	"errors"

	"go.opentelemetry.io/otel/metric"

	"github.com/quorate/quorate/actor"
)

// createCacheMetrics reports the caches of the observed stores, once any has sent a request.
func createCacheMetrics(m metric.Meter, siblings func() []*Observer) error {
	records, recordsErr := m.Int64ObservableGauge("quorate.cache.records",
		metric.WithUnit("{record}"), metric.WithDescription("Records in the caches of typed records."))
	size, sizeErr := m.Int64ObservableGauge("quorate.cache.size",
		metric.WithUnit("By"), metric.WithDescription("Estimated memory of these records."))
	age, ageErr := m.Float64ObservableGauge("quorate.cache.age",
		metric.WithUnit("s"), metric.WithDescription("Time since the oldest cache was last known to be current."))
	requests, requestsErr := m.Int64ObservableCounter("quorate.cache.requests",
		metric.WithUnit("{request}"), metric.WithDescription("Requests that caches have sent to the database."))
	_, err := m.RegisterCallback(func(_ context.Context, o metric.Observer) error {
		if sum := cacheTotals(siblings()); sum.Requests > 0 {
			o.ObserveInt64(records, int64(sum.Records))
			o.ObserveInt64(size, int64(sum.Bytes))
			o.ObserveFloat64(age, sum.Age.Seconds())
			o.ObserveInt64(requests, int64(sum.Requests))
		}
		return nil
	}, records, size, age, requests)
	return errors.Join(recordsErr, sizeErr, ageErr, requestsErr, err)
}

func cacheTotals(siblings []*Observer) (sum actor.CacheStats) {
	for _, s := range distinctStores(siblings) {
		caches := s.Stats().Caches
		sum.Records += caches.Records
		sum.Bytes += caches.Bytes
		sum.Age = max(sum.Age, caches.Age)
		sum.Requests += caches.Requests
	}
	return sum
}
