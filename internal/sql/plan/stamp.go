package plan

import "strings"

// On PostgreSQL an event gets its number when it is inserted, but is accepted only when its transaction commits. So
// numbers do not tell whether an event of the application's transaction came before a request to cancel. Only the
// server knows that, and it stamps both: the event with its transaction, and the request with its snapshot.
//
// A sender asks for a stamp by an empty text under its key, as the last member of the event's Meta. Each stamp begins
// with the server's start, since another cluster gives out the same transaction ids.

const (
	// TransactionKey has a stamp such as "1767225600/731".
	TransactionKey = "quorate_transaction"
	// SnapshotKey has one such as "1767225600/729:733:729,731", which ends with a pg_snapshot.
	SnapshotKey = "quorate_snapshot"

	startSecond = `extract(epoch FROM pg_postmaster_start_time())::bigint`
	serverStart = startSecond + `::text||'/'`

	// SQLSnapshot is the stamp of the statement's snapshot.
	SQLSnapshot = serverStart + `||pg_current_snapshot()::text`

	// stampedEvent is the event of the row w. Only urgent events are searched, so that all others cost nothing.
	stampedEvent = `CASE WHEN w.due=1 THEN replace(w.event,'"` + SnapshotKey + `":""','"` + SnapshotKey + `":"'||` + SQLSnapshot + `||'"') ELSE w.event END`
)

// stampedWithTransaction returns SQL that stamps the events in a text, which has one in each line. It looks only at the ends
// of the lines, and so leaves payloads alone.
func stampedWithTransaction(lines string) string {
	const (
		key = `'"` + TransactionKey + `":"'`
		end = `'"}}'||chr(10)`
	)
	return `left(replace(` + lines + `||chr(10),` + key + `||` + end + `,` + key + `||` + serverStart + `||pg_current_xact_id()::text||` + end + `),-1)`
}

// stampOneEvent is stampedWithTransaction for one event. It returns the SQL, and the argument for its parameter. The server
// sets up each function anew for each statement, so this calls as few as it can.
func stampOneEvent(parameter, event string) (sql, argument string) {
	const end = `"}}`
	asksForStamp := strings.HasSuffix(event, `"`+TransactionKey+`":"`+end)
	if !asksForStamp {
		return parameter, event
	}
	return `concat(` + parameter + `,` + startSecond + `,'/'::text,pg_current_xact_id(),'` + end + `'::text)`, strings.TrimSuffix(event, end)
}
