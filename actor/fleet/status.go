package fleet

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// Status describes the backlog and health of one definition. Each publisher has a Status too, named
// "publisher:" followed by its target.
type Status struct {
	// Backlog holds the definition's name and the counts of its waiting events and executions.
	store.Backlog
	// Processes is the number of processes that run the definition. Slots is how many of the definition's
	// [store.Slots] shards have an owner. A dead process is counted until its lease expires.
	Processes, Slots int
	// Paused reports whether [Fleet.Pause] has paused the definition.
	Paused bool
	// Resuming reports whether a pause has ended in the last seconds, and no worker has taken up the definition yet.
	Resuming bool `json:",omitempty"`
	// Full reports whether the database has recently rejected writes from a worker or from this process because
	// it is full.
	Full bool `json:",omitempty"`
	// Cleanup reports whether the removal of old rows is keeping up. This field and the following ones are set
	// only by [Fleet.Status], not by [Fleet.Inspect].
	Cleanup Cleanup `json:",omitzero"`
	// FailingSteps lists up to 20 workflow steps that are hung or being retried, hung steps first. Runs whose
	// step is being retried are also counted in Retrying.
	FailingSteps *FailingSteps `json:",omitempty"`
	// EndedLately is the number of executions that succeeded or failed in the last hour, up to the latest 200.
	// FailedLately is how many of those failed. Jobs that share an id are counted separately. If retention has
	// removed an execution, both counts exclude all executions that ended earlier than the removed one.
	EndedLately, FailedLately int `json:",omitempty"`
	// Jobs counts the definition's jobs by state. It is nil unless the definition is a [Job]. In a process that
	// has not registered the job, it is also nil until a worker with that job has started.
	Jobs *JobCounts `json:",omitempty"`
	// Limited lists the limits that are currently reached, and how many events wait in each group. It is set only
	// while events are late.
	Limited string `json:",omitempty"`
	// Stranded describes the workflow runs, jobs and other executions that no running version of the code can
	// continue. It is zero if there are none.
	Stranded StrandedRuns `json:",omitzero"`
	// Waits breaks down why events are waiting, which shows whether more workers would help.
	Waits Waits `json:",omitzero"`
	// StoreQueues counts the store's own rows that wait for your code. It covers the whole database, so it is the
	// same for each definition. [Status.Late] and [Status.Stuck] ignore it.
	StoreQueues StoreQueues `json:",omitzero"`
}

// Late returns how long the oldest due event has been waiting to be handled.
//
// An event does not count as waiting while its handler is running within its timeout. Nor does it count while
// an earlier event of its execution is in backoff. When the backoff ends, the events that queued up behind it
// count as late until they are handled.
func (s *Status) Late() time.Duration {
	if s.DueSince.IsZero() {
		return 0
	}
	return max(0, time.Since(s.DueSince))
}

// Stuck explains why the definition's events are not being handled: the definition is paused, the database is full,
// no process runs it, a handler hangs, or an event has waited for longer than the given duration. The first result
// is "" if none of these applies. The second result is additional information about the oldest event, such as its
// error, and may be "".
func (s *Status) Stuck(late time.Duration) (why, detail string) {
	failure, note := inboxrow.SplitNote(s.DueError)
	switch {
	case s.Paused:
		return "is paused", ""
	case s.Full:
		return "the database is full, and refuses writes", ""
	case s.Processes == 0 && !s.Resuming && s.Due.N+s.Retrying.N > 0:
		return "events are due, and no process runs it", ""
	case s.Late() > late, inboxrow.IsHung(note):
		why = "the oldest due event has waited for " + words.Short(s.Late())
		if s.Limited != "" && !inboxrow.IsHung(note) {
			return why, "limits are reached: " + s.Limited
		} else if note != "" {
			return why, "its handler is " + inboxrow.Describe(note)
		}
		detail, _, _ = strings.Cut(failure, "\n")
	}
	return why, detail
}

// Status returns the status of every definition in the database, sorted by name, including definitions that
// this process has not registered. It makes a few read-only queries, which stay cheap however many executions
// and events there are (see [store.Backlog]). It returns the same errors as [store.Store.List].
func (f *Fleet) Status(ctx context.Context) ([]Status, error) {
	all, err := f.standing(ctx)
	if err == nil && len(all) > 0 {
		err = f.lookAtTrouble(ctx, all)
	}
	if err != nil {
		return nil, err
	}
	return all, nil
}

