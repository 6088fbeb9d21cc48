package bounds

import "slices"

// few is the work of finding a row by its key, with all that its indexes and triggers add.
const few = 50

// byKey returns the bounds of statements that go to rows which they know.
func byKey(written int, statements ...string) (bounds []bound) {
	for _, s := range statements {
		bounds = append(bounds, is(s, few, written, "its keys"))
	}
	return bounds
}

func is(statement string, read, written int, by string) bound {
	return bound{statement: statement, read: read, written: written, by: by}
}

// table has the bounds of all statements, in a database with n rows of each kind. Each line has
// the rows that a statement may read and write. SQLite's are estimated from its steps, so a row that
// it returns, sorts or writes counts up to three times.
func table(n int) []bound {
	return slices.Concat(commits(), inbox(), lists(), listOfJobs(), cleanUp(), coordinating(), workspaces(), ofKeys(), ofWatches(), proportional(n))
}

func commits() []bound {
	return slices.Concat(
		byKey(0, "load", "load for event", "is processed", "look", "need", "deleted", "replies", "unreadable execution", "SELECT quorate_schema", "SELECT quorate_migrations"),
		byKey(1, "create", "relist", "emit", "processed", "schedule", "cancel", "fire", "spawn", "trace", "trim", "label", "journal", "reply",
			"stop", "sent", "defer", "mark event", "checkpoint", "ack outbox", "ack spawns", "delete timer", "child"),
		[]bound{is("undeleted", few, 0, "its keys").only(onSQLite)}, // The other engines have receipts instead.
		byKey(4, "free key"),
		byKey(4, "take", "drop", "replay"), // with checkpoints
		byKey(6, "send"),                   // with a key of Once
		[]bound{
			is("update", few, 1, "its keys").only(onSQLite, onRqlite),
			is("claim", few, 1, "the starts and timers of one id"),
			is("verdict", few, 1, "the starts of one id").only(onPostgres, onRqlite),
			is("lock subject", few, 1, "its keys").only(onPostgres),
			is("unstored", few, 1, "its keys"),
			is("ahead", 200, 1, "the events that came since the owner's last poll"),
			is("request turns", few, 1, "the stores that are starving"),
			is("requested turns", few, 0, "the stores that are starving"),
			is("lose", few, 1, "its keys").rare(),
			is("gone", few, 0, "its keys").rare(),
			is("uncreate", few, 1, "its keys").only(onPostgres),
			is("receipt of request", few, 2, "its keys").only(onPostgres, onRqlite),
			is("read receipt", few, 0, "the losers of one request").only(onPostgres, onRqlite),
			is("void request", few, 1, "its keys").only(onPostgres, onRqlite),
			is("lost", few, 6, "the losers of its batch").rare(),
			is("free", few, 0, "its keys").rare(),
			is("large values", few, 0, "its keys").rare(),
			is("application", few, 0, "the application"),
			is("application", few, 6, "the labels, stream, keys and replies of one run").in("restart"),
			is("lock", few, 0, "its keys").only(onPostgres),
			is("turn", 0, 0, "an advisory lock").rare(),
			is("append trace", 1100, 1, "the steps that are kept of one trace"),
			is("read trace", 100, 0, "the steps that are kept of one trace"),
			is("read journal", 100, 0, "a page of one journal"),
			is("children", 1000, 0, "the children of one parent"),
			is("checkpoints", few, 0, "a page of those of one event"),
			is("append", few, 1, "its keys"),
			is("trim stream", 500, 128, "the rows of 128 places at most"),
			is("end of stream", few, 0, "its keys"),
			is("read stream", 3000, 0, "a page of up to 1,024"),
			is("finished streams", few, 0, "its keys"),
			is("latest of stream", 100, 0, "the last 20"),
			is("inspect checkpoints", few, 0, "those of one execution"),
			is("SELECT sqlite_master", 300, 0, "the schema").only(onSQLite, onRqlite),
			is("statistics", 5000, 3000, "the schema, and some samples of each index").only(onSQLite, onRqlite),
			is("SELECT pg_class", 0, 0, "the schema").only(onPostgres),
			is("blocker", few, 0, "its keys, and the server's sessions").only(onPostgres),
			is("surroundings", 0, 0, "the catalog, for who may use the tables").only(onPostgres),
			is("SELECT pg_attribute", 0, 0, "the schema").only(onPostgres),
			is("SELECT pg_index", 0, 0, "the schema").only(onPostgres),
			is("SELECT", 0, 0, "no table").rare(),
			is("SELECT quorate_inbox", few, 0, "the highest number, which its sequence must not be behind").only(onPostgres),
			is("SELECT quorate_received", few, 0, "the same").only(onPostgres),
			is("SELECT outbox", few, 0, "the same").only(onPostgres),
			is("SELECT spawns", few, 0, "the same").only(onPostgres),
			is("SELECT quorate_permits", 0, 0, "asks whether the table exists"),
			is("SELECT quorate_ws_commits", few, 0, "its keys"),
			is("DELETE quorate_inbox", few, 0, "tests the right to write"),
		})
}

