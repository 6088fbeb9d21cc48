package tables

import (
	"context"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Forms remembers the forms of the web UI that have been submitted, so that no other process carries them out again.
//
// Each form is a row of quorate_replies, which expires like any reply. It holds none of the form's fields.
type Forms struct{ Store *store.Store }

const formsID = "quorate/forms"

// Claim reports whether no other owner has claimed a form. All claims of one form must name the same expiry. An owner may
// repeat its claim, for example after an unknown outcome.
func (t Forms) Claim(ctx context.Context, form, owner string, expires time.Time) (isOwn bool, _ error) {
	const sql = `INSERT INTO quorate_replies(execution_id,call_id,expires,data) VALUES(?1,?2,?3,?4)` +
		` ON CONFLICT(execution_id,call_id,expires) DO UPDATE SET data=excluded.data WHERE quorate_replies.data=excluded.data`
	data, _ := json.Marshal(map[string]string{"owner": owner}) // strings always encode
	args := []engine.Value{engine.Text(formsID), engine.Text(form), engine.Int(expires.UnixMilli()), engine.Text(string(data))}
	results, err := t.Store.Engine().Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{{Name: "claim form", SQL: sql, Args: args}})
	if err != nil {
		return false, err
	}
	return len(results) == 1 && results[0].RowsAffected > 0, nil
}
