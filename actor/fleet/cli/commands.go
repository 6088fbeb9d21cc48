package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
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
	changeFilters = filters + " any-definition waiting"
	eventFilters  = "definition execution prefix error exact contains"
	many          = 1 << 30
)

//lint:ignore SA1019 The command retry-step was released, and keeps working as it did.
const actionRetryStep = fleet.ActionRetryStep

var commands = []command{
	{name: "status", does: "the depth of each queue, its failures and its workers", flags: "late", run: status,
		more: "Jobs are counted by their state, all else by events and executions.\nLATE is how long the oldest due event has waited. DUE events could be handled now,\nRETRYING events and steps wait for another attempt, PARKED ones for you, DELAYED ones for their time.\nJobs are counted to 100,000; all else, and all with -json, to 1,000. A plus says that\nthere may be more."},
	{name: "top", does: "status, refreshed until you press q", run: top,
		more: "The rate of events sent includes timers and messages.\nIf the output is not a terminal, it prints once."},
	{name: "jobs", args: "[WORDS...]", does: "list jobs and runs; act on them with -retry, -cancel, -delete, -rerun", max: many, run: jobs,
		flags: "state definition prefix id parent since label contains limit retry cancel delete rerun rate yes",
		more: "  quorate jobs -state parked,failed -since 30m refused\n  quorate jobs -state parked,failed -since 30m refused -retry\n\n" +
			"Each word has to be a part of the id, the definition, an error or the input, or be a\nlabel. The newest come first. A search reads the newest 10,000, and says where it has\nstopped; -limit all goes on to the end.\n" +
			"An action takes all that -limit all lists. It counts, asks, and says what it leaves out.\n-retry runs scheduled jobs now if -state or -id names them.\n" +
			"-rerun enqueues a new job with the same input for each cancelled or finished job. To undo\na cancel: quorate jobs -prefix acme/ -state cancelled -since 10m -rerun"},
	{name: "list", does: "executions, by any combination of filters", flags: filters + " by limit newest waiting", run: list,
		more: "They are listed by id, or oldest first with a filter by time. That order goes by the\nlast commit, to within ten minutes: a commit that leaves the status unchanged moves an\nexecution only if its place is at least that old. -by error shows a # for each number\nand id. Without -state, an id with several jobs has one row, for a parked job if any."},
	{name: "show", args: "ID", does: "one execution: what it waits for, its steps, mailbox, timeline, children and state", flags: "limit", min: 1, max: 1, run: show},
	{name: "trace", args: "ID", does: "the stored steps of an execution's timeline, as JSON", min: 1, max: 1, run: trace},
	{name: "parked", does: "parked (dead-lettered) events, with their errors", flags: eventFilters + " by limit", run: parked,
		more: "It searches the latest 10,000 unless -limit is higher; replay and discard search a\nmillion. With -json, a row that is no valid event has a null Event, and the cause in\nErr."},
	{name: "retrying", does: "events and steps that wait for a retry, with their errors", flags: eventFilters + " by limit", run: retrying,
		more: "It looks among 10,000 due events of each definition, unless -limit is higher."},
	{name: "steps", does: "at which steps the runs of workflows stand, and for how long", flags: "definition limit", run: showList(oncall.Steps),
		more: "Runs that retry or hang are found however many others there are. Of many others, also\nof parked ones, it counts a sample: those that have stood longest and those that have\nmoved last. A plus says that a count is partial.\nTo list some: quorate list -definition NAME -step NAME -state STATE"},
	{name: "versions", does: "how many unfinished runs each version of a workflow has", flags: "definition limit", run: showList(oncall.Versions),
		more: "The code of a version that is not listed can go, once no process begins runs with it.\nA failed run still needs it for mend, but not for restart. Runs without a version have 0.\nIt reads all unfinished executions, so give -definition in a large database."},
	{name: "workers", does: "running processes and their slots", flags: "definition limit", run: showList(oncall.Workers),
		more: "A process is shown as host:pid, with its slots of each definition that is not paused. A\ndead one stays until its lease ends."},
	{name: "schedules", does: "periodic jobs and repeating timers, with their next ticks and last outcomes", flags: "definition limit", run: schedules,
		more: "The next tick comes first. Without the indexes that migrate builds, it reads every\ntimer."},
	{name: "limits", does: "concurrency and rate limits, and which are reached", flags: "definition limit named", run: limits,
		more: "It lists those that were used recently, by group, with how many wait. A worker may hold\nmore permits than it uses."},
	{name: "audit", does: "who changed what with the CLI or the web UI, and when", flags: "execution limit", run: showList(oncall.Audit),
		more: "The CLI records you as $QUORATE_OPERATOR, or as user@host.\nThe log keeps the latest 1,000 changes, each with its first 100 ids; purge records no\nids. Refused commands leave no entry, nor do migrate, copy and backup. A command\nthat changes executions or events is recorded when it begins, so one that is killed\nshows an unknown outcome. If the write fails, you get a warning and the change stands."},
	{name: "mend", args: "[ID...]", does: "retry whatever is stuck: parked, in backoff, hung, or failed", flags: changeFilters + " job rate yes", max: many, writes: true, run: mend,
		more: "A job that has ended as failed runs again from its beginning, but only by its id or\nif -status or -state names failed. Of all else, what has succeeded does not run again.\nIdempotency keys stay. With filters it counts only what can be mended; -error and\n-contains also match events and steps."},
	{name: "restart", args: "[ID...]", does: "begin failed runs of workflows anew, with their input", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionRestart, "Restarted"),
		more: "They may have been compensated. All steps run again, with new idempotency keys."},
	{name: "replay", args: "[SEQ...]", does: "retry parked events, or skip the backoff of retrying ones", flags: eventFilters + " all rate retrying yes", max: many, writes: true, run: replay},
	{name: "retry", args: "[ID...|SEQ...]", does: "try jobs and runs again after a failure, by their ids", flags: eventFilters + " all job rate retrying yes", max: many, writes: true, run: retry,
		more: "For many at once, use: quorate jobs -state parked,failed -retry\nWith ids it does what mend does. With numbers or filters it does what replay does, which\nleaves out jobs that have ended as failed. For an id that is a number, use mend."},
	{name: "retry-step", args: "[ID...]", does: "continue the runs of workflows from the step that failed", flags: changeFilters + " rate yes", max: many, writes: true, run: each(actionRetryStep, "To be retried"),
		more: "The step may be in backoff, or have parked or failed its run. Steps that have\nsucceeded do not run again. A run that was compensated cannot be retried."},
	{name: "discard", args: "[SEQ...]", does: "delete parked events, or any waiting event by its sequence number", flags: eventFilters + " all rate retrying yes", max: many, writes: true, run: discard},
	{name: "cancel", args: "[ID...]", does: "ask executions to end, and their children", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionCancel, "Asked to end")},
	{name: "terminate", args: "[ID...]", does: "end executions at once, without cleanup", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionTerminate, "Terminated"),
		more: "By id, it also ends an execution during its first event, or one whose JSON is broken."},
	{name: "suspend", args: "[ID...]", does: "hold the events and timers of executions", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionSuspend, "Suspended")},
	{name: "resume", args: "[ID...]", does: "continue suspended executions, and retry their failed events now", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionResume, "Resumed")},
	{name: "delete", args: "[ID...]", does: "remove finished executions, or jobs that wait or are parked", flags: changeFilters + " rate yes", max: many, writes: true, run: each(fleet.ActionDelete, "Deleted"),
		more: "Their events and history go too. To remove one event and keep its execution, use discard.\nWith -status queued, or by id, it deletes those that have not begun, such as parked jobs.\nBy id, it also deletes one whose JSON is broken. It asks first in both cases."},
	{name: "purge", does: "delete old finished executions at a throttled rate: -finished 30d", flags: filters + " yes", writes: true, run: purge,
		more: "Their parked events stay. It refuses -contains, -step and -state. It cannot separate\nerrors that differ only in a number, and refers you to delete where that matters."},
	{name: "erase", args: "[ID...]", does: "remove executions in any phase, with their descendants and all their data", flags: "prefix yes", max: many, writes: true, run: erase,
		more: "No cleanup and no compensation runs. It is throttled; if it is interrupted, run it again.\nA prefix should end with a separator: customer/1 also matches customer/17.\nIds of which nothing is found are named, and the exit code is 3; the others are erased."},
	{name: "pause", args: "DEFINITION", does: "stop handling a definition, also across restarts", flags: "yes", min: 1, max: 1, writes: true, run: pause},
	{name: "unpause", args: "DEFINITION", does: "handle it again", min: 1, max: 1, writes: true, run: unpause},
	{name: "run-now", args: "DEFINITION", does: "run a periodic job once, beside its schedule", min: 1, max: 1, writes: true, run: runNow,
		more: "Its function gets the present time as the tick. If a tick waits for another attempt,\nthat one is tried instead."},
	{name: "set-limit", args: "NAME NUMBERS...", does: "change a named limit, also across restarts: running=5 rate=100/m", flags: "group", min: 2, max: 4, writes: true, run: setLimit,
		more: "NUMBERS are running=5, rate=100/m and burst=10. A bound that you leave out stays as it\nis. Without -group they hold for all groups that have none of their own."},
	{name: "reset-limit", args: "NAME", does: "take back what was set for a named limit", flags: "group", min: 1, max: 1, writes: true, run: resetLimit,
		more: "Without -group it takes back what was set for all groups. Groups with numbers of their\nown keep them."},
	{name: "enqueue", args: "NAME [JSON]", does: "start a job, or a run of a workflow", flags: "under for once at priority yes", min: 1, max: 2, writes: true, run: enqueue,
		more: "JSON is its input: any value, or - to read one from standard input.\nWith -json it prints the receipt, which has ID and Duplicate."},
	{name: "send", args: "DEFINITION ID KIND [JSON]", does: "send an event to an execution", flags: filters + " priority rate yes", max: 4, writes: true, run: send,
		more: "JSON is any value, or - to read one from standard input.\nTo all that filters select and that have not ended: send -definition NAME KIND [JSON]\nA send by id is refused if the execution has another definition, or has finished and\ncannot be reused."},
	{name: "backup", args: "FILE", does: "copy a SQLite database while it is in use", min: 1, max: 1, run: backup,
		more: "It never replaces a file."},
	{name: "copy", args: "[SOURCE] TARGET", does: "copy a stopped fleet into an empty database of any engine", min: 1, max: 2, standalone: true, run: copyAll,
		more: "SOURCE defaults to -db, and is only read. Stop all workers and senders first.\nThe copy is verified at the end. If it is interrupted, run the same command again."},
	{name: "serve", does: "the web UI, and /metrics for Prometheus", flags: "listen change", run: serve,
		more: "The web UI serves this machine only, and is read-only without -change. To let others\nin, serve it from a program of yours: see package actor/fleet/monitor.\n/metrics, /live and /ready are open to everybody."},
	{name: "check", does: "verify that the tables are consistent", run: check,
		more: "It reads every row, and names the likely cause of what it finds. A note is no alarm."},
	{name: "migrate", does: "create or upgrade all of Quorate's tables, or take an upgrade back", flags: "down", standalone: true, run: migrate,
		more: "Run it as a user who may change the schema. It is safe to repeat and to interrupt.\nA SQLite file is created if it is missing. After an upgrade, processes of an\nearlier release cannot start. To go back, stop those of this release and use -down.\nIt changes nothing while workers of this release run, and names them."},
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
var flagSynonyms = map[string]string{"kind": "definition", "queue": "definition", "type": "definition", "tenant": "prefix"}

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
	case len(args) < k.min:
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
	case f.waiting && f.by == "" && f.errorText == "" && f.contains == "" && len(f.labels) == 0:
		return usageError("-waiting needs -error, -contains or -label")
	case f.anyDefinition && f.state == "":
		return usageError("-any-definition needs -state STATE")
	case f.anyDefinition && f.definition != "":
		return usageError("give -definition or -any-definition, not both")
	}
	return nil
}
