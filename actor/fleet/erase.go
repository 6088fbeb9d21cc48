package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/erasure"
	"github.com/quorate/quorate/internal/sql/cleanup"
)

// Erased counts what an erasure has removed: stored executions, with their descendants; events, timers and messages that
// waited or were parked, such as the one of a job that had not ended; and replies to calls.
type Erased struct{ Executions, Events, Replies int }

// Erase removes an execution in any phase, with its descendants. Their events, timers, undelivered messages, checkpoints,
// journals, streams, replies, timelines, labels and [Once] keys go too, also where no execution is stored. It returns nil once
// it finds nothing, also if there never was anything. docs/cleanup.md lists what remains.
//
// No cleanup and no compensation runs. Handlers that run are cancelled, and can store nothing. A parent that stays hears that
// its child was deleted, and a caller gets [ErrNoReply]. The erasure is recorded in the audit log.
//
// After any error, call it again to finish. The error matches [store.ErrConflict] if events keep arriving.
//
// A handler, job, step or publisher may erase its own execution, if it passes its context. That execution goes last, so it is
// there to try again after an error. Once the call has returned nil, the context has ended and nothing more is stored of it.
//
// Erase takes a fifth of the database's time. It works in passes until one finds nothing, and each pass goes through all due
// and parked events. A pass takes 10,000 ids, or up to 500,000 beside a large backlog. It holds them in memory, with their
// events and descendants.
//
// A descendant is missed if its link to the execution is gone: retention has removed its parent, and no stored execution names
// that parent by an id from Spawn. Erase it by its own id.
//
// Others may also use an id that was chosen for a descendant, as by [SpawnAs]. Then some of what is at that id stays:
//
//   - Their jobs, messages, children and stream entries stay.
//   - If the descendant is a job, so do the replies and Once keys. If it is a workflow's run, nothing tells whose those
//     are. They stay if there is any other sign that the id is shared.
//   - The descendant's labels, timeline and journal stay once another has reused the id. So do messages and children that do
//     not record which parent's child made them. A warning names such an id, in the log or from "quorate erase": erase it too.
//
// The name of a limit's group goes about two hours after its last use, but only while a worker with limits runs.
func (f *Fleet) Erase(ctx context.Context, id string) (Erased, error) {
	n, err := f.erasure(id, false).Audited(ctx, f.tables())
	return Erased(n), err
}

// ErasePrefix is [Fleet.Erase] for all ids that begin with a text. End that with a separator: "customer/1" also covers
// "customer/17". The empty prefix is refused.
//
// It finds the work that was enqueued with [Under], and all that this has enqueued with [EnqueueTo]. Other generated ids have
// no prefix. If the database may have any, the log says so once. Find them by their input, in the view quorate_jobs or with
// "quorate jobs", and give them to Erase.
func (f *Fleet) ErasePrefix(ctx context.Context, prefix string) (Erased, error) {
	n, err := f.erasure(prefix, true).Audited(ctx, f.tables())
	return Erased(n), err
}

// Erase is for the CLI, which writes the audit log itself.
func (b bridge) Erase(ctx context.Context, text string, prefix bool, w cleanup.Witness) (cleanup.Removed, error) {
	e := b.f.erasure(text, prefix)
	e.Witness = w
	return e.Run(ctx, b.f.tables())
}

func (f *Fleet) erasure(text string, prefix bool) *erasure.Erasure {
	return &erasure.Erasure{Operator: f.control, Target: erasure.Target{Text: text, Prefix: prefix}}
}
