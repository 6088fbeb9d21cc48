// Package outboxrow records which execution has emitted a row of the outbox, so that an erasure can find the row.
//
// The table is shared with other services and has no column for the sender. So the sender's id is the first field of
// the event's JSON, and relays treat it like any other field that they do not know.
package outboxrow

import (
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	// beginning is what comes before the id. The id has no quote, even an escaped one, so SQL needs no JSON parser to
	// find its end.
	beginning = `{"quorate_sender":"`
	// longestSender is the size of the longest id if each byte is escaped, with the closing quote.
	longestSender = names.Longest*len(`\u0000`) + 1
)

// WithSender returns the JSON of an event as the outbox stores it. An event can have a sender already, if another relay
// has passed it on. That one is replaced.
func WithSender(event, id string) string {
	fields, _ := cutSender(event)
	return beginning + Escaped(id) + `",` + fields
}

// Escaped returns an id as [SQLSender] yields it.
func Escaped(id string) string {
	var room [128]byte
	quoted := jsontext.AppendQuoted(room[:0], id)
	return strings.ReplaceAll(string(quoted[1:len(quoted)-1]), `\"`, `\u0022`)
}

// WithoutSender returns the JSON of an event as it was emitted.
func WithoutSender(stored string) string {
	if fields, found := cutSender(stored); found {
		return "{" + fields
	}
	return stored
}

// cutSender returns what follows the opening brace and the sender.
func cutSender(event string) (fields string, found bool) {
	if rest, has := strings.CutPrefix(event, beginning); has {
		if fields, found = strings.CutPrefix(rest[strings.IndexByte(rest, '"')+1:], ","); found {
			return fields, true
		}
	}
	return strings.TrimPrefix(event, "{"), false
}

// SQLSender is the sender in a column of events, still escaped, or null. It does not depend on valid JSON.
func SQLSender(d engine.Dialect, column string) string {
	text, length := `CAST(`+column+` AS TEXT)`, strconv.Itoa(len(beginning))
	// The brace is written by its number, since a plan.Text would take it for the beginning of its rows.
	hasSender := `substr(` + text + `,1,` + length + `)=` + query.Char(d) + `(123)||'` + beginning[1:] + `'`
	rest := `substr(` + text + `,` + length + `+1,` + strconv.Itoa(longestSender) + `)`
	return `CASE WHEN ` + hasSender + ` THEN substr(` + rest + `,1,nullif(` + query.Instr(d) + `(` + rest + `,'"'),0)-1) END`
}

// SQLField is a field of the JSON in a column of events, or null. It does not depend on valid JSON.
func SQLField(d engine.Dialect, column, field string) string {
	text := `CAST(` + column + ` AS TEXT)`
	if d == engine.PostgreSQL {
		return `quorate_json(` + text + `,'` + field + `')`
	}
	return `CASE WHEN json_valid(` + text + `) THEN json_extract(` + text + `,'$.` + field + `') END`
}

// SQLMark identifies a row of the outbox by its number and its event's id, because a failover or a restore hands out
// numbers again.
func SQLMark(d engine.Dialect) string { return `seq||':'||` + SQLHex(d, SQLField(d, "event", "id")) }

// SQLHex is a text in hexadecimal, in which any text returns to the database unchanged. It is empty for null.
func SQLHex(d engine.Dialect, text string) string {
	if d == engine.PostgreSQL {
		return `encode(convert_to(coalesce(` + text + `,''),'UTF8'),'hex')`
	}
	return `hex(` + text + `)`
}

// SenderID returns the id for a result of [SQLSender], or "" if there is none.
func SenderID(escaped string) string {
	literal, err := jsontext.Check(`"`+escaped+`"`, 1)
	if err != nil {
		return ""
	}
	return jsontext.Unquote(literal)
}