func inbox() []bound {
	return slices.Concat(byKey(0, "last event", "any event", "count events"), []bound{
		is("writers", 0, 0, "the server's locks").only(onPostgres),
		is("count calls", 0, 0, "a sequence, where the engine notifies").rare(),
		is("survey", 0, 0, "the server's statistics").only(onPostgres),
		is("raw execution", few, 0, "its key").rare(),
		is("inbox", 1500, 0, "a page, of up to 250 for queued executions"),
		is("prioritized events", 3000, 0, "the first 1,000 of one definition and priority").rare(),
		is("recall", few, 1, "its key").rare(),
		is("plain starts", 300, 0, "up to 100 of one execution").rare(),
		is("tried events", few, 0, "those of the executions that a page of wake events names").rare(),
		is("audit", 20_000, 0, "a span of 10,000 numbers"),
		is("transactions", 0, 0, "those that are open, for a role that may not see locks").rare(),
		is("find event", few, 0, "the timers and parked events of one execution").rare(),
		is("duplicates", few, 0, "the timers and unique events of one execution"),
		is("later events", 3000, 0, "a page of 1,000"),
		is("definitions", 200, 0, "a look for each definition"),
		is("overdue events", 3000, 0, "counts to 1,000"),
		is("delayed events", 30_000, 0, "counts to 10,000"),
		is("parked events", 30_000, 0, "counts to 10,000"),
		is("timers", 3000, 0, "those of 200 executions").rare(),
		is("due events", 30_000, 0, "counts to 1,000, or a page of 20,000"),
		is("queued events", 30_000, 0, "a page of 5,000, with a look for the execution of each"),
		is("queued events", few, 0, "those of a definition that has none").in("list beside timers"),
		is("oldest event", 6000, 0, "the first 1,000 twice, each with what may hold it back"),
		is("stamp events", 3000, 1001, "the first 1,000").only(onRqlite),
		is("failed events", 60_000, 0, "the latest 10,000, each with its text"),
		is("failed events", few, 0, "those of one execution").in("failed events of one"),
		is("failed events", 30_000, 0, "the first 10,000 that are due of a definition, and those of them that have failed").in("retrying events"),
		is("latest replies", 2500, 0, "1,000 of one execution, and the latest 1,000"),
		is("changed executions", few, 1, "a page of 500 that other services changed"),
		is("permits", few, 1, "its keys"),
		is("limit setting", few, 0, "its keys"),
		is("set limit", few, 1, "its key"),
		is("limit use", few, 1, "its key"),
		is("note cancellation", few, 1, "its key"),
		is("claim form", few, 1, "its key"),
		is("report waits", few, 1, "its key").rare(),
		is("reported waits", few, 0, "one for each process of a definition").rare(),
		is("next bound", few, 0, "one look into the key"),
		is("ledgers of a bound", 1100, 0, "a page of 500 of a limit that a definition has had, and lacks in this program").rare(),
		is("limit uses", few, 0, "the named limits of the program"),
		is("on call", 3000, 0, "the slots of all definitions, or the 1,000 entries of the audit log"),
		is("on call", few, 0, "the ticks of schedules").in("schedules"),
		is("on call", few, 0, "the ledgers of one definition").in("limits of one"),
		is("end of change", 3000, 1, "the 1,000 entries of the audit log"),
		is("pending outbox", 200, 0, "a page"),
		is("poll timers", 15000, 0, "a window of 1,000, each with its execution"),
		is("poll outbox", 15000, 0, "a window of 1,000"),
		is("scan outbox", 40_000, 0, "a window of 10,000"),
		is("outbox page", few, 0, "its keys"),
		is("ack page", few, 1, "its keys"),
		is("remaining messages", few, 0, "its keys"),
		is("write loop report", few, 1, "the loops that fail or are busy"),
		is("loop reports", few, 0, "the loops that fail or are busy"),
		is("pending spawns", 200, 0, "a page"),
		is("due timers", 200, 0, "a page"),
		is("count store queue", 3100, 0, "the first 1,000 rows"),
		is("store queues by name", 60_000, 0, "the first and the last 1,000 rows"),
		is("list outbox", 60_000, 0, "a window of 10,000"),
		is("discard message", few, 1, "its key"),
		is("oldest store timer", few, 0, "the first row"),
		is("store timers", few, 0, "those of one execution"),
	})
}

