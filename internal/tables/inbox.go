package tables

import (
	"context"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Inbox is quorate_inbox, the events that wait.
type Inbox struct{ Store *store.Store }

// TryWrite changes nothing, but fails unless this process may write to the table.
func (t Inbox) TryWrite(ctx context.Context) error {
	_, err := t.Store.Engine().Exec(ctx, []engine.Statement{{SQL: "DELETE FROM quorate_inbox WHERE 1=0"}})
	return err
}
