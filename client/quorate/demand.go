package main

import (
	"bytes"
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
)

// readDemand returns the view quorate_demand, by definition. It reads more than a status may, so only metrics have it.
func readDemand(ctx context.Context, st *store.Store) (map[string]int64, error) {
	rows, err := query.Rows(ctx, st, "demand", `SELECT definition AS definition,executions AS executions FROM `+jobrows.DemandName)
	if err != nil {
		return nil, err
	}
	demand := make(map[string]int64)
	for _, row := range rows {
		demand[row.Text(0)] = row.Int(1)
	}
	return demand, nil
}

// writeDemand leaves the metric out if the view could not be read, since an autoscaler would take 0 for an answer.
func (m *metrics) writeDemand(out *bytes.Buffer) {
	if m.demandErr != nil {
		fmt.Fprintf(out, "# quorate_demand cannot be read: %s\n", label(m.demandErr.Error()))
		return
	}
	out.WriteString("# HELP quorate_demand Executions on which a worker could work now, for autoscalers.\n# TYPE quorate_demand gauge\n")
	for i := range m.all {
		name := m.all[i].DefinitionID
		fmt.Fprintf(out, "quorate_demand{quorate_definition=\"%s\"} %d\n", label(name), m.demand[name])
	}
}
