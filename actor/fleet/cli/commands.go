package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/names"
)

// command is one of the program's commands.
type command struct {
	name, args string
	does       string // in a line
	more       string // for its own help
	flags      string // names, apart from those of all commands
	min, max   int    // arguments
	writes     bool
	standalone bool // no database is opened for it
	run        func(*call) error
}

const (
	filters       = "all definition status label parent roots error exact contains prefix idle finished since step state"
	changeFilters = filters + " any-definition"
	eventFilters  = "definition execution prefix error exact contains"
	many          = 1 << 30
)

var commands = []command{
	{name: "status", does: "the depth of each queue, its failures and its workers", flags: "late", run: status,
		more: "Jobs are counted by state. Other definitions are counted by events and executions.\n" +
			"LATE is how long the oldest due event has waited. DUE events are ready to be handled.\n" +
			"RETRYING events and steps wait for another attempt, PARKED events wait for an operator,\n" +
			"and DELAYED events are due later.\n" +
			"Job counts stop at 100,000. Other counts, and all counts with -json, stop at 1,000. A\n" +
			"plus sign marks a count that may be higher."},
	{name: "top", does: "status, refreshed until you press q", run: top,
		more: "The rate of events sent includes timers and messages.\nIf the output is not a terminal, it prints once."},
	{name: "jobs", args: "[WORDS...]", does: "list jobs and runs; act on them with -retry, -cancel, -delete, -rerun", max: many, run: jobs,
		flags: strings.Join(joblist.FilterFlags(), " ") + " limit retry accept-loss cancel delete rerun rate raw yes",
		more: "  quorate jobs -state parked,failed -since 30m refused\n" +
			"  quorate jobs -state parked,failed -since 30m refused -retry\n\n" +
			"Each word must occur in the id, the definition, an error or the input, or be a label.\n" +
			"The newest jobs are listed first. A search reads the newest 10,000 jobs, and says where\n" +
			"it stopped. -limit all searches all jobs.\n" +
			"An action applies to every matching job. It counts the jobs, asks for confirmation, and\n" +
			"reports the jobs that it leaves out.\n" +
			"-retry runs scheduled jobs now if -state or -id names them.\n" +
			"-accept-loss finds up to 5,000 waiting workflow runs at a time. Repeat it for the rest.\n" +
			"-rerun enqueues a new job with the same input for each cancelled or finished job.\n" +
			"-cancel prints the -rerun command that brings the cancelled jobs back."},
	{name: "list", does: "executions, by any combination of filters", flags: filters + " key by limit newest", run: list,
		more: "Executions are listed by id. With a time filter, they are listed by their last commit,\n" +
			"oldest first, to within ten minutes. -by error replaces numbers and ids with #. Jobs that\n" +
			"have not ended are left out: see \"quorate jobs\".\n\n" +
			"  quorate list -key 'order:customer, placed desc=ann'\n\n" +
			"-key lists records in the key's order. Give the values of its first fields, separated by\n" +
			"commas and quoted as in CSV, or leave out \"=\" to list all records."},
	{name: "show", args: "ID", does: "one execution: what it waits for, its steps, mailbox, timers, timeline, children and state", flags: "key limit", min: 1, max: 1, run: show,
		more: "Instead of ID, -key finds a record: quorate show -key account:email=ann@example.com"},
	{name: "trace", args: "ID", does: "the stored steps of an execution's timeline, as JSON", min: 1, max: 1, run: trace},
	{name: "parked", does: "parked (dead-lettered) events, with their errors", flags: eventFilters + " by limit", run: parked,
		more: "It searches the latest 10,000 unless -limit is higher; replay and discard search a\nmillion. With -json, a row that is no valid event has a null Event, and the cause in\nErr."},
	{name: "retrying", does: "events and steps that wait for a retry, with their errors", flags: eventFilters + " by limit", run: retrying,
		more: "It searches 10,000 due events per definition, unless -limit is higher."},
	{name: "outbox", args: "[TARGET]", does: "the messages that wait for Relay, oldest first", flags: "execution limit", max: 1, run: outbox},
	{name: "steps", does: "the current steps of workflow runs, and the time spent there", flags: "definition limit", run: showList(oncall.Steps),
		more: "Retrying and hung runs are always found. If there are many other runs, including parked\n" +
			"ones, it counts a sample: the runs that have been idle longest, and the most recently\n" +
			"updated. A plus sign marks a partial count.\n" +
			"To list the runs: quorate list -definition NAME -step NAME -state STATE"},
	{name: "versions", does: "how many unfinished runs each version of a workflow has", flags: "definition limit", run: showList(oncall.Versions),
		more: "You can remove the code of a version that is not listed, once no process starts runs\n" +
			"with it. A failed run still needs that code for a retry, but not for a restart. Runs\n" +
			"without a version are listed as version 0.\n" +
			"This command reads all unfinished executions, so give -definition in a large database."},
	{name: "workers", does: "running processes and their slots", flags: "definition limit", run: showList(oncall.Workers),
		more: "Each process is shown as host:pid, with its slots for each definition that is not\n" +
			"paused. A process that has died is listed until its lease expires."},
	{name: "schedules", does: "periodic jobs and repeating timers, with their next ticks and last outcomes", flags: "definition limit", run: schedules,
		more: "The next tick comes first. Without the indexes that migrate builds, it reads every\ntimer."},
	{name: "limits", does: "concurrency and rate limits, and which are reached", flags: "definition limit named", run: limits,
		more: "It lists the recently used limits by group, with the amount of waiting work. A worker\n" +
			"may hold more permits than it uses."},
	{name: "audit", does: "who changed what with the CLI or the web UI, and when", flags: "execution limit", run: showList(oncall.Audit),
		more: "The CLI records you as $QUORATE_OPERATOR, or as user@host.\nThe log keeps the latest 1,000 changes, each with its first 100 ids; purge records no\nids. Refused commands leave no entry, nor do migrate, copy and backup. A command\nthat changes executions or events is recorded when it begins, so one that is killed\nshows an unknown outcome. If the write fails, you get a warning and the change stands."},
	{name: "mend", args: "[ID...]", does: "retry whatever is stuck: parked, in backoff, hung, or failed", flags: changeFilters + " job rate yes", max: many, writes: true, run: mend,
		more: "A failed job runs again from its beginning, but only if you give its id, or if -status\n" +
			"or -state names failed. Otherwise, work that has succeeded does not run again.\n" +
			"Idempotency keys do not change. With filters, only the executions that can be retried\n" +
			"are counted, and -error and -contains also match events and steps."},
	{name: "restart", args: "[ID...]", does: "start failed workflow runs again from the beginning", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionRestart, "Restarted"),
		more: "All steps run again, with the original input and new idempotency keys. Work that was not\n" +
			"compensated is done twice. To continue a run instead: quorate jobs -id ID -retry"},
	{name: "replay", args: "[SEQ...]", does: "retry parked events, or skip the backoff of retrying ones", flags: eventFilters + " all rate retrying yes", max: many, writes: true, run: replay},
	{name: "retry", args: "[ID...|SEQ...]", does: "retry jobs and workflow runs by id", flags: eventFilters + " all job rate retrying yes", max: many, writes: true, run: retry,
		more: "To retry many at once, use: quorate jobs -state parked,failed -retry\n" +
			"With ids, this command works like mend. With numbers or filters, it works like replay,\n" +
			"which leaves out jobs that have ended as failed. For an id that is a number, use mend."},
	{name: "retry-step", args: "[ID...]", does: "continue workflow runs from the step that failed", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionRetryStep, "To be retried"),
		more: "The step may be in backoff, or have parked or failed its run. Steps that have\nsucceeded do not run again. A run that was compensated cannot be retried."},
	{name: "discard", args: "[SEQ...]", does: "delete parked events, or any waiting event by its sequence number", flags: eventFilters + " all rate retrying raw yes", max: many, writes: true, run: discard,
		more: "It fails if a sequence number is not found."},
	{name: "discard-message", args: "SEQ", does: "delete a message of the outbox", flags: "yes", min: 1, max: 1, writes: true, run: discardMessage,
		more: "The later messages of its record then follow. A delivery that is under way is not stopped."},
	{name: "cancel", args: "[ID...]", does: "cancel jobs, runs or other executions, and their children", flags: changeFilters + " rate raw yes", max: many, writes: true, run: each(fleet.ActionCancel, "Asked to end")},
	{name: "terminate", args: "[ID...]", does: "end executions immediately, without cleanup or compensation", flags: changeFilters + " rate raw yes", max: many, writes: true, run: each(fleet.ActionTerminate, "Terminated"),
		more: "By id, it also ends an execution during its first event, or one whose JSON is broken."},
	{name: "suspend", args: "[ID...]", does: "hold the events and timers of executions", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionSuspend, "Suspended")},
	{name: "resume", args: "[ID...]", does: "continue suspended executions, and retry their failed events now", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionResume, "Resumed")},
	{name: "delete", args: "[ID...]", does: "remove finished executions, or jobs that wait or are parked", flags: changeFilters + " rate raw yes", max: many, writes: true, run: each(fleet.ActionDelete, "Deleted"),
		more: "Their events and history are deleted too. To remove only one event, use discard.\n" +
			"By id, it also deletes work that has not started, or an execution whose JSON is corrupt.\n" +
			"In both cases it asks first. -status queued selects the executions of handlers that\n" +
			"have not started. For waiting jobs by filters, use: quorate jobs -delete"},
	{name: "purge", does: "delete old finished executions at a throttled rate: -finished 30d", flags: filters + " raw yes", writes: true, run: purge,
		more: "Their parked events stay. It refuses -contains, -step and -state. It cannot separate\nerrors that differ only in a number, and refers you to delete where that matters."},
	{name: "erase", args: "[ID...]", does: "remove executions in any phase, with their descendants and all their data", flags: "prefix raw yes", max: many, writes: true, run: erase,
		more: "No cleanup and no compensation runs. It is throttled; if it is interrupted, run it again.\nA prefix must end with a separator. With -raw, customer/1 also erases customer/17.\nIds that are not found are reported, and the exit code is 3. The other ids are erased."},
	{name: "pause", args: "DEFINITION", does: "stop running a definition, even across restarts", flags: "yes", min: 1, max: 1, writes: true, run: pause},
	{name: "unpause", args: "DEFINITION", does: "continue running a paused definition", min: 1, max: 1, writes: true, run: unpause},
	{name: "run-now", args: "DEFINITION", does: "run a periodic job now, without changing its schedule", min: 1, max: 1, writes: true, run: runNow,
		more: "The job gets the current time as its tick. If a tick is waiting for another attempt,\n" +
			"that tick is retried instead."},
	{name: "set-limit", args: "NAME NUMBERS...", does: "override a named limit until it is reset: running=5 rate=100/m", flags: "group", min: 2, max: 4, writes: true, run: setLimit,
		more: "NUMBERS are running=5, rate=100/m and burst=10. A number that you leave out does not\n" +
			"change. Without -group, the numbers apply to all groups that have no override."},
	{name: "reset-limit", args: "NAME", does: "remove the override of a named limit", flags: "group", min: 1, max: 1, writes: true, run: resetLimit,
		more: "Without -group, it removes the override for all groups. A group with its own override\n" +
			"keeps it."},
	{name: "enqueue", args: "NAME [JSON]", does: "start a job or a workflow run", flags: "under for once at priority yes", min: 1, max: 2, writes: true, run: enqueue,
		more: "JSON is the input, and can be any value. Give - to read it from standard input:\n" +
			"  quorate enqueue mail - < mail.json\n" +
			"With -json it prints the receipt, which has ID and Duplicate."},
	{name: "send", args: "DEFINITION ID KIND [JSON]", does: "send an event to an execution", flags: filters + " priority rate yes", max: 4, writes: true, run: send,
		more: "JSON is any value, or - to read it from standard input.\n" +
			"To send to all unfinished executions that match filters:\n" +
			"  quorate send -definition NAME KIND [JSON]\n" +
			"A send by id is refused if the execution has another definition, or has finished and\n" +
			"cannot be reused."},
	{name: "backup", args: "FILE", does: "copy a SQLite database while it is in use", min: 1, max: 1, run: backup,
		more: "It never replaces a file."},
	{name: "copy", args: "[SOURCE] TARGET", does: "copy a stopped fleet into an empty database of any engine", min: 1, max: 2, standalone: true, run: copyAll,
		more: "SOURCE defaults to -db, and is only read. Stop all workers and senders first.\nThe copy is verified at the end. If it is interrupted, run the same command again."},
	{name: "serve", does: "the web UI, and /metrics for Prometheus", flags: "listen change", run: serve,
		more: "The web UI serves this machine only, and is read-only without -change. To let others\nin, serve it from a program of yours: see package actor/fleet/monitor.\n/metrics, /live and /ready are open to everybody."},
	{name: "check", does: "verify that the tables are consistent", run: check,
		more: "It reads every row, and names the likely cause of each problem. Notes do not affect the\n" +
			"exit code."},
	{name: "migrate", does: "create or upgrade all of Quorate's tables, or revert an upgrade", flags: "down index unique drop-key watch unwatch", standalone: true, run: migrate,
		more: "Run it as a user who may change the schema. It is safe to repeat and to interrupt.\nA SQLite file is created if it is missing.\nWith -down it returns the tables to the previous release, if its schema differs.\n" +
			"After -unwatch, watchers have lost their positions.\n\n" +
			"  quorate migrate -index 'order:customer, placed desc'\n\n" +
			"The kinds of a key's fields come from its declaration, or else from the latest records.\n" +
			"You can also write them: 'order:customer text, placed time desc'."},
	{name: "schema", args: "ENGINE [FOLDER]", does: "print all tables as SQL for sqlite, rqlite or postgres", flags: "tool", min: 1, max: 2, standalone: true, run: printSchema,
		more: "The script is for an empty database. To upgrade one, use \"quorate migrate\".\nOr let the application's own tool create and upgrade the tables on PostgreSQL:\n  quorate schema -tool goose postgres migrations\nadds the files that the folder lacks, numbered after those that it has."},
	{name: "completion", args: "SHELL", does: "print the completion script for bash, zsh or fish", min: 1, max: 1, standalone: true, run: completion,
		more: "Add one of these to the startup file of your shell:\n  eval \"$(quorate completion bash)\"\n  eval \"$(quorate completion zsh)\"    # after compinit\n  quorate completion fish | source"},
	{name: "version", does: "print the version", standalone: true, run: version},
}