func lists() []bound {
	return []bound{
		is("list", 3000, 0, "a page of up to 500 for each definition and status"),
		is("list", 6000, 0, "a page of 1,000 of a search").in("steps"),
		is("list", 6000, 0, "a page of 1,000 of a search").in("jobs"),
		is("count", 3000, 0, "counts to 1,000"),
		is("delegated events", 15_000, 0, "counts to 5,000"),
		is("versions of runs", 6000, 0, "a page of 500"),
		is("held-up runs", 6000, 0, "counts to 1,000"),
		is("held-up runs", 60_000, 0, "the first 10,000 with an error").in("retrying events"),
		is("held-up runs", 30_000, 0, "the first 5,000 with an error").in("steps of one"),
		is("next error", few, 0, "one look into an index"),
		is("latest endings", 2500, 0, "200 for each status"),
		is("count jobs", 10_000, 0, "counts to 1,000, with a look for the execution of each"),
		is("jobs at ids", 3000, 0, "the starts at up to 250 ids"),
		is("first events at ids", 3000, 0, "the parked and retried events at up to 250 ids, and the handlers that run for their definition"),
		is("failed turns", 3000, 0, "the events at up to 250 ids that wait for another attempt"),
		is("running attempts", 10_000, 0, "the latest 1,000 notes of a definition").rare(),
		is("view of jobs", 200, 0, "the rows of one id, looked for in the part of each state"),
		is("earlier job", few, 1, "its keys"),
		is("trim history", few, 1, "the job that has become too old"),
		is("read history", 1500, 0, "a page of 20"),
		is("find earlier job", few, 0, "its key"),
		is("delete earlier jobs", few, 1, "those of one id"),
		is("definitions of earlier jobs", few, 0, "the next one"),
		is("mend earlier job", few, 2, "its key"),
		is("expired earlier jobs", few, 0, "the oldest"),
		is("expire earlier jobs", 2000, 256, "a page of 256"),
		is("job sums", few, 1, "its key"),
		is("old job sums", few, 0, "the processes that have run one definition within a day"),
		is("read job sums", few, 0, "the same, up to 1,000"),
		is("errors", 2200, 0, "counts to 1,000 for each of 1,000 kinds"),
	}
}

