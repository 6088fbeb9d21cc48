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
			stmts, sends = append(stmts, engine.Statement{Name: "send", SQL: sql, Args: args}), sends[n:]
		}
		return stmts
	}
	// Arrays go as texts, which every driver can bind. The subquery keeps the planner from parsing them too.
	// Events are compact JSON, so they go as lines, without escapes.
	sql := insert + `SELECT $1::text,unnest((SELECT $2::text)::text[]),unnest((SELECT $3::text)::bigint[]),unnest((SELECT $4::text)::bigint[]),` +
		`unnest(string_to_array((SELECT ` + stampedWithTransaction(`$5::text`) + `),chr(10)))`
	for len(sends) > 0 {
		var ids, slots, dues arrayText
		var events strings.Builder
		events.Grow(min(len(sends)*len(sends[0].Event)*9/8, sendAllBytes))
		definition := sends[0].Definition
		for ; len(sends) > 0 && events.Len() < sendAllBytes; sends = sends[1:] {
			e := &sends[0]
			ids.addText(e.ID)
			slots.addInt(Slot(definition, e.ID))
			dues.addInt(e.Due)
			events.WriteByte('\n')
			events.WriteString(e.Event)
		}
		args := []engine.Value{engine.Text(definition), ids.value(), slots.value(), dues.value(), engine.Text(events.String()[1:])}
		stmts = append(stmts, engine.Statement{Name: "send", SQL: sql, Args: args})
	}
	return stmts
}

// arrayText is the elements of an array as PostgreSQL reads them, each behind a comma.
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