func commandNames() []string {
	names := []string{"help"}
	for _, k := range commands {
		names = append(names, k.name)
	}
	return names
}

// synonyms are what other tools call the commands. They are suggested, never run.
var synonyms = map[string]string{"ls": "list", "get": "show", "describe": "show", "inspect": "show", "history": "show", "timeline": "show",
	"rm": "delete", "remove": "delete", "kill": "terminate", "signal": "send", "dlq": "parked", "ui": "serve",
	"queue": "status", "queues": "status", "cron": "schedules", "periodic": "schedules"}

// recipes answer the guesses for which the name of a command would not be enough.
var recipes = map[string][]string{
	"run": {
		"to start a job: quorate enqueue NAME JSON",
		"to run a scheduled job now: quorate jobs -id ID -retry",
		"to run a periodic job now: quorate run-now NAME",
	},
	"rerun":  {"quorate jobs -id ID -rerun"},
	"dead":   {"quorate jobs -state parked,failed"},
	"failed": {"quorate jobs -state parked,failed"},
}

// flagSynonyms are what other tools call the flags.
var flagSynonyms = map[string]string{"kind": "definition", "queue": "definition", "type": "definition", "tenant": "prefix", "waiting": "state"}

func findCommand(name string) (*command, error) {
	if i := slices.IndexFunc(commands, func(k command) bool { return k.name == name }); i >= 0 {
		return &commands[i], nil
	}
	if lines := recipes[name]; lines != nil {
		return nil, usagef("there is no command %q\n  → %s", name, strings.Join(lines, "\n  → "))
	}
	return nil, usagef(`there is no command %q%s: see "quorate help"`, withoutPassword(name), words.DidYouMean(cmp.Or(synonyms[name], name), commandNames()))
}