func cleanUp() []bound {
	return slices.Concat(byKey(0, "waiting events", "received events", "keys of events"), []bound{
		is("delete", few, 20, "what belongs to one execution"),
		is("expired", 2000, 0, "a page of 512"),
		is("erase", few, 20, "what belongs to one execution"),
		is("erasing", few, 1, "its keys"),
		is("unfinished erasure", few, 0, "a page of the descendants of one erasure"),
		is("erased ids", few, 0, "a page of the rows that are to go"),
		is("erased children", 100, 0, "the same"),
		is("erased streams", 100, 0, "the entries at the chosen ids that are to go"),
		is("erased executions", few, 0, "its keys"),
		is("erased events", 4000, 0, "a page of 1,000"),
		is("waiting messages", 6000, 0, "a page of 5,000"),
		is("forget", few, 6, "the losers of the last batch").rare(),
		is("backlog", 11_000, 0, "a page of 5,000"),
		is("reusable executions", few, 0, "its keys").rare(),
		is("expired executions", 10_000, 0, "a page of 512, or up to 2,048 when behind"),
		is("waiting children", 6000, 0, "a page of 5,000"),
		is("expired rows", 6000, 0, "a page of up to 5,000"),
		is("sample of keys", 20_000, 0, "about 64 pages").only(onPostgres),
		is("sweep pages", 10_000, 10_000, "up to 50 pages").only(onPostgres),
		is("finished executions", 2000, 0, "counts to 1,000"),
		is("retention notice", few, 1, "its key"),
		is("unrecorded successes", few, 1, "its key"),
		is("retention notices", few, 0, "one for each definition"),
		is("oldest snapshot", 0, 0, "the server's sessions").only(onPostgres),
		is("database file", few, 0, "the open files").only(onSQLite),
		is("keys to renew", 3100, 0, "the links of one id, up to 3,000"),
		is("events with keys", 700, 0, "a page of 200"),
		is("renew keys", few, 1, "its keys"),
		is("expired dead letters", 16_000, 0, "a page of 5,000"),
		is("expire dead letter", few, 1, "its key"),
		is("forget events", 600, 200, "a page of 200"),
		is("sweep permits", 1100, 1, "a page of 500"),
		is("receipt", few, 1, "one goes for each that comes; TestReceiptsAreBounded sends it").rare(),
		is("sweep", 1600, 500, "a page of 500; of replies and tokens 250 at first, and more as time passes"),
	})
}

func coordinating() []bound {
	return slices.Concat(
		byKey(0, "SELECT quorate_rwlocks", "SELECT quorate_elections", "SELECT quorate_schedules", "SELECT quorate_limits", "SELECT quorate_cache", "SELECT quorate_cache_tags"),
		byKey(1, "DELETE quorate_locks", "INSERT quorate_rwlocks", "UPDATE quorate_rwlocks", "INSERT quorate_rwlock_holders",
			"INSERT quorate_elections", "UPDATE quorate_elections", "INSERT quorate_schedules", "INSERT quorate_limits", "DELETE quorate_limits", "INSERT quorate_cache", "INSERT quorate_cache_tags"),
		[]bound{
			is("clock", 1, 0, "no table"),
			is("SELECT quorate_locks", 2000, 0, "the 64 slots of each definition, with their anchors"),
			is("INSERT quorate_locks", 512, 64, "the slots of one definition"),
			is("SELECT json_each", 2000, 0, "the slots of one process").rare(),
			is("SELECT json_each_text", 2000, 0, "the slots of one process").rare(),
			is("UPDATE quorate_locks", 2000, 512, "the slots of one process"),
			is("SELECT quorate_rwlock_holders", few, 0, "the holders of a name"),
			is("DELETE quorate_rwlock_holders", few, 8, "the same, and once a second those who left within a lease"),
			is("UPDATE quorate_rwlock_holders", 2000, 8, "the definitions of one process; its anchor reads their slots"),
			is("UPDATE quorate_schedules", few, 1, "its key").only(onSQLite, onPostgres),
			is("UPDATE quorate_cache", few, 1, "the entries with one tag"),
			is("DELETE quorate_cache", few, 0, "the entries of one cache"),
			is("DELETE quorate_cache_tags", few, 2, "the tags of one entry, or the entries with one tag"),
		})
}

