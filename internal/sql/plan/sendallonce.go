package plan

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/store/engine"
)

// sendAllOnceBytes keeps a statement far below the gigabyte that PostgreSQL accepts. The limit is high because keys are
// sorted only within a statement, and that order prevents deadlocks.
const sendAllOnceBytes = 64 << 20

// SendAllOnceWithin is [SendWithin] on PostgreSQL for many writes with tokens, whose events are of one definition and
// have no names. A token waits for the open transaction that has written it. So the tokens are written in sorted order, lest
// two transactions wait for each other, while the events keep the order of the writes. One statement does both, so that
// no error leaves a token without its event.
func SendAllOnceWithin(writes []*Write, tables SendTables) (stmts []engine.Statement) {
	// IS TRUE makes the planner hash the new tokens. It takes each array for a few rows, and might join them in a loop.
	sql := `WITH t AS (INSERT INTO ` + tables.Sent + `(token) SELECT unnest((SELECT $7::text)::text[]) ON CONFLICT(token) DO NOTHING RETURNING token)` +
		` INSERT INTO ` + tables.Inbox + `(definition_id,execution_id,slot,due,event) SELECT $1::text,id,slot,due,event` +
		` FROM unnest(` + sendAllIDs + `,` + sendAllSlots + `,` + sendAllDues + `,` + sendAllEvents + `,(SELECT $6::text)::text[])` +
		` WITH ORDINALITY e(id,slot,due,event,token,place) WHERE (e.token IN (SELECT t.token FROM t)) IS TRUE ORDER BY place`
	for len(writes) > 0 {
		var rows sendArrays
		var deciding arrayText
		byToken := make(map[string]*Write)
		definition := writes[0].Plain.Sends[0].Definition
		for size := 0; len(writes) > 0 && size < sendAllOnceBytes; writes = writes[1:] {
			w, e := writes[0], &writes[0].Plain.Sends[0]
			if byToken[w.Token] != nil {
				continue // The first event for an id has used the key.
			}
			byToken[w.Token] = w
			rows.add(e)
			deciding.addText(w.Token)
			size += len(e.ID) + len(e.Event)
		}
		args := append(rows.args(definition), deciding.value(), sortedTokens(byToken))
		stmts = append(stmts, engine.Statement{Name: "send", SQL: sql, Args: args})
	}
	return stmts
}

// sortedTokens returns the tokens of the writes as an array, sorted by key. The three tokens of each key keep the order
// in which a single send writes them.
func sortedTokens(byToken map[string]*Write) engine.Value {
	var tokens arrayText
	for _, token := range slices.Sorted(maps.Keys(byToken)) {
		w := byToken[token]
		tokens.addText(w.Token)
		tokens.addText(w.SecondToken)
		tokens.addText(w.link())
	}
	return tokens.value()
}
