//go:build extra

package sim

import (
	"encoding/json"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var mutate = flag.Bool("mutate", false, "build the simulation with each known fault, and expect it to fail")

type fault struct{ name, file, right, wrong string }

// faults are put into the scheduler one at a time. The first five are faults that it once had.
var faults = []fault{
	{"a timer that is set again during a read is taken for the stopped one", "sched/feed/own_sends.go",
		"			if isDeliverable {", `			if _, stopped := f.staleDuringRead[executionKey{e.DefinitionID, e.ExecutionID}]; isDeliverable && !(stopped && e.Name != "") {`},
	{"a timer that is stopped behind a gap fires", "sched/feed/own_sends.go", `f.sink.Put(e, e.Name != "")`, "f.sink.Put(e, false)"},
	{"numbers that become visible late are skipped", "sched/feed/scan.go", "if !f.Concurrent {", "if true {"},
	{"mailboxes in backoff take the room of others", "sched/memory.go", "return d.runnableCount() +", "return d.inState[blocked] + d.runnableCount() +"},
	{"guests take no lock", "sched/attempt/sharing.go", "if !a.Task.NeedsLock && !a.events[0].Passed {", "if true {"},
	{"no handler runs", "sched/fairness.go", "c.hasRoomToCommit(d)", "false"},
	{"a page of large events is taken for the last", "sched/feed/scan.go", "page.withholdsRows || !res.hasMore", "len(page.rows) < f.Page"},
	{"a sweep ends at a page of large events", "sched/feed/sweep.go", "case res.hasMore:", "case len(res.rows) == f.Page:"},
	{"a handover delegates nothing", "sched/attempt/sharing.go", "row.Passed = true", "row.Passed = false"},
	{"a read brings back a stopped timer", "sched/feed/feed.go", "f.sink.Put(new(*e), isStale)", "f.sink.Put(new(*e), isStale && false)"},
	{"a read takes an execution for new that a task has stored meanwhile", "sched/feed/feed.go", "wasUnstored && !wasWritten && !isStale", "wasUnstored && (wasWritten || !isStale)"},
	{"a turn goes on without a worker", "sched/yield.go", "c.setState(t.mailbox, resuming)", "c.resumeWithWorker(t)"},
	{"a definition never counts a handler as ended", "sched/cpu_admission.go", "cpu.countHandlers(m.slot.def, -1)", "cpu.handlers--"},
	{"the end of a long transaction goes unnoticed", "sched/feed/watermark.go", "f.live.rewind(s.rowsAbove)", ""},
	{"the watermark waits for no writer", "sched/feed/watermark.go", "pendingWatermark{highestSeq, p.Writers, now}", "pendingWatermark{highestSeq, nil, now}"},
	{"a probe that lists no writers moves the watermark", "sched/feed/read.go", "Writers: r.listsWritersBefore, ", ""},
	{"a sweep leaps over timers that it has not read", "sched/feed/sweep.go", "At: w.lastPassBegan}", "At: w.passUntil}"},
	{"a sweep leaps over delegated events", "sched/feed/sweep.go", "&store.InboxEntry{Passed: true}", "&store.InboxEntry{Passed: true, Seq: 1 << 60}"},
	{"a rollback goes unnoticed", "sched/feed/audit.go", `if reason == "" {`, "if true {"},
	{"a head that asks keeps the worker that a woken one needs", "sched/pool.go", "c.isExhausted(p) || len(p.woken) > 0", "c.isExhausted(p)"},
	{"permits of other processes are not counted", "sched/permit/ledger.go", "free -= a.Held", ""},
	{"a rate is not shared", "sched/permit/rate.go", "first := max(l.Next, ", "first := max(0, "},
	{"owners keep the front of their queues", "sched/shared_queue_offers.go", "c.startOfferTasks(d, chosen)", "chosen = nil"},
	{"the line is not sorted", "sched/queue_order.go", "l.firstUnsorted = m\n", "_ = m\n"},
	{"a gate keeps its head whatever comes", "sched/queue_order.go", "c.passGateTurnToNext(g.head)", "_ = g"},
	{"a claim takes no lock", "sched/attempt/attempt.go", "a.lockAndReload(a.Task.Events)", "a.loadEventsAndState(a.Task.Events)"},
	{"nobody tries an offer again whose thief has died", "sched/mailbox.go", "{5 * time.Second, 5 * time.Second, 5 * time.Second}", "{time.Hour, time.Hour, time.Hour}"},
	{"a job passes a backlog without the earlier ones of its id", "sched/feed/express.go", "append(seqs, startsOfExecution...)", "append(seqs, x.rows[i].Seq)"},
	{"the priority of a send does not count", "sched/delivery.go", "	info.priority = record.PriorityOf(&e.Event)\n", ""},
	{"a job that has ended waits for a worker", "sched/housekeeping.go", " || m.ending == Ended", ""},
	{"a cleanup waits for its turn", "sched/fairness.go", "(best == noLevel || !c.cleanupWentLast)", "best == noLevel"},
	{"waste: a pool asks again while its permit waits for a worker", "sched/permit_requests.go", " && len(p.woken) == 0", ""},
	{"waste: a pass of several pages begins again at once", "sched/feed/scan.go", "foundNewEvent, page.withholdsRows)", "foundNewEvent, page.withholdsRows || !page.endsPass)"},
	{"waste: rows that are read again count as a flood", "sched/feed/scan.go", "f.caughtUpTo[b.definition] = b.passLimit", ""},
	{"waste: timers stay with a full machine", "sched/shared_queue_offers.go", "return isReplaceableTimer(e)", "return isReplaceableTimer(e) || isTimerRow(e)"},
	{"waste: what was put off stays with a full machine", "sched/shared_queue_offers.go", `return e.Name != "" &&`, `return e.Attempts == 0 && !e.RetryAt.IsZero() || e.Name != "" &&`},
	{"waste: a large machine offers no retries", "sched/steal.go", "if hasRoom &&", "if hasRoom && m.events.Head().NotBefore <= m.events.Head().Since &&"},
	{"crashes are not counted", "sched/attempt/marks.go", "row.Crashes += weight", "_ = weight"},
	{"a fallback is never given up", "sched/attempt/failure.go", "f.HasFallback && e.ExhaustedAfter == 0", "f.HasFallback"},
	{"a refused statement fails the first event of its commit", "sched/attempt/attempt.go", "case len(events) > 1:", "case false:"},
	{"an outage during a checkpoint costs an attempt", "sched/attempt/failure.go", "if f.Kind == Unreachable {", "if false {"},
	{"a tick is parked although the next one is not stored", "sched/attempt/failure.go", "BeforePark(e, f); err != nil {", "BeforePark(e, f); false {"},
}

// stormFaults are in code for which this package has models. TestJobsInAStorm has to find them.
var stormFaults = []fault{
	{"the statements of a repeated commit are applied", "../../../internal/sql/plan/application.go", "if guard.Text != nil {", "if false {"},
	{"calls with different keys share a reply", "../caller.go", "a.Kind, s.once))", `a.Kind, ""))`},
	{"a reply expires before its key", "format/record/meta.go", "meta == onceCall &&", `meta == "never" &&`},
	{"stored checkpoints are not read", "executor/invoke/checkpoints.go", "cp.noteStored(c)", "_ = c"},
	{"a replaced schedule keeps its tick", "effects/schedule.go", "\ts.stop(name)\n", ""},
	{"a replayed tick sets another", "effects/schedule.go", "!ok || c.Key != e.Event.ID", "!ok"},
}

// lifecycleFaults are about what events mean. The fleet has had them, and package model has to find them.
var lifecycleFaults = []fault{
	{"retention takes a job that was sent after Terminate", "../../../internal/sql/cleanup/retention.go", "v.due || v.restarts || v.sent && r.Reuse", "false"},
	{"a replay revives a cancelled job", "format/record/history.go", "if !facts.HasWithdrawn(x.History) ||", "if e.Parked || e.Replayed || !facts.HasWithdrawn(x.History) ||"},
	{"Cancel cuts OnJobFailure short", "executor/handlers/executor.go", "job != nil && lifecycle.IsExhausted(job)", "false && lifecycle.IsExhausted(job)"},
	{"DoAll deletes what runs", "admin/control/parent.go", "err == nil && onlyOver", "false"},
	{"a child whose start is parked has no parent", "executor/handlers/parking.go", "return ex.storeChildWithParent(e)", "return nil"},
	{"Terminate ends a periodic job for good", "executor/handlers/verdicts.go", "if ex.def.Periodic &&", "if false &&"},
	{"ticks behind a parked one are lost", "effects/schedule.go", "NextTick(c.Expr, c.Zone, until)", "NextTick(c.Expr, c.Zone, notBeforeNow(until))"},
	{"a stray is dropped", "rules/lifecycle/parking.go", "case r.DropStrays || needsNoOperator:", "case true || needsNoOperator:"},
	{"a repeated start is parked", "rules/lifecycle/parking.go", " || s.Event.Kind == record.StartKind", ""},
	{"an event that is out of attempts is overtaken", "rules/lifecycle/parking.go", "cause == OutOfAttempts && !standsAlone", "false && !standsAlone"},
	{"a permanent error halts", "rules/lifecycle/parking.go", "cause == OutOfAttempts && !standsAlone", "!standsAlone"},
	{"a debounced payload waits for a failing one", "../debounce.go", "s.to.Postpone(", "s.After("},
}

// featureFaults are in what handlers, jobs and runs can do. Package model has to find them too.
var featureFaults = []fault{
	{"a run gets no reply", "executor/handlers/commit.go", "replies.Forward(&ex.batch.commit, ex.batch.events)", "_ = replies.Forward"},
	{"a job that a run has called is parked", "executor/handlers/given_up_jobs.go", "case isCalled:", "case isCalled && false:"},
	{"a child's permanent error does not reach its parent", "executor/handlers/given_up_jobs.go", "&& record.StartsChild(e)", "&& false"},
	{"a parent cancels others at its child's id", "rules/lifecycle/cancel.go", "case !record.Cancels(&c.Request.Event, c.Parent.Value):", "case false:"},
	{"a replay writes and publishes again", "../flow/effect.go", "o.State == runlog.Done || ", ""},
	{"what a run shows is not stored", "../flow/show.go", "return m.turn.Journal.Show(turn.Input{JSON: value, Shape: record.ShapeOf(*r.shown)})", "_, _ = value, record.ShapeOf(*r.shown); return nil"},
	{"a question that is too late is too early", "../flow/answer.go", "m.log.named[runlog.Name(runlog.Answer, question, 1)] != nil", "false"},
	{"what code sends carries no values", "effects/step.go", "record.SetValues(&e, record.ValuesOf(&s.Event))", ""},
	{"the attempts in a stream look alike", "executor/invoke/emit.go", "s.value = stream.NewToken()", `s.value = "same"`},
	{"a follower misses that its stream is gone", "data/stream/read.go", "*p = page{gap: true}", "*p = page{}"},
	{"a unique job leaves its last duplicate", "executor/handlers/unique.go", "s.Commit.Take(duplicate)", ""},
	{"a run that continues is not woken", "../flow/continue.go", "Wake: time.Now().UnixMicro()", "Wake: 0 * time.Now().UnixMicro()"},
	{"an erasure leaves children", "erasure/children.go", "v.whole, v.listed = true, true", "_ = v"},
	{"Check takes Show for a fault", "../flow/check.go", "Show(turn.Input) error     { return nil }", "Show(turn.Input) error { return errNoWorkflow }"},
}

// crowdFaults show only where workers are scarce, or events come from another process. Package model has to find them too.
var crowdFaults = []fault{
	{"crowd: what is loaded ahead is taken for new", "sched/prefetch.go", "&Prefetch{Execution: m.id,", `&Prefetch{Execution: m.id + "?",`},
	{"crowd: a read takes every execution for new", "sched/feed/feed.go", "f.deliverRow(e, wasUnstored)", "f.deliverRow(e, wasUnstored || true)"},
	{"crowd: a run that has lent its worker does not get it back", "sched/yield.go", "c.emit(Effect{Action: Proceed, Task: t})", "c.emit(Effect{Action: Cancel, Task: t})"},
}

// metamorphicFaults change a result only under a disturbance. The fleet has had them, and its manual described most.
var metamorphicFaults = []fault{
	{"metamorphic: a checkpoint skips work whose writes are gone", "rules/requestlog/log.go", "requests = append(requests, e.Request)", "l.pending = nil\n\t\t\treturn nil"},
	{"metamorphic: the reply to a call that has waited is stored alone", "../flow/answer.go",
		"m.answering = true", "if e.Event.ID != m.eventID {\n\t\treturn m.save()\n\t}\n\tm.answering = true"},
	{"metamorphic: old code misses a marker behind an added step", "../flow/guess_marker.go", "return !r.mayReach(marker)",
		"before := r.m.log.neighbour(marker, -1)\n\treturn (before == nil || r.declared[before.Name] != nil) && !r.mayReach(marker)"},
	{"metamorphic: a mended event comes after later ones", "rules/lifecycle/parking.go", "cause == OutOfAttempts && !standsAlone", "false && !standsAlone"},
	{"metamorphic: a busy run refuses a call", "../flow/waiting.go", "case m.isClosing():", "case true:"},
	{"metamorphic: a read takes every execution for new", "sched/feed/feed.go", "f.deliverRow(e, wasUnstored)", "f.deliverRow(e, wasUnstored || true)"},
	{"metamorphic: a step that has got no worker is done", "../flow/execute.go", "m.log.set(o.Entry, runlog.Waiting)\n\t\t}\n\t\treturn nil", "m.log.succeed(o.Entry, nil)\n\t\t}\n\t\treturn nil"},
}

// defaultFaults lose or repeat a payment after an outage or a deployment. The tests of package flow have to find them.
var defaultFaults = []fault{
	{"default: an outage fails a step", "../flow/execute.go", "e.Kind == runlog.Step && p.HasDefaultAttempts", "false"},
	{"default: an outage fails a called job", "executor/handlers/given_up_jobs.go", "!ex.def.Policy.HasDefaultAttempts", "true"},
	{"default: a renamed input is read as zero", "format/record/payload.go", `if p.Shape == "" {`, "if true {"},
	{"default: foreign JSON is taken for a renamed input", "format/record/payload.go", `if p.Shape == "" {`, "if false {"},
	{"default: a renamed state begins again", "../state.go", "err != nil || stored == memo", "true"},
}

// orderFaults and deploymentFaults are some of those again, for the model and for the generated programs.
var orderFaults = []fault{
	{"an outage refunds an order", "../flow/execute.go", "e.Kind == runlog.Step && p.HasDefaultAttempts", "false"},
	{"an order with a renamed field is shipped", "format/record/payload.go", `if p.Shape == "" {`, "if true {"},
}

var deploymentFaults = []fault{
	{"metamorphic: an outage fails a step", "../flow/execute.go", "e.Kind == runlog.Step && p.HasDefaultAttempts", "false"},
	{"metamorphic: a renamed input is read as zero", "format/record/payload.go", `if p.Shape == "" {`, "if true {"},
	{"metamorphic: a renamed state begins again", "../state.go", "err != nil || stored == memo", "true"},
}

// Without -mutate this only checks that the faults still fit the code.
func TestFaultsAreFound(t *testing.T) {
	plant(t, faults, "-run", "TestSeeds|TestRareCases", "-failfast", ".", "-seeds", "5000", "-failures", "1")
	plant(t, stormFaults, "-run", "TestJobsInAStorm//rqlitetest", "-failfast", "../jobstest", "-seeds", "20")
	plant(t, lifecycleFaults, "-failfast", "../model", "-failures", "1", "-shrink=false")
	plant(t, featureFaults, "-failfast", "../model", "-failures", "1", "-shrink=false")
	plant(t, crowdFaults, "-failfast", "../model", "-failures", "1", "-shrink=false")
	plant(t, metamorphicFaults, "-run", "TestSeeds/sqlite", "../metamorphic", "-seeds", "200", "-failures", "1")
	plant(t, defaultFaults, "-run", "^Test(Outage|Renamed|JSONOf)", "-failfast", "../../../flow")
	plant(t, orderFaults, "-run", "TestOrders", "-failfast", "../model")
	plant(t, deploymentFaults, "-run", "^Test(Outage|Renamed)/sqlite", "-failfast", "../metamorphic", "-failures", "1")
}

// plant expects go test with args to name a failing seed or case for each fault.
func plant(t *testing.T, faults []fault, args ...string) {
	for _, f := range faults {
		t.Run(f.name, func(t *testing.T) {
			file, err := filepath.Abs(filepath.Join("..", "..", f.file))
			must(t, err)
			source, err := os.ReadFile(file)
			must(t, err)
			if n := strings.Count(string(source), f.right); n != 1 {
				t.Fatalf("%s has %q %d times", f.file, f.right, n)
			}
			if !*mutate {
				return
			}
			dir := t.TempDir()
			mutant, overlay := filepath.Join(dir, "mutant.go"), filepath.Join(dir, "overlay.json")
			replace, err := json.Marshal(map[string]map[string]string{"Replace": {file: mutant}})
			must(t, err)
			must(t, os.WriteFile(overlay, replace, 0o600))
			must(t, os.WriteFile(mutant, []byte(strings.Replace(string(source), f.right, f.wrong, 1)), 0o600))
			cmd := exec.Command("go", append([]string{"test", "-tags", "extra", "-vet=off", "-overlay", overlay}, args...)...)
			cmd.Env = append(os.Environ(), "TMPDIR="+dir, "QUORATE_LONG=1") // A plain run lacks the double of rqlite.
			out, _ := cmd.CombinedOutput()
			found := regexp.MustCompile(`(seed \d+|case ".*?"): [^;\n]*|FAIL: Test(Outage|Renamed|JSONOf)\w+`).Find(out)
			if t.Logf("%s", found); found == nil {
				t.Errorf("not found:\n%s", out)
			}
		})
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
