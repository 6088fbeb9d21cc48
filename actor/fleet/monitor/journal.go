package monitor

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/ops/runview"
	"github.com/quorate/quorate/store"
)

// mostFolded is how many entries of a journal the chart sums up. It is above the default limit of a journal.
const mostFolded = 20_000

// readChart lays out the journal of a run, if the execution has one.
func (r *request) readChart(v *one) error {
	if v.Journal == nil {
		return nil
	}
	whole := v.Journal
	hasChildren := len(v.Family.Rows) > 0 || runview.HasChildren(v.Journal)
	if whole.Omitted > 0 && hasChildren { // a fold has to count all its entries
		read, err := r.h.fleet.Journal(r.Context(), v.ID, mostFolded)
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			return err
		}
		if read != nil { // otherwise the run was deleted meanwhile
			whole = read
		}
	}
	v.Chart = runview.Fold(whole, v.Journal)
	v.Chart.ShortenWaits()
	v.Family.MarkSteps(v.Chart.Rows)
	return nil
}
