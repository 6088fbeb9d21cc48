package plan

import (
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// SendTables are the names of quorate_inbox and quorate_sent for any connection, whatever its search path.
type SendTables struct{ Inbox, Sent string }

// FindSendTables reads them on PostgreSQL.
const FindSendTables = `SELECT i.relnamespace::regnamespace||'.quorate_inbox' AS inbox,s.relnamespace::regnamespace||'.quorate_sent' AS sent` +
	` FROM pg_class i,pg_class s WHERE i.oid='quorate_inbox'::regclass AND s.oid='quorate_sent'::regclass`

// SendWithin returns the statements that send the one event of w in a transaction of the application.
// If w has tokens, the event is accepted once, also within that transaction. mark begins a parameter.
// They wake nobody: see package commitwatch.
func SendWithin(w *Write, dialect engine.Dialect, tables SendTables, mark string) []engine.Statement {
	event := `?6`
	if dialect == engine.PostgreSQL {
		event = stampedWithTransaction(`?6::text`)
	}
	insert := `INSERT INTO {inbox}(definition_id,execution_id,slot,due,name,event) SELECT ?1,?2,?3,?4,?5,` + event
	statement := func(sql string, args []engine.Value) engine.Statement {
		return engine.Statement{Name: "send", Args: args, SQL: strings.NewReplacer("{inbox}", tables.Inbox, "{sent}", tables.Sent, "?", mark).Replace(sql)}
	}
	e := &w.Plain.Sends[0]
	row := []engine.Value{engine.Text(e.Definition), engine.Text(e.ID), engine.Int(Slot(e.Definition, e.ID)), engine.Int(e.Due), e.Name, engine.Text(e.Event)}
	if w.Token == "" {
		return []engine.Statement{statement(insert, row)}
	}
	tokens := []engine.Value{engine.Text(w.Token), engine.Text(w.Other), engine.Text(w.link())}
	if dialect == engine.PostgreSQL {
		return []engine.Statement{statement(`WITH t AS (INSERT INTO {sent}(token) VALUES(?7),(?8),(?9) ON CONFLICT(token) DO NOTHING RETURNING token) `+
			insert+` FROM t WHERE t.token=?7`, append(row, tokens...))}
	}
	return []engine.Statement{
		statement(insert+` WHERE NOT EXISTS(SELECT 1 FROM {sent} WHERE token=?7)`, append(row, tokens[0])),
		statement(`INSERT INTO {sent}(token) VALUES(?1),(?2),(?3) ON CONFLICT(token) DO NOTHING`, tokens),
	}
}
