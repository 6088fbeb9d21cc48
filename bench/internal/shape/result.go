package shape

import (
	"slices"

	"github.com/quorate/quorate/bench/internal/meter"
)

// Result is a table of figures by case.
type Result struct {
	Engine   string   // what answered, for people
	CPUScope string   // whether CPU times include the database
	Figures  []string // names, in the order in which to show them
	Cases    []*Case
}

// Case is a column of a result.
type Case struct {
	Name   string
	Rounds map[string][]float64 // by figure
}

// Medians returns the median of each figure.
func (c *Case) Medians() map[string]float64 {
	medians := make(map[string]float64)
	for name, values := range c.Rounds {
		medians[name] = meter.Median(values)
	}
	return medians
}

// column returns the function that records one round's figures of a case.
func (r *Result) column(name string) recorder {
	i := slices.IndexFunc(r.Cases, func(c *Case) bool { return c.Name == name })
	if i < 0 {
		i, r.Cases = len(r.Cases), append(r.Cases, &Case{name, make(map[string][]float64)})
	}
	return func(figure string, value float64) {
		if !slices.Contains(r.Figures, figure) {
			r.Figures = append(r.Figures, figure)
		}
		r.Cases[i].Rounds[figure] = append(r.Cases[i].Rounds[figure], value)
	}
}

// compare adds the case "ratio": the medians of the last case over those of the first.
func (r *Result) compare() {
	first, last := r.Cases[0].Medians(), r.Cases[len(r.Cases)-1].Medians()
	record := r.column("ratio")
	for figure, value := range last {
		if first[figure] > 0 {
			record(figure, value/first[figure])
		}
	}
}

type recorder func(figure string, value float64)

// quotient records a over b, unless b was not measured, as CPU time is not on Windows.
func (record recorder) quotient(figure string, a, b float64) {
	if b > 0 {
		record(figure, a/b)
	}
}

// cost records the cost of one of n things, and how many there were in a second.
func (record recorder) cost(s span, n int) {
	record("per_s", float64(n)/s.took.Seconds())
	for i, name := range costNames {
		record(name, s.cost[i]/float64(n))
	}
}
