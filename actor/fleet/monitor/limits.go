package monitor

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// namedLimits is the view of the limits that can be set.
type namedLimits struct {
	table
	Names []string
}

func (r *request) limits(w http.ResponseWriter) error {
	t, err := filteredTable(r, oncall.Limits, "definition")
	if err != nil {
		return err
	}
	named, err := readTable(r, oncall.NamedLimits, oncall.Query{Limit: mostRows})
	if err != nil {
		return err
	}
	if len(named.Rows) > 0 {
		names := make(map[string]bool)
		for _, row := range named.Rows {
			names[row.Cells()[0]] = true
		}
		t.Named = &namedLimits{table: named, Names: slices.Sorted(maps.Keys(names))}
	}
	r.Title, r.Page, r.Body = oncall.Limits.Title, "limits", t
	return r.show(w, http.StatusOK, "table.html")
}

// checkLimitForm allows an empty group, which stands for all.
func (r *request) checkLimitForm() error {
	for _, name := range slices.Sorted(maps.Keys(r.values)) {
		if !slices.Contains([]string{"do", "limit", "group", "numbers"}, name) || len(r.values[name]) > 1 {
			return badRequest("The field “%s” does not apply here. Nothing was changed.", name)
		}
	}
	return nil
}

// namedLimit returns the limit that a form sets or resets.
func (r *request) namedLimit(d *deed) (*target, error) {
	f, name, group := hidden.Of(r.h.fleet), r.Get("limit"), strings.TrimSpace(r.Get("group"))
	what := name
	if group != "" {
		what += ", group " + strconv.Quote(group)
	}
	change := func(ctx context.Context) (bool, error) { return f.ResetLimit(ctx, name, group) }
	if d.Do == "set-limit" {
		to, err := selection.ParseLimit(r.Get("numbers"))
		if err != nil {
			return nil, badInputf("Nothing was changed: %v.", err)
		}
		what += ", " + r.Get("numbers")
		change = func(ctx context.Context) (bool, error) { return f.SetLimit(ctx, name, group, to) }
	}
	return &target{What: what, do: func(ctx context.Context, _ selection.Rate, _ func(int)) (int, error) {
		switch changed, err := change(ctx); {
		case errors.Is(err, store.ErrInvalid):
			return 0, badInputf("Nothing was changed: %v.", err)
		case err != nil || !changed:
			return 0, err
		}
		return 1, nil
	}}, nil
}
