package monitor

import (
	"context"
	"fmt"
	"net/http"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
)

// readRecord sets v.IsRecord, and reads the execution's messages in the outbox into v.Messages. It skips jobs and runs,
// which are not records and emit no messages.
func (r *request) readRecord(v *one) error {
	if v.Job != nil || v.Journal != nil {
		return nil
	}
	phase, err := hidden.Of(r.h.fleet).Operator().Records().PhaseOf(r.Context(), v.Execution)
	if err != nil {
		return err
	}
	v.IsRecord = phase != "" // Only an unfinished record that no worker handles has a phase here.
	// The application may lock or restrict its outbox. The rest of the page is still shown.
	if v.Messages, err = r.readMessages(tables.OutboxQuery{Execution: v.ID, Limit: pageSize}); err != nil {
		r.Hints = append(r.Hints, hint{Text: "The outbox cannot be read: " + errortext.Brief(err.Error())})
	}
	return nil
}

// namedRecord returns the record to delete. The confirmation is for one version of it.
func (r *request) namedRecord(*deed) (*target, error) {
	st := r.h.fleet.Store().Sync()
	x, err := st.Load(r.Context(), r.Get("id"))
	if err != nil {
		return nil, err
	}
	phase, err := hidden.Of(r.h.fleet).Operator().Records().PhaseOf(r.Context(), x)
	if err != nil {
		return nil, err
	}
	if phase == "" {
		return nil, &refusal{http.StatusConflict, x.ID + " has finished, or workers handle it. Nothing was changed."}
	}
	version := fmt.Sprint("version-", x.Version, "-", x.CreatedAt.UnixMicro()) // A new record may have the same id and version.
	if asked := r.Get("sure"); asked != "" && asked != version {
		return nil, &refusal{http.StatusConflict, x.ID + " has changed since you were asked. Nothing was changed."}
	}
	remove := func(ctx context.Context) (int, error) {
		if err := st.Delete(ctx, x); err != nil {
			return 0, err
		}
		return 1, nil
	}
	return &target{
		What:       x.DefinitionID + " " + x.ID,
		Remarks:    []string{fmt.Sprintf("It is deleted only if it still has version %d.", x.Version)},
		sure:       version,
		executions: []string{x.ID},
		do:         atOnce(remove),
	}, nil
}