func (k *command) takes(flag string) bool {
	return flag == "db" || flag == "json" || slices.Contains(strings.Fields(k.flags), flag)
}

// check reports a wrong flag or argument.
func (k *command) check(f *flags, args []string) error {
	see := fmt.Sprintf(`: see "quorate help %s"`, k.name)
	for _, g := range f.given {
		if !k.takes(g.name) {
			return usagef("-%s means nothing for %s%s", g.name, k.name, see)
		}
	}
	switch {
	case len(args) < k.min && !f.isGiven("key"):
		return usagef("%s needs %s%s", k.name, k.args, see)
	case len(args) > k.max:
		return usagef("%s does not take %q%s", k.name, withoutPassword(args[k.max]), see)
	case slices.Contains(args, "") && k.name != "unpause": // earlier versions could pause ""
		return usageError("an argument is empty; is a shell variable unset?")
	case len(f.states) > 1 && k.name != "jobs":
		return usagef("-state: %v; only jobs takes several states", errRepeatedFilter)
	case f.by != "" && f.by != "error":
		return usageError("-by takes error only")
	case f.exact && f.errorText == "":
		return usageError("-exact needs -error TEXT")
	case f.raw && f.prefix == "":
		return usageError("-raw needs -prefix")
	case f.prefix != "" && !f.raw && k.destroys(f) && !names.EndsWithSeparator(f.prefix):
		return usagef("the prefix %q does not end with a separator such as /, so it may match the ids of others; add one, or add -raw", f.prefix)
	case f.anyDefinition && f.state == "":
		return usageError("-any-definition needs -state STATE")
	case f.anyDefinition && f.definition != "":
		return usageError("give -definition or -any-definition, not both")
	}
	return nil
}

// destroys reports whether the command ends or deletes what it selects.
func (k *command) destroys(f *flags) bool {
	if k.name == "jobs" {
		return f.cancels || f.deletes
	}
	return k.takes("raw")
}
