package main

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
)

// result is what a mode reached in a contest, over all its rounds.
type result struct {
	mode     *mode
	target   target
	sum      round
	requests uint64
	entries  int64     // of the Raft log
	rounds   []float64 // operations per second
}

func (r *result) add(one *round, requests uint64, entries int64) {
	r.sum.merge(one)
	r.requests += requests
	r.entries += entries
	r.rounds = append(r.rounds, float64(one.ops)/one.used.Time.Seconds())
}

// line is a result as it is reported. Its JSON is a line of -json.
type line struct {
	Op      string  `json:"op"`
	Mode    string  `json:"mode"`
	Callers int     `json:"callers"`
	RTT     float64 `json:"rtt_ms"`      // added by -rtt
	NodeRTT float64 `json:"node_rtt_ms"` // added by -node-rtt

	PerSecond  float64 `json:"ops_per_s"` // the median of the rounds
	Ratio      float64 `json:"ratio"`     // of it to that of the first mode
	P50        float64 `json:"p50_ms"`
	P99        float64 `json:"p99_ms"`
	P999       float64 `json:"p999_ms"`
	Max        float64 `json:"max_ms"`
	PerRequest float64 `json:"ops_per_request"`
	Entries    float64 `json:"log_entries_per_op"`
	CPU        float64 `json:"cpu_us_per_op"`
	Allocs     float64 `json:"allocs_per_op"`
	Spread     float64 `json:"spread"` // (fastest-slowest)/median

	Rounds   []float64         `json:"rounds_ops_per_s"`
	Settings map[string]string `json:"settings"`
}

func (l *line) heading() string { return heading(l.Op, l.RTT, l.NodeRTT) }

// lines sums up the contest.
func (c *contest) lines() []*line {
	var out []*line
	for _, r := range c.results {
		median := meter.Median(r.rounds)
		ops, all := float64(r.sum.ops), float64(r.sum.allOps)
		l := &line{
			Op: c.op.name, Mode: r.mode.Name, Callers: c.callers, RTT: millis(c.rtt), NodeRTT: millis(c.nodeRTT),
			PerSecond: median, Ratio: 1, Spread: meter.Spread(r.rounds), Rounds: r.rounds,
			P50: r.sum.latency.quantile(0.5), P99: r.sum.latency.quantile(0.99), P999: r.sum.latency.quantile(0.999),
			Max:        r.sum.latency.quantile(1),
			PerRequest: all / float64(r.requests), Entries: float64(r.entries) / all,
			CPU: float64(r.sum.used.CPU.Microseconds()) / ops, Allocs: float64(r.sum.used.Allocs) / ops,
		}
		if len(out) > 0 {
			l.Ratio = median / out[0].PerSecond
		}
		out = append(out, l)
	}
	return out
}

// columns are the heads of what cells returns.
var columns = []string{
	"mode", "callers", "ops/s", "ratio", "p50 ms", "p99 ms", "p99.9 ms", "max ms", "ops/request", "log/op", "cpu µs/op", "allocs/op", "spread",
}

// cells returns the line for people.
func (l *line) cells() []string {
	return []string{
		fmt.Sprintf("%-9s", l.Mode), fmt.Sprint(l.Callers), meter.Thousands(int64(l.PerSecond)), fmt.Sprintf("%.2f", l.Ratio),
		meter.Digits(l.P50), meter.Digits(l.P99), meter.Digits(l.P999), meter.Digits(l.Max),
		fmt.Sprintf("%.1f", l.PerRequest), meter.Digits(l.Entries),
		fmt.Sprintf("%.1f", l.CPU), fmt.Sprintf("%.1f", l.Allocs), fmt.Sprintf("%.0f%%", 100*l.Spread),
	}
}

func millis(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }
