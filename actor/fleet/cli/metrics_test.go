//go:build extra

package cli

import (
	"context"
	"encoding/json"
	"errors"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/metric/metricdata"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/telemetry"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

func scrape(t *testing.T, m *metrics) string {
	w := httptest.NewRecorder()
	m.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), "GET", "/metrics", nil))
	return w.Body.String()
}

var someStatus = []fleet.Status{{
	Backlog:   store.Backlog{DefinitionID: "a \"b\"\\\n", Due: store.Count{N: 1000, More: true}, Parked: store.Count{N: 3}},
	Processes: 2, Paused: true, FailingSteps: &fleet.FailingSteps{{Step: "charge"}},
}}

// However many ask, the database is looked at once in five seconds, also while it fails.
func TestMetrics(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		looks := 0
		var err error
		m := &metrics{look: func(context.Context) ([]fleet.Status, int64, error) { looks++; return someStatus, 17, err }}
		text := scrape(t, m)
		for _, want := range []string{
			"# TYPE quorate_up gauge\nquorate_up 1\n",
			"# TYPE quorate_events_sent_total counter\nquorate_events_sent_total 17\n",
			`quorate_late_seconds{quorate_definition="a \"b\"\\\n"} 0` + "\n",
			`quorate_events{quorate_definition="a \"b\"\\\n",quorate_state="due"} 1000` + "\n",
			`quorate_events{quorate_definition="a \"b\"\\\n",quorate_state="parked"} 3` + "\n",
			`quorate_processes{quorate_definition="a \"b\"\\\n"} 2` + "\n",
			`quorate_paused{quorate_definition="a \"b\"\\\n"} 1` + "\n",
		} {
			if !strings.Contains(text, want) {
				t.Errorf("%s\nlacks %s", text, want)
			}
		}
		err = errors.New("no database")
		time.Sleep(metricsInterval - time.Millisecond)
		if scrape(t, m) != text || looks != 1 {
			t.Errorf("%d looks", looks)
		}
		time.Sleep(time.Millisecond)
		if got := scrape(t, m); !strings.HasSuffix(got, "\nquorate_up 0\n") || scrape(t, m) != got || looks != 2 {
			t.Errorf("%d looks: %s", looks, got)
		}
	})
}

// slow reads nothing before somebody else has read all.
type slow struct {
	*httptest.ResponseRecorder
	before func()
}

func (s slow) Write(b []byte) (int, error) {
	s.before()
	return s.ResponseRecorder.Write(b)
}

// Somebody who reads slowly keeps nobody else waiting.
func TestSlowReaderOfMetrics(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		m := &metrics{look: func(context.Context) ([]fleet.Status, int64, error) { return someStatus, 17, nil }}
		read := ""
		m.ServeHTTP(slow{httptest.NewRecorder(), func() { read = scrape(t, m) }}, httptest.NewRequestWithContext(t.Context(), "GET", "/metrics", nil))
		if read == "" {
			t.Error("the other one got nothing")
		}
	})
}

// prometheusNames returns what Prometheus calls the metrics and attributes of package
// actor/telemetry.
func prometheusNames(t *testing.T) map[string]bool {
	reader := metric.NewManualReader()
	o := telemetry.New(telemetry.WithMeterProvider(metric.NewMeterProvider(metric.WithReader(reader))))
	for _, kind := range []string{"paid", "timer:expire"} {
		h := fleet.Handling{Definition: "order", Kind: kind, Handler: kind, Attempt: 1, First: true, Err: errors.New("no"), Final: true}
		o.End(o.Begin(t.Context(), h), h)
		o.Failed(h, kind == "paid")
	}
	o.Lost("order")
	o.Request(store.Request{Engine: "sqlite", Writes: true, Batch: 1, Err: store.ErrUnavailable})
	status := slices.Clone(someStatus)
	status[0].StoreQueues.ByName = &fleet.StoreQueueList{{Table: "outbox", Name: "mail"}}
	o.Status(status)
	var all metricdata.ResourceMetrics
	if err := reader.Collect(t.Context(), &all); err != nil {
		t.Fatal(err)
	}
	names := make(map[string]bool)
	plain := strings.NewReplacer(".", "_")
	for _, m := range all.ScopeMetrics[0].Metrics {
		name := plain.Replace(m.Name)
		if m.Unit == "s" {
			name += "_seconds"
		}
		add := func(set attribute.Set, suffixes ...string) {
			for _, suffix := range suffixes {
				names[name+suffix] = true
			}
			for _, a := range set.ToSlice() {
				names[plain.Replace(string(a.Key))] = true
			}
		}
		switch data := m.Data.(type) {
		case metricdata.Gauge[int64]:
			add(data.DataPoints[0].Attributes, "")
		case metricdata.Gauge[float64]:
			add(data.DataPoints[0].Attributes, "")
		case metricdata.Sum[int64]:
			add(data.DataPoints[0].Attributes, "_total")
		case metricdata.Histogram[int64]:
			add(data.DataPoints[0].Attributes, "_bucket", "_sum", "_count")
		case metricdata.Histogram[float64]:
			add(data.DataPoints[0].Attributes, "_bucket", "_sum", "_count")
		}
	}
	return names
}

// The same figure has the same name, whether a fleet reports it or the command does, and what the
// dashboard and the alerts ask for exists.
func TestNamesOfMetrics(t *testing.T) {
	known := prometheusNames(t)
	own := scrape(t, &metrics{look: func(context.Context) ([]fleet.Status, int64, error) { return someStatus, 1, nil }})
	for _, ofCommand := range []string{"quorate_up", "quorate_events_sent_total", "quorate_demand", "quorate_worker_demand"} {
		known[ofCommand] = true
	}
	for _, name := range regexp.MustCompile(`(?m)^quorate_\w+`).FindAllString(own, -1) {
		if !known[name] {
			t.Errorf("actor/telemetry does not know %s", name)
		}
	}

	words := regexp.MustCompile(`\b(quorate|db|error)_\w+`)
	var board struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr string }
		}
	}
	text, err := os.ReadFile("../../../docs/grafana.json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &board); err != nil {
		t.Fatal(err)
	}
	asked := 0
	for _, p := range board.Panels {
		for _, target := range p.Targets {
			for _, name := range words.FindAllString(target.Expr, -1) {
				if asked++; !known[name] {
					t.Errorf("%s asks for %s, which nobody reports", p.Title, name)
				}
			}
		}
	}
	alerts, err := os.ReadFile("../../../docs/alerts.yml")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range words.FindAllString(string(alerts), -1) {
		if asked++; !known[name] {
			t.Errorf("an alert asks for %s, which nobody reports", name)
		}
	}
	if asked < 30 {
		t.Errorf("only %d names were found", asked)
	}
}