// standing is Status without Cleanup.
func (f *Fleet) standing(ctx context.Context) ([]Status, error) {
	backlogs, err := tables.Inbox{Store: f.store.Sync()}.Backlogs(ctx, f.process.Log)
	if err != nil {
		return nil, err
	}
	paused, resuming, err := f.process.Pauses(ctx)
	if err != nil {
		return nil, err
	}
	shares, err := coordination.LookAtSlots(ctx, f.store.Sync().Engine(), record.SlotsPrefix)
	if err != nil {
		return nil, err
	}
	isFull, err := f.lookWhetherFull(ctx)
	if err != nil {
		return nil, err
	}
	for slots := range shares {
		backlogs = append(backlogs, store.Backlog{DefinitionID: record.DefinitionOf(slots)})
	}
	for _, name := range paused {
		backlogs = append(backlogs, store.Backlog{DefinitionID: name})
	}
	all, listed := make([]Status, 0, len(backlogs)), map[string]bool{record.SettingsID: true}
	for _, b := range backlogs {
		if name := b.DefinitionID; !listed[name] {
			share := shares[record.SlotsOf(name)]
			listed[name], all = true, append(all, Status{Backlog: b, Processes: share.Processes, Slots: share.Taken, Paused: slices.Contains(paused, name), Full: isFull})
			all[len(all)-1].Resuming = share.Processes == 0 && !slices.Contains(paused, name) && slices.Contains(resuming, name)
		}
	}
	slices.SortFunc(all, func(a, b Status) int { return strings.Compare(a.DefinitionID, b.DefinitionID) })
	return all, nil
}

// Inspection is a detailed report on one execution. See [Fleet.Inspect].
type Inspection struct {
	// Execution is the stored record, or nil if none has been stored yet.
	Execution *store.Execution
	// Phase is queued (see [StatusQueued]), running, suspended, halted (by a parked event) or finished. It is
	// cancelling while a request from [Fleet.Cancel] is waiting. It is empty if the id only has events that
	// cannot create the execution. For an unfinished typed record that no worker handles, it is record or expired.
	//
	// For the state of a job, use the Job field instead. An id with a parked job stays in the phase queued even
	// after a later job at that id has ended.
	Phase string `json:",omitempty"`
	// Job is the result of [Method.Info] if the execution is a job. A process that has not registered the definition
	// cannot always tell, so it treats any execution with a pending [Start] event as a job.
	Job *JobInfo `json:",omitempty"`
	// Why explains in a few sentences what the execution is waiting for, or how it ended.
	Why string
	// Definition is the status of the execution's definition.
	Definition Status
	// Waiting lists the execution's pending events and timers in the order in which they will be handled,
	// followed by its parked events. It includes published messages that are not yet delivered, which have the
	// publisher's name as their definition.
	Waiting []store.InboxEntry
	// MoreWaiting reports whether Waiting may be incomplete. Waiting holds up to 1,000 parked events, 1,000
	// delayed events and 1,000 other events.
	MoreWaiting bool `json:",omitempty"`
	// Timers lists the timers that your own commits have set with [store.Commit.Timers], earliest first. A fleet does
	// not fire these. MoreTimers reports whether there are more than the 1,000 that are listed.
	Timers     []StoreTimer `json:",omitempty"`
	MoreTimers bool         `json:",omitempty"`
	// Children lists the execution's children and further descendants, up to 100 in total. A direct child that has
	// not started has the status pending. Further descendants are listed only once they have started.
	Children []Relative
	// MoreChildren reports whether Children is incomplete.
	MoreChildren bool
	// Checkpoints lists up to 20 checkpoints of the events in Waiting: first cursors and then results, newest
	// first. MoreCheckpoints is the number of checkpoints that were omitted.
	Checkpoints     []CheckpointSummary `json:",omitempty"`
	MoreCheckpoints int                 `json:",omitempty"`
	// Replies lists up to ten of the execution's stored replies to calls, latest expiry first. Inspect searches only
	// a limited number of replies, so it may miss the latest ones if the execution has more than a thousand.
	Replies []store.Reply `json:",omitempty"`
	// Stream holds the last 20 entries of the execution's stream. See [Emit].
	Stream []Entry[json.RawMessage] `json:",omitempty"`
	// Journal holds up to 200 journal entries if the execution is a workflow run. See [Fleet.Journal].
	Journal *Journal `json:",omitempty"`
}

