// Package lookup answers the questions that a fleet has on its rare paths, and that are no part of the store's API. It only reads.
package lookup

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// The searches of the inbox.
type (
	Events    = tables.Events
	OfMany    = tables.OfMany
	Unstarted = tables.Unstarted
	Ref       = tables.Ref
)

// MaxGlance is the most that a glance can take.
const MaxGlance = tables.MaxGlance

// LastSeq is [tables.Inbox.LastSeq].
func LastSeq(ctx context.Context, s *store.Store) (int64, error) {
	return tables.Inbox{Store: s}.LastSeq(ctx)
}

// LastSeqAndSnapshot is [tables.Inbox.LastSeqAndSnapshot].
func LastSeqAndSnapshot(ctx context.Context, s *store.Store) (int64, record.Snapshot, error) {
	return tables.Inbox{Store: s}.LastSeqAndSnapshot(ctx)
}

// Execution is [tables.Executions.Raw].
func Execution(ctx context.Context, s *store.Store, id string) (tables.RawExecution, error) {
	return tables.Executions{Store: s}.Raw(ctx, id)
}

// Checkpoints is [tables.Checkpoints].
func Checkpoints[C ~tables.Checkpoint](ctx context.Context, s *store.Store, waiting []store.InboxEntry) ([]C, int, error) {
	return tables.Checkpoints[C](ctx, s, waiting)
}