func workspaces() []bound {
	return slices.Concat(
		byKey(0, "SELECT quorate_ws_workspaces", "SELECT quorate_ws_cursors", "SELECT quorate_ws_documents"),
		byKey(1, "INSERT quorate_ws_workspaces", "UPDATE quorate_ws_workspaces", "INSERT quorate_ws_commits", "DELETE quorate_ws_commits", "INSERT quorate_ws_events",
			"INSERT quorate_ws_documents", "DELETE quorate_ws_documents", "INSERT quorate_ws_cursors", "application in a workspace"),
		[]bound{
			is("SELECT quorate_ws_events", 100, 0, "its limit, for each type"),
			is("SELECT quorate_ws_events", 7000, 0, "a page of 1,000, and their sizes").in("follow a log"),
			is("SELECT quorate_ws_runs", 200, 0, "its limit for each status, or the unfinished runs of one scope"),
			is("DELETE quorate_ws_workspaces", few, 1, "its keys"),
			is("DELETE quorate_ws_cursors", 5000, 1000, "a page of 1,000"),
			is("DELETE quorate_ws_events", 5000, 1000, "the same"),
			is("DELETE quorate_ws_runs", 5000, 1000, "the same"),
			is("DELETE quorate_ws_commits", 5000, 1000, "the same").in("erase a workspace"),
			is("DELETE quorate_ws_documents", 5000, 1000, "the same").in("erase a workspace"),
		})
}

// proportional are the statements whose work grows with some rows, and with these only. Either all of
// them are asked for, or an index that finds fewer would slow down each write. The doc comments of packages fleet,
// coordination and workspace list them.
func proportional(n int) []bound {
	return []bound{
		is("inbox", 9*n, 0, "the whole inbox, once, for a process that gains slots").in("start"),
		is("inbox", 9*n, 0, "the same").in("second process"),
		is("next bound", n/100+few, 0, "on PostgreSQL, the index pages of the ledgers that were swept since the last vacuum").in("second process"),
		is("find event", 2*n+few, 0, "all due events, since an id without an execution has no definition").in("change what has not begun"),
		is("events of many", 2*n+few, 0, "the due events of their definition"),
		is("demand", 25*n, 0, "the latest 50,000 due events of each definition, with a look for the execution of each").in("demand"),
		is("waiting calls", 2*n, 0, "the due events of the calls' definitions"),
		is("failed events", 3*n, 0, "all parked events").in("failed events of a kind"),
		is("on call", 3*n, 0, "the groups of limits that were used within two hours, or have a setting").in("limits"),
		is("reached limits", n+few, 0, "those of them that are of one definition"),
		is("list", 8*n, 0, "the executions with the first label").in("list by label and more"),
		is("count", 15*n, 0, "the same, with a look for each status").in("list by label and more"),
		is("list", 3*n, 0, "the executions of that time").in("list by prefix and time"),
		is("count", 3*n, 0, "the same").in("list by prefix and time"),
		is("pending outbox", n+few, 0, "the entries behind its cursor").in("outbox of one target"),
		is("check", few, 0, "counts the rows that a commit changed").rare(),
		is("copy", 0, 0, "the whole database, which it opens itself").rare(),
		is("check", 20*n, 0, "the whole database").in("check"),

		is("UPDATE quorate_cache", 5*n, n+few, "the entries with the tag").in("empty a cache"),
		is("DELETE quorate_cache", 2*n, n+few, "the entries of the cache").in("empty a cache"),
		is("DELETE quorate_cache_tags", 2*n, n+few, "their tags").in("empty a cache"),
		is("SELECT quorate_ws_runs", 2*n+few, 0, "the runs of one workspace").in("search or read all"),
		is("SELECT quorate_ws_workspaces", n+few, 0, "all workspaces").in("search or read all"),
		is("SELECT quorate_ws_documents", n+few, 0, "the documents of one kind").in("search or read all"),
	}
}
