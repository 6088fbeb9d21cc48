// Command quorate inspects and operates a fleet.
//
//	go install github.com/quorate/quorate/client/quorate@latest
//	quorate -db fleet.db status
//
// It works on the database alone: no process of the fleet has to run, and it knows nothing of
// your definitions. "quorate help" lists its commands. Programs can do the same through
// package actor/fleet, whose methods it calls.
//
// Flags may stand anywhere, with one dash or two. Put -- before an id that starts with a dash.
//
// # Names of databases
//
// sqlite:///x.db is /x.db or ./x.db, whichever exists; if both do, it is refused. Driver settings in a SQLite URI,
// such as _busy_timeout, have no effect. Messages show a name that may hold a password as DATABASE. A name like
// localhost:4001 is never taken for a file, even if there is one, unless it begins with "./". Nor do copy, migrate and
// backup make a file whose name looks like a mistyped URL, or has quotes, a variable or an invisible character around it.
//
// # Filters
//
// A filter is never ignored. An empty value, a second value for a filter that takes one, an age of zero or above
// 292 years, and a date in the future all exit with 2 before anything changes. The time of a queued execution is
// that of its send.
//
// For -error, texts match if they differ only in words with digits, except for status codes. A status code is a
// short word after status, code, HTTP, error, errno or SQLSTATE, or a number from 400 to 599 in a place like
// "gateway: 503" or "returned 503". An event matches by the first line of its error; for an execution, give all
// lines. An execution that is held up or halted matches by the error of its step or event, and is listed first. A
// single space selects the events without an error text.
//
// -contains searches the first line of an event's error, and the whole error of an execution. It reads all failed,
// suspended and cancelled executions and the runs that retry or hang, or those that -status names.
//
// -definition and -prefix mind the case, and have no wildcards. A time may also be written as 1d12h, '30 days', '2026-01-31
// 09:00' or 2026-01-31T09:00+01:00. The states done, failed and cancelled find every execution that has ended so. Messages
// that wait for the publisher mail have the definition publisher:mail.
//
// Without -status or -state, lists and changes include queued executions, except for delete and purge. A change goes to all
// jobs of an id, so cancel, terminate and delete by -state leave out an id that also has jobs in another state. delete and
// purge remove an id's earlier jobs with it. purge also takes earlier jobs by their own ends, unless it filters by more
// than definition and status.
//
// In three cases a change selects less than list shows. mend leaves out jobs that have ended as failed, unless a filter names
// that status. With -state running, retrying, parked or failed, a change takes only runs, unless it has -definition or
// -any-definition. With -error, -contains or -label it leaves out jobs that wait or are parked, unless it has -waiting; mend
// finds those by their error anyway. If one of several ids is wrong, nothing changes; only erase goes on with the others.
//
// -contains has no index, so add -since or -definition in a large fleet.
//
// # Output
//
// Questions and notes go to standard error. So does progress, which appears on a terminal after two seconds.
// Suggested commands are quoted for bash and zsh. States have colours on a terminal, unless NO_COLOR is set.
//
// # Lists and counts
//
// A list by -state shows the jobs that have not ended before other executions, by definition and then by age. A list by
// error or label searches 10,000 waiting jobs in each state, and says if there are more. By label it finds those that wait
// at an id with that label. Filters that contradict each other select nothing. A value that begins or ends with an
// invisible character, such as the CR of a line from a Windows file, exits with 3 if it selects nothing.
//
// status judges failures as the alert in docs/alerts.yml does. Jobs that succeed without a record count too, by at most one
// write a second for each worker.
//
// steps counts the runs that retry or hang up to 1,000 for each error. The others are a sample: the 1,000 runs that have
// stood longest, and the 1,000 that moved last. With -definition these numbers are 5,000.
//
// show counts up to 5,000 children that are stored and 5,000 that are queued, and chooses its rows from those. A job counts
// as queued until it has ended. Once the parent has ended, its queued children are no longer counted, and only list -parent
// shows them. Children that retention has removed are not counted.
//
// show then lists ten children with up to ten descendants: first those that are parked or suspended, then the retried, then
// the failed. steps counts a run at its most urgent step. In lists, "(halted)" means that a parked event holds the
// execution, and "(cancelling)" that a request to cancel waits. "status -late 0s" exits with 5 if any event is due.
//
// # Metrics
//
// The figures of serve are at most five seconds old. Package actor/telemetry explains them. Only serve has quorate_up,
// quorate_events_sent_total, quorate_demand, quorate_worker_demand and quorate_jobs_exact. The last counts to 100,000.
// Its values above 1,000 are renewed after 125 times as long as counting them took.
//
// Its /ready succeeds while the database can be read. So it works for a role that may only read and on a read-only server,
// where a fleet is not ready.
//
// # Copying
//
// copy takes batches of up to 2,000 rows or 1 MiB. Until it has succeeded, the target has a table quorate_copy and lacks
// Quorate's triggers. On a finished copy it only verifies. It leaves out tables that only earlier releases used. The
// target's user must own those of Quorate's tables that exist already. An rqlite cluster may be behind a load balancer.
//
// It refuses a value that the target cannot hold before it has copied any row: invalid UTF-8, a wrong type, or a NUL for
// PostgreSQL. It also refuses a source whose sequences are behind their tables, until migrate has moved them on. If the
// source or the target was written during the copy, begin again with a new target.
//
// It creates a SQLite file, but not its folder. On PostgreSQL it refuses a source in which row security may hide rows
// from its role: copy as the owner of the tables.
//
// # Migration files
//
// "schema -tool" numbers its files as the folder's others are, also by timestamps, and they may be renumbered. It names
// those that differ from its own. The files of a release are the same in all later releases. They wait for locks as migrate
// does, and leave the same tables.
//
// quorate_v6 creates the tables of release 0.4, quorate_v7 upgrades them to 0.5, and quorate_v8 to this release. The first
// fails if the tables are older than 0.4, or another service has made them: run migrate once. It also fails if the
// application has a table with one of their names. The files for Atlas only go up. Atlas does not notice
// "migrate -down", so after that, upgrade again with migrate.
//
// If row security or a REVOKE keeps a role out of the tables, an upgrade keeps it out of what it adds. Release 0.5 and the
// file quorate_v7 do not. Opening a fleet names a role that has come in that way, and so does check.
//
// Tables that were made from a dump of only the schema work too. The step down gives the views and some functions their
// earlier definitions, and keeps rows and grants.
//
// sqlc sees no tables in these files, so give it the output of "quorate schema postgres".
//
// # Changes with a rate
//
// An execution that no longer matches the filter when its turn comes is skipped. The error of an event or of a waiting job
// is matched only once, before the change begins. purge and erase set their own pace.
//
// # The audit log
//
// The text of -error and -contains is recorded only by the CLI, and only if the entry lists every execution that they
// selected, so that an erasure can find the text. An erasure takes its ids out of the entries that name them, and replaces
// their arguments and errors by "(erased)". The entries of erasures stay as they are.
//
// The CLI writes its entry before it changes executions or events, and completes it afterwards. So a command that is killed
// stays in the log with an unknown outcome. The web UI also writes an entry when a change with a rate begins. Its other
// changes are recorded only afterwards, and so are the CLI's pause, unpause, set-limit, reset-limit, and send to one id. If
// the process is killed in between, they leave no entry.
//
// An entry has neither an event's data nor a label's value. Erasures and changes of limits that a program makes have the
// operator program@host.
package main

import (
	"log/slog"

	"github.com/quorate/quorate/actor/fleet/cli"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store/engine"
)

func main() { cli.Main(cluster) }

func cluster(nodes []string, log *slog.Logger) engine.Source {
	return client.Cluster(nodes, client.WithLogger(log), client.WithConnectAttempts(3))
}
