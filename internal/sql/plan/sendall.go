package plan

import (
	"strconv"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

const (
	sendAllRows  = 1000 // SQLite compiles the inbox's triggers into each statement
	sendAllBytes = 1 << 20
)

// SendAllWithin is [SendWithin] for many events of one definition without tokens and names, which share statements.
func SendAllWithin(sends []Send, dialect engine.Dialect, tables SendTables) (stmts []engine.Statement) {
	insert := `INSERT INTO ` + tables.Inbox + `(definition_id,execution_id,slot,due,event) `
	if dialect != engine.PostgreSQL {
		for len(sends) > 0 {
			first, n := &sends[0], 0
			args := append(make([]engine.Value, 0, 2+3*min(len(sends), sendAllRows)), engine.Text(first.Definition), engine.Int(first.Due))
			for ; n < min(len(sends), sendAllRows) && sends[n].Due == first.Due; n++ {
				e := &sends[n]
				args = append(args, engine.Text(e.ID), engine.Int(Slot(e.Definition, e.ID)), engine.Text(e.Event))
			}
			sql := insert + `SELECT ?,column1,column2,?,column3 FROM (VALUES(?,?,?)` + strings.Repeat(`,(?,?,?)`, n-1) + `)`
			stmts = append(stmts, engine.Statement{Name: "send", SQL: sql, Args: args})
			sends = sends[n:]
		}
		return stmts
	}
	sql := insert + `SELECT $1::text,unnest(` + sendAllIDs + `),unnest(` + sendAllSlots + `),unnest(` + sendAllDues + `),unnest(` + sendAllEvents + `)`
	for len(sends) > 0 {
		var rows sendArrays
		rows.events.Grow(min(len(sends)*len(sends[0].Event)*9/8, sendAllBytes))
		definition := sends[0].Definition
		for ; len(sends) > 0 && rows.events.Len() < sendAllBytes; sends = sends[1:] {
			rows.add(&sends[0])
		}
		stmts = append(stmts, engine.Statement{Name: "send", SQL: sql, Args: rows.args(definition)})
	}
	return stmts
}

// These SQL expressions read the arguments of [sendArrays]. Arrays are sent as texts, which every driver can bind. The
// subquery keeps the planner from parsing them too. Events are compact JSON, so they are sent as lines, without
// escapes.
var (
	sendAllIDs    = `(SELECT $2::text)::text[]`
	sendAllSlots  = `(SELECT $3::text)::bigint[]`
	sendAllDues   = `(SELECT $4::text)::bigint[]`
	sendAllEvents = `string_to_array((SELECT ` + stampedWithTransaction(`$5::text`) + `),chr(10))`
)

// sendArrays are the columns of events for one statement on PostgreSQL.
type sendArrays struct {
	ids, slots, dues arrayText
	events           strings.Builder
}

func (a *sendArrays) add(e *Send) {
	a.ids.addText(e.ID)
	a.slots.addInt(Slot(e.Definition, e.ID))
	a.dues.addInt(e.Due)
	a.events.WriteByte('\n')
	a.events.WriteString(e.Event)
}

func (a *sendArrays) args(definition string) []engine.Value {
	return []engine.Value{engine.Text(definition), a.ids.value(), a.slots.value(), a.dues.value(), engine.Text(a.events.String()[1:])}
}

// arrayText builds a PostgreSQL array literal. Each element is preceded by a comma.
type arrayText []byte

func (a *arrayText) value() engine.Value { return engine.Text("{" + string((*a)[1:]) + "}") }

func (a *arrayText) addInt(n int64) { *a = strconv.AppendInt(append(*a, ','), n, 10) }

func (a *arrayText) addText(s string) {
	b := append(*a, ',', '"')
	for _, c := range []byte(s) {
		if c == '"' || c == '\\' {
			b = append(b, '\\')
		}
		b = append(b, c)
	}
	*a = append(b, '"')
}