// Restarts reports whether the execution has finished and its id is about to be reused (see [WithReuse]).
// That is the case if an event that starts a new execution at the id is waiting, running or parked.
func (in *Inspection) Restarts() bool {
	x := in.Execution
	reusable := x != nil && x.Status.Finished() && record.IsReusable(x)
	return reusable && slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return lifecycle.MayRestart(x, &e) })
}

// Relative is a node in the tree of descendants in [Inspection.Children]: a child execution and its own children.
type Relative struct {
	store.Summary
	Children []Relative
}

// Inspect returns a detailed report on an execution, including what it is waiting for. It makes several
// read-only queries. The error matches [store.ErrNotFound] if the id has neither an execution nor a waiting
// event. See [Fleet.Status] for the other errors.
func (f *Fleet) Inspect(ctx context.Context, id string) (*Inspection, error) {
	all, err := f.standing(ctx)
	if err != nil {
		return nil, err
	}
	names, err := f.backlogsFor(ctx, id, all)
	if err != nil {
		return nil, err
	}
	in := &Inspection{}
	// In this order, an event that creates the execution meanwhile is not missed.
	if in.Waiting, err = f.store.Sync().Waiting(ctx, id, names...); err != nil {
		return nil, err
	}
	served := standing.Served{Store: f.store.Sync()}
	for i := range in.Waiting {
		if err := served.Correct(ctx, &in.Waiting[i]); err != nil {
			return nil, err
		}
	}
	x, missing := f.store.Load(ctx, id).Await(ctx)
	if missing == nil {
		in.Execution = x
	} else if !errors.Is(missing, store.ErrNotFound) {
		return nil, missing
	}
	if in.Execution == nil && !slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return e.Event.Kind != record.WakeKind }) {
		return nil, missing
	}
	if in.Checkpoints, in.MoreCheckpoints, err = lookup.Checkpoints[CheckpointSummary](ctx, f.store.Sync(), in.Waiting); err != nil {
		return nil, err
	}
	if in.Replies, err = replies.Latest(ctx, f.store.Sync(), id); err != nil {
		return nil, err
	}
	if err := f.inspectStream(ctx, in, id); err != nil {
		return nil, err
	}
	room := 100
	if in.Children, in.MoreChildren, err = f.relatives(ctx, id, &room); err != nil {
		return nil, err
	}
	var name string
	name, in.Phase = f.queued.PhaseOf(x, in.Waiting)
	ofRecord, err := f.control.Records().PhaseOf(ctx, x)
	if err != nil {
		return nil, err
	}
	in.Phase = cmp.Or(ofRecord, in.Phase)
	in.Job = f.inspectJob(name, in)
	var waits childWaits
	if x != nil && !x.Status.Finished() {
		if waits, err = f.inspectChildren(ctx, in, room); err != nil {
			return nil, err
		}
	}
	in.Definition.DefinitionID = name
	if i := slices.IndexFunc(all, func(s Status) bool { return s.DefinitionID == name }); i >= 0 {
		in.Definition = all[i]
	}
	var limits, parked string
	if len(in.Waiting) > 0 {
		if limits, err = permitdb.Describe(ctx, f.store.Sync(), name); err != nil {
			return nil, err
		}
	}
	run, err := f.readRun(ctx, in.Execution)
	if err != nil {
		return nil, err
	} else if run != nil {
		if in.Definition.Processes == 0 {
			at := record.PositionIn(x)
			if err := served.CorrectStep(ctx, name, &at); err != nil {
				return nil, err
			}
			run.hasNoWorker = at.State == record.StepWaiting
		}
		in.Journal, parked = run.journal(inspectedEntries), replies.DescribeParked(ctx, f.store.Sync(), x, run.entries)
	}
	obstacle, err := f.describeObstacle(ctx, in)
	if err != nil {
		return nil, err
	}
	doubt, err := f.inspectTimers(ctx, in)
	if err != nil {
		return nil, err
	}
	in.Why = in.why(waits, limits, run) + f.describeExpiry(x) + doubt + obstacle + describeAttemptsLeft(x) + parked + describeSchedules(x) + describeVersion(x)
	if in.MoreWaiting = mayBeCut(in.Waiting); in.MoreWaiting {
		in.Why += " More events may wait: 1,000 at most are listed of the due, the delayed and the parked ones."
	}
	return in, nil
}

