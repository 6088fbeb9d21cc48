package plan

import (
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// SendTables are the names of the tables and the function that sends use, for any connection, whatever its search path.
type SendTables struct{ Inbox, Sent, Executions, JSON string }

// Unqualified are the names on SQLite, and on the engine's own connections.
var Unqualified = SendTables{Inbox: "quorate_inbox", Sent: "quorate_sent", Executions: "executions", JSON: "quorate_json"}

// FindSendTables reads the qualified names on PostgreSQL.
const FindSendTables = `SELECT i.relnamespace::regnamespace||'.quorate_inbox' AS inbox,s.relnamespace::regnamespace||'.quorate_sent' AS sent,` +
	`(SELECT e.relnamespace::regnamespace||'.executions' FROM pg_class e WHERE e.oid=to_regclass('executions')) AS executions,` +
	`(pg_identify_object('pg_proc'::regclass,to_regprocedure('quorate_json(text,text)'),0)).schema||'.quorate_json' AS json_function` +
	` FROM pg_class i,pg_class s WHERE i.oid='quorate_inbox'::regclass AND s.oid='quorate_sent'::regclass`

// SendWithin returns the statements that send the only event of w in a transaction of the application. If w has
// tokens, the event is deduplicated, even within that transaction. mark is the driver's placeholder prefix, "?" or
// "$". The statements notify no worker: see package commitwatch.
//
// On PostgreSQL there is one statement. If it had to wait for another sender of the key, its snapshot lacks that sender's
// kind, so it stores no event. The caller must run it again if it has stored fewer events than its Rows.
func SendWithin(w *Write, dialect engine.Dialect, tables SendTables, mark string) []engine.Statement {
	// Table names must not pass through marked, because a schema's name may contain a question mark.
	marked := func(sql string) string { return strings.ReplaceAll(sql, "?", mark) }
	statement := func(sql string, args []engine.Value) engine.Statement {
		return engine.Statement{Name: "send", SQL: sql, Args: args}
	}
	e := &w.Plain.Sends[0]
	event, argument := `?6`, e.Event
	if dialect == engine.PostgreSQL {
		event, argument = stampOneEvent(`?6::text`, e.Event)
	}
	insert := `INSERT INTO ` + tables.Inbox + marked(`(definition_id,execution_id,slot,due,name,event) SELECT ?1,?2,?3,?4,?5,`+event)
	row := []engine.Value{engine.Text(e.Definition), engine.Text(e.ID), engine.Int(Slot(e.Definition, e.ID)), engine.Int(e.Due), e.Name, engine.Text(argument)}
	if w.Token == "" {
		return []engine.Statement{statement(insert, row)}
	}
	if dialect != engine.PostgreSQL {
		return []engine.Statement{
			statement(sendByKindSQLite.singleRow, append([]engine.Value{engine.Int(0)}, w.byKindRow()...)),
			statement(kindTokensSQLite.singleRow, w.kindRow()),
		}
	}
	sql := marked(`WITH w(token,own,other) AS (VALUES (?7::text,?10::text,?11::text))`) +
		`,t AS (INSERT INTO ` + tables.Sent + marked(`(token) VALUES(?7::text),(?8::text),(?9::text) ON CONFLICT(token) DO NOTHING RETURNING token)`) +
		takeKinds(tables.Sent, `SELECT count(*) FROM t WHERE t.token=w.token`) + ` ` + insert + ` FROM w WHERE ` + isKindNew
	return []engine.Statement{{Name: "send", SQL: sql, Args: append(row, w.kindRow()...), Rows: 1}}
}
