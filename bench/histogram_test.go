//go:build extra

package main

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// TestHistogramQuantiles compares with sorted samples of several shapes.
func TestHistogramQuantiles(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	for name, draw := range map[string]func() float64{
		"uniform":     func() float64 { return 1000 + rng.Float64()*1e6 },
		"exponential": func() float64 { return 1000 + rng.ExpFloat64()*3e5 },
		"log-uniform": func() float64 { return math.Exp(8 + rng.Float64()*17) },
		"constant":    func() float64 { return 12345 },
	} {
		for _, n := range []int{1, 2, 99, 20000} {
			var h histogram
			samples := make([]time.Duration, n)
			for i := range samples {
				samples[i] = time.Duration(draw())
				var one histogram
				one.record(samples[i], 1)
				h.merge(&one)
			}
			slices.Sort(samples)
			for _, q := range []float64{0.001, 0.5, 0.9, 0.99, 0.999, 1} {
				want := float64(samples[int(math.Ceil(q*float64(n)))-1]) / 1e6
				if got := h.quantile(q); math.Abs(got-want) > want/100 {
					t.Errorf("%s, %d samples: quantile %v is %v, want %v", name, n, q, got, want)
				}
			}
		}
	}
}

func TestHistogramWeights(t *testing.T) {
	var h histogram
	h.record(time.Millisecond, 99)
	h.record(time.Hour, 1)
	h.record(-time.Second, 0) // a clock that jumped
	if got := h.quantile(0.99); got > 2 {
		t.Errorf("p99 is %v ms", got)
	}
	if got := h.quantile(1); got < 1e6 {
		t.Errorf("the slowest took %v ms", got)
	}
	if got := new(histogram).quantile(0.5); got != 0 {
		t.Errorf("median of nothing is %v", got)
	}
}