// backlogsFor returns the definitions whose due events are searched for those of an execution. If it is stored, the
// long backlogs of other definitions do not concern it.
func (f *Fleet) backlogsFor(ctx context.Context, id string, all []Status) (names []string, _ error) {
	x, err := f.store.Load(ctx, id).Await(ctx)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return nil, err
	}
	for _, s := range all {
		name := s.DefinitionID
		mayConcern := x == nil || name == x.DefinitionID || strings.HasPrefix(name, record.PublisherPrefix)
		if mayConcern || !s.Due.More {
			names = append(names, name)
		}
	}
	return names, nil
}

// relatives returns the children of an execution, and theirs, while there is room.
func (f *Fleet) relatives(ctx context.Context, id string, room *int) (out []Relative, more bool, err error) {
	if *room == 0 {
		return nil, true, nil
	}
	page, err := f.store.List(ctx, store.ListQuery{ParentID: id, Limit: *room}).Await(ctx)
	if err != nil {
		return nil, false, err
	}
	*room -= len(page.Items)
	more = page.Next != ""
	for _, child := range page.Items {
		r := Relative{Summary: child}
		deeper := false
		if *room > 0 {
			if r.Children, deeper, err = f.relatives(ctx, child.ID, room); err != nil {
				return nil, false, err
			}
		}
		more = more || deeper
		out = append(out, r)
	}
	return out, more, nil
}

// describeEnd says how the stored execution has finished.
func (in *Inspection) describeEnd(run *storedRun) string {
	x := in.Execution
	switch {
	case x.Status == store.StatusFailed:
		return sentence("It has failed", x.Error) + run.prospects(in.Waiting)
	case x.Status == store.StatusCancelled:
		return sentence("It was cancelled", strings.TrimPrefix(x.Outcome, "cancelled"))
	case run != nil, x.Outcome == record.Done:
		return "It is done."
	}
	return sentence("It is done", x.Outcome)
}

// describeUnapplied follows the end of an execution, and names the first of the application's events that it has left parked.
func (in *Inspection) describeUnapplied() string {
	for _, e := range in.Waiting {
		if e.DefinitionID == in.Execution.DefinitionID && lifecycle.IsParkedMessage(&e) {
			return fmt.Sprintf(" The event %q (no. %d) %s.", words.Kind(&e), e.Seq, control.DescribeUnapplied(in.Execution, &e))
		}
	}
	return ""
}

// childWaits is why a parent waits for its children.
type childWaits struct {
	running    int
	stuck      *store.InboxEntry // an event that holds up a child, or nil
	heldUp     *store.Summary    // a child that a step holds up, or nil
	unreported []record.Child    // ends that the parent has missed
}

// inspectChildren looks at the children that have not finished, and adds those that have not handled
// their first event while there is room.
func (f *Fleet) inspectChildren(ctx context.Context, in *Inspection, room int) (w childWaits, err error) {
	x := in.Execution
	s := effects.New(ctx, f.store.Sync(), x)
	running, err := s.Family.FirstRunning(0, len(in.Children)+room+control.CheckedChildren, nil)
	if err != nil {
		return w, err
	}
	var unlisted []Relative
	for _, row := range running {
		if !slices.ContainsFunc(in.Children, func(c Relative) bool { return c.ID == row.ID }) {
			unlisted = append(unlisted, Relative{Summary: store.Summary{ID: row.ID, DefinitionID: row.Child.RootPath, Status: store.StatusPending, ParentID: x.ID}})
		}
	}
	all := slices.Concat(in.Children, unlisted)
	if !in.MoreChildren { // then the others have not started
		in.Children, in.MoreChildren = append(in.Children, unlisted[:min(len(unlisted), room)]...), len(unlisted) > room
	}
	if w.stuck, err = f.stuck(ctx, all); err != nil {
		return w, err
	}
	if w.heldUp = heldUp(in.Children); w.heldUp == nil && in.MoreChildren {
		if w.heldUp, err = standing.HeldUpChild(ctx, f.store.Sync(), x.ID); err != nil {
			return w, err
		}
	}
	if w.running = s.Running(); w.running == 0 { // another service may have spawned some
		w.running = len(slices.DeleteFunc(all, func(c Relative) bool { return c.Status.Finished() }))
		return w, nil
	}
	if w.unreported, err = f.control.Unreported(ctx, x, running[:min(len(running), control.CheckedChildren)]); len(w.unreported) > 0 {
		if now, err := f.store.Load(ctx, x.ID).Await(ctx); err != nil || now.Version != x.Version {
			w.unreported = nil // it may have heard of them meanwhile
		}
	}
	return w, err
}

