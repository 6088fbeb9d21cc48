package tables

import (
	"context"

	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
)

// Demand returns the view quorate_demand, by definition. It reads more than a status may, so only metrics have it.
func Demand(ctx context.Context, st *store.Store) (map[string]int64, error) {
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
