package monitor

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/store"
)

// receivers returns the executions that a message is for.
func (r *request) receivers(d *deed) (*target, error) {
	f, kind := r.h.fleet, strings.TrimSpace(r.Get("kind"))
	var data store.Object
	if text := r.Get("data"); strings.TrimSpace(text) != "" {
		var err error
		if data, err = selection.ParseData(text); err != nil {
			return nil, badRequest("Nothing was sent: %v.", err)
		}
	}
	if kind == "" && r.Get("sure") != "" {
		return nil, badRequest("Nothing was sent: the message needs a kind.")
	}
	var opts []fleet.SendOption
	if sure := r.Get("sure"); strings.ContainsAny(sure, "0123456789") { // it has the question's time: a second click sends nothing
		opts = append(opts, fleet.Once(fmt.Sprintf("operator-%x", sha256.Sum256(fmt.Appendf(nil, "%q %q %s", sure, kind, data.Raw())))))
	}
	id := r.Get("id")
	if id == "" {
		if r.Get("definition") == "" {
			return nil, badRequest("Choose a definition first, since a kind of message belongs to one.")
		}
		q, err := r.query()
		if err != nil {
			return nil, err
		}
		targets, err := q.Targets(r.Context(), f, fleet.ActionCancel, mostAtOnce) // those that have not ended
		if err != nil {
			return nil, err
		}
		return r.selected(d, q, targets, q.Sending(f, kind, data, opts...))
	}
	x, err := selection.ByID(r.Context(), f, id)
	if err != nil {
		return nil, err
	}
	if x.Unreadable != nil || x.Status.Finished() {
		return nil, &refusal{http.StatusConflict, "Nothing was sent: " + id + " has ended, or cannot be read."}
	}
	sure, err := r.sameRun(x)
	if err != nil {
		return nil, err
	}
	var remarks []string
	if id == record.PeriodicID(x.DefinitionID) {
		remarks = []string{"A periodic job has no handler for a message, which holds up its schedule. To run the job, use Run now under Schedules."}
	}
	if why := oncall.WhyUnserved(r.Context(), f, x.DefinitionID); why != "" {
		remarks = append(remarks, why)
	}
	return &target{What: x.DefinitionID + " " + id, Remarks: remarks, sure: fmt.Sprint(sure, "@", time.Now().UnixMicro()), executions: []string{id},
		do: toAll(selection.Executions{}.Sending(f, kind, data, opts...), []store.Summary{x.Summary})}, nil
}