// stuck returns an event that has failed and holds up one of the first few children that have not
// finished, or of theirs; nil if there is none.
func (f *Fleet) stuck(ctx context.Context, children []Relative) (*store.InboxEntry, error) {
	for asked := 0; len(children) > 0 && asked < 10; children = children[1:] {
		c := children[0]
		children = append(children, c.Children...)
		if c.Status.Finished() {
			continue
		}
		asked++
		waiting, err := hidden.Of(f.store.Sync()).WaitingInFront(ctx, c.ID, c.DefinitionID)
		if err != nil {
			return nil, err
		}
		for i := range waiting {
			if e := &waiting[i]; e.DefinitionID == c.DefinitionID && (e.Parked || e.Attempts > 0) {
				return e, nil
			}
		}
	}
	return nil, nil
}

// why says why an execution does not move. run is nil unless it has a journal.
func (in *Inspection) why(children childWaits, limits string, run *storedRun) string {
	x, name := in.Execution, in.Definition.DefinitionID
	if x != nil && x.Status.Finished() && !in.Restarts() {
		return in.describeEnd(run) + in.describeUnapplied()
	}
	if in.Phase == record.Record || in.Phase == record.Expired {
		return in.describeRecord()
	}
	var next, parked *store.InboxEntry
	var note string // of the handler that runs
	job := lifecycle.NextJob(name, x, in.Waiting, time.Now())
	for i := range in.Waiting {
		e := &in.Waiting[i]
		switch _, running := inboxrow.SplitNote(e.Error); {
		case e.DefinitionID != name: // a message, which holds up nothing
		case e.Parked && in.Job != nil && parked != nil && parked == job: // The explanation is about the same job as in.Job.
		case e.Parked:
			parked = e
		case next == nil, running != "":
			next, note = e, running
		}
	}
	hasParkedStart := parked != nil && parked.Event.Kind == record.StartKind
	isPassedJob := hasParkedStart && lifecycle.IsSuperseded(x, parked)
	hasEndedJob := in.Job != nil && !jobrows.State(in.Job.State).IsOpen()
	if isPassedJob && hasEndedJob {
		return in.describeEnd(run) + " " + sentence("An earlier job at its id is parked", parked.Error)
	}
	now := time.Now()
	due := next != nil && !next.At.After(now)
	var why []string
	say := func(format string, args ...any) { why = append(why, fmt.Sprintf(format, args...)) }
	position := run.position()
	runParked := run != nil && run.isParked()
	switch {
	case in.Definition.Paused:
		say("Its definition is paused.")
	case in.Definition.Full && due:
		say("The database is full, and refuses writes.")
	case runParked && next != nil && record.IsHaltedBy(x, next):
		say("A retry waits for a process to take it.")
	case runParked && in.Journal.RetryFrom != "":
		return position // the suspension and the parked event would only repeat its error
	case runParked:
		reason, _ := record.HaltReason(x)
		return sentence("It is parked", reason)
	case x != nil && x.Status == store.StatusSuspended:
		say("%s", sentence("It is suspended", x.Error))
	case due && describeStranded(next) != "":
		return describeStranded(next)
	case due && isLeftByAll(next) && note == "":
		if record.ReasonIn(next.Error) == record.Unhandled {
			say("No process that runs %s knows events of the kind %q. What is behind it waits; if that kind is a mistake, discard event %d.", name, words.Kind(next), next.Seq)
		} else {
			say("%s", sentence("No process has taken "+in.asObject(next), next.Error))
		}
	case due && next.RetryAt.After(now) && next.Attempts == 0:
		say("Its handler has put %s off until %s.", in.asObject(next), clockTime(next.RetryAt))
	case due && next.RetryAt.After(now):
		say("%s", sentence(fmt.Sprintf("%s has failed %s, and is tried again at %s", in.asSubject(next), times(next.Attempts), clockTime(next.RetryAt)), next.Error))
	case due && in.Definition.Resuming:
		say("Its definition has just been unpaused. Workers take a few seconds to notice.")
	case due && in.Definition.Processes == 0:
		say("No process runs %s.", name)
	case due && note != "" && in.isJobItself(next):
		say("It is %s.", inboxrow.Describe(note))
	case due && note != "":
		say("The handler of the event %q is %s.", words.Kind(next), inboxrow.Describe(note))
	case due:
		say("%s is due, and waits for its turn.", in.asSubject(next))
		if limits != "" {
			say("Limits of %s that are reached: %s.", name, limits)
		}
	}
	if next != nil && lifecycle.IsExhausted(next) {
		say("%s", sentence("It has gone to the OnFailure handler after it had failed "+times(next.ExhaustedAfter), next.ExhaustedBy))
	}
	// Jobs go on without a parked one, so that is not why they wait.
	hasWaitingJob := next != nil && in.Job != nil && in.Job.State != JobParked
	if hasParkedStart && hasWaitingJob {
		if !due {
			say("It is due at %s.", clockTime(next.At))
		}
		say("%s", sentence("Another job at its id is parked", parked.Error))
	} else if parked != nil {
		say("%s", sentence(fmt.Sprintf("%s was parked after it had failed %s", in.asSubject(parked), times(parked.Attempts)), parked.Error))
	}
	if len(why) > 0 {
		return strings.TrimSpace(position + " " + strings.Join(why, " "))
	}
	running, stuck := children.running, children.stuck
	switch {
	case position != "":
		say("%s", position)
	case next != nil && next.Name != "":
		say("It waits for its timer %q at %s, or for an event before.", next.Name, clockTime(next.At))
	case next != nil && in.isJobItself(next):
		say("It is due at %s.", clockTime(next.At))
	case next != nil:
		say("It waits for the event %q, which is due at %s, or for one before.", words.Kind(next), clockTime(next.At))
	case running == 0 && len(in.Timers) == 0:
		say("It waits for an event, and none is on its way.")
	}
	if len(in.Timers) > 0 {
		say("%s", in.Timers[0].describe())
	}
	if running > 0 {
		say("Children of it that have not finished: %d.", running)
	}
	if len(children.unreported) > 0 {
		say("Its child %s has ended or was deleted without telling it; resume this execution to let it hear of that.", children.unreported[0].ID)
	}
	if it := children.heldUp; it != nil {
		say("%s", sentence("Its child "+it.ID+" is "+it.Error, ""))
	}
	if stuck != nil {
		does := "has failed"
		if stuck.Parked {
			does = "was parked after it had failed"
		}
		say("%s", sentence(fmt.Sprintf("The event %q of %s %s %s %s", words.Kind(stuck), stuck.DefinitionID, stuck.ExecutionID, does, times(stuck.Attempts)), stuck.Error))
	}
	return strings.Join(why, " ")
}

