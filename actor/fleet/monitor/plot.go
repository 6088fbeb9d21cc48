package monitor

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/jobtally"
)

// plot is columns over time, in a picture that is 100 high.
type plot struct {
	About   string
	Width   int
	Columns []column
	// Values name the top, the middle and the foot of the picture, and Times places at equal distances along it.
	Values [3]string
	Times  []string
}

// column has a bar for what has failed, which stands on that for the rest.
type column struct {
	X            int
	Title        string
	Good, Failed bar
}

type bar struct{ Y, Height string }

// point is what a column shows.
type point struct {
	title        string
	good, failed float64
}

const columnWidth = 10

var (
	lastHour = []string{"1 hour ago", "30 min", "now"}
	lastDay  = []string{"24 hours ago", "12 h", "now"}
)

func newPlot(about string, points []point, times []string, name func(float64) string) plot {
	most := 0.0
	for _, p := range points {
		most = max(most, p.good+p.failed)
	}
	top := roundUp(most)
	picture := plot{About: about, Width: len(points) * columnWidth, Values: [3]string{name(top), name(top / 2), "0"}, Times: times}
	for i, p := range points {
		if p.good+p.failed > 0 {
			failed := heightOf(p.failed, top)
			good := min(heightOf(p.good, top), 100-failed)
			picture.Columns = append(picture.Columns, column{X: i*columnWidth + 1, Title: p.title, Good: barOn(0, good), Failed: barOn(good, failed)})
		}
	}
	return picture
}

// roundUp returns a round number, at least 2, whose half is round too.
func roundUp(value float64) float64 {
	unit := math.Pow(10, math.Floor(math.Log10(max(1, value))))
	for _, factor := range []float64{2, 4, 6, 8} {
		if value <= factor*unit {
			return factor * unit
		}
	}
	return 10 * unit
}

// heightOf returns the height of a value, which can be seen unless the value is 0.
func heightOf(value, most float64) float64 {
	if value <= 0 {
		return 0
	}
	return max(2, 100*value/most)
}

// barOn returns a bar that stands on another height.
func barOn(base, height float64) bar {
	return bar{Y: strconv.FormatFloat(100-base-height, 'f', 1, 64), Height: strconv.FormatFloat(height, 'f', 1, 64)}
}

func wholeNumber(value float64) string { return words.Thousands(int64(value)) }

func clockOf(sums jobtally.Hour) string { return time.Unix(sums.Start, 0).UTC().Format("15:04 MST") }

// attempts is what jobs have done in some minutes or hours.
type attempts struct {
	Sum  jobtally.Hour
	Plot plot
}

func plotAttempts(about string, periods []jobtally.Hour, times []string) (a attempts) {
	points := make([]point, len(periods))
	for i, p := range periods {
		a.Sum.Add(p)
		title := fmt.Sprintf("%s: %s succeeded, %s failed", clockOf(p), words.Thousands(p.Succeeded), words.Thousands(p.Failed))
		points[i] = point{title, float64(p.Succeeded), float64(p.Failed)}
	}
	a.Plot = newPlot(about, points, times, wholeNumber)
	return a
}

func plotDurations(about string, periods []jobtally.Hour, times []string) plot {
	points := make([]point, len(periods))
	for i, p := range periods {
		title := fmt.Sprintf("%s: %s on average, %s at most", clockOf(p), timeline.Duration(p.Mean()), timeline.Duration(p.Longest))
		points[i] = point{title: title, good: float64(p.Mean()) / float64(time.Millisecond)}
	}
	return newPlot(about, points, times, func(ms float64) string { return timeline.Duration(time.Duration(ms) * time.Millisecond) })
}
