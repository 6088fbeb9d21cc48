package meter

import (
	"fmt"
	"slices"
)

// Median returns the median of at least one value.
func Median(values []float64) float64 {
	sorted, n := slices.Sorted(slices.Values(values)), len(values)
	return (sorted[(n-1)/2] + sorted[n/2]) / 2
}

// Spread returns the range of at least one value, relative to their median.
func Spread(values []float64) float64 {
	return (slices.Max(values) - slices.Min(values)) / Median(values)
}

// Quantile returns the value that a share q of at least one value lies below.
func Quantile(values []float64, q float64) float64 {
	return slices.Sorted(slices.Values(values))[min(len(values)-1, int(q*float64(len(values))))]
}

// Digits writes a number with three digits, or more if it is large.
func Digits(v float64) string {
	if v >= 100 {
		return fmt.Sprintf("%.0f", v)
	}
	return fmt.Sprintf("%.3g", v)
}