// isJobItself reports whether an event is the start of a job, which nobody who has sent one knows as an event.
func (in *Inspection) isJobItself(e *store.InboxEntry) bool {
	return in.Job != nil && e.Event.Kind == record.StartKind
}

// asSubject and asObject return what a sentence calls an event.
func (in *Inspection) asSubject(e *store.InboxEntry) string {
	if in.isJobItself(e) {
		return "It"
	}
	return fmt.Sprintf("The event %q", words.Kind(e))
}

func (in *Inspection) asObject(e *store.InboxEntry) string {
	if in.isJobItself(e) {
		return "it"
	}
	return fmt.Sprintf("the event %q", words.Kind(e))
}

// isLeftByAll reports whether an event was passed on with a reason, and no process has taken it since.
func isLeftByAll(e *store.InboxEntry) bool {
	untried := e.Attempts == 0 && e.RetryAt.IsZero()
	return e.Passed && untried && e.Error != ""
}

func times(n int) string {
	if n == 1 {
		return "once"
	}
	return fmt.Sprintf("%d times", n)
}

func clockTime(t time.Time) string { return t.UTC().Format("15:04:05 MST on 2 January") }

// sentence ends one, with the first line of a reason if there is any.
func sentence(text, reason string) string {
	const longReason = 1000
	if reason, _, _ = strings.Cut(reason, "\n"); reason != "" {
		text += ": " + errortext.Shorten(reason, longReason)
	}
	return strings.TrimSuffix(text, ".") + "."
}
