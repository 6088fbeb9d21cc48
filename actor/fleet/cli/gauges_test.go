//go:build extra

package cli

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/metric/metricdata"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/telemetry"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

// The command and package telemetry each derive these gauges from a status.
func TestGaugesOfJobsAndStepsEqualThoseOfTelemetry(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		n := func(n int) store.Count { return store.Count{N: n} }
		status := []fleet.Status{{
			Backlog: store.Backlog{DefinitionID: "order"},
			Jobs:    &fleet.JobCounts{Scheduled: n(1), Queued: n(2), Running: n(3), Retrying: n(4), Parked: n(5), Done: n(6), Failed: n(7), Cancelled: n(8)},
			FailingSteps: &fleet.FailingSteps{
				{Step: "charge", Runs: n(10), Since: time.Now().Add(-time.Hour)},
				{Step: "charge", Runs: n(20), Since: time.Now().Add(-time.Minute)},
				{Step: "charge", Runs: n(40), Since: time.Now().Add(-time.Second), Hung: true},
			},
		}}
		served := scrape(t, &metrics{look: func(context.Context) ([]fleet.Status, int64, error) { return status, 0, nil }})
		got, want := jobAndStepSamples(reportedGauges(t, status)), jobAndStepSamples(served)
		if len(want) != 12 || !slices.Equal(got, want) {
			t.Errorf("telemetry has\n%q\nand the command\n%q", got, want)
		}
	})
}

var jobOrStepSample = regexp.MustCompile(`(?m)^quorate_(jobs|step_runs|step_failing)(?:_seconds)?\{(.*)\} (.*)$`)

// jobAndStepSamples returns those of a text in Prometheus's format, sorted and with sorted labels.
func jobAndStepSamples(text string) (samples []string) {
	for _, match := range jobOrStepSample.FindAllStringSubmatch(text, -1) {
		labels := slices.Sorted(strings.SplitSeq(match[2], ","))
		samples = append(samples, fmt.Sprint(match[1], labels, match[3]))
	}
	slices.Sort(samples)
	return samples
}

// reportedGauges returns what package telemetry reports of a status, in Prometheus's format.
func reportedGauges(t *testing.T, status []fleet.Status) (text string) {
	reader := metric.NewManualReader()
	telemetry.New(telemetry.WithMeterProvider(metric.NewMeterProvider(metric.WithReader(reader)))).Status(status)
	var all metricdata.ResourceMetrics
	if err := reader.Collect(t.Context(), &all); err != nil {
		t.Fatal(err)
	}
	for _, m := range all.ScopeMetrics[0].Metrics {
		text += gaugeLines[int64](m) + gaugeLines[float64](m)
	}
	return strings.ReplaceAll(text, ".", "_")
}

func gaugeLines[N int64 | float64](m metricdata.Metrics) (text string) {
	gauge, _ := m.Data.(metricdata.Gauge[N])
	for _, point := range gauge.DataPoints {
		var labels []string
		for _, label := range point.Attributes.ToSlice() {
			labels = append(labels, fmt.Sprintf("%s=%q", label.Key, label.Value.AsString()))
		}
		text += fmt.Sprintf("%s{%s} %v\n", m.Name, strings.Join(labels, ","), point.Value)
	}
	return text
}
