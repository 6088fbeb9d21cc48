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
// kind, and have no names. A token waits for the open transaction that has written it. So the tokens are written in sorted order, lest
// two transactions wait for each other, while the events keep the order of the writes. One statement does both, so that
// no error leaves a token without its event.
func SendAllOnceWithin(writes []*Write, tables SendTables) (stmts []engine.Statement) {
	const isKeyNew = `CASE WHEN w.token IN (SELECT t.token FROM t) THEN 1 ELSE 0 END`
	sql := `WITH w AS MATERIALIZED (SELECT * FROM unnest(` + sendAllIDs + `,` + sendAllSlots + `,` + sendAllDues + `,` + sendAllEvents +
		`,(SELECT $6::text)::text[],(SELECT $7::text)::text[],(SELECT $8::text)::text[]) WITH ORDINALITY e(id,slot,due,event,token,own,other,place))` +
		`,t AS (INSERT INTO ` + tables.Sent + `(token) SELECT unnest((SELECT $9::text)::text[]) ON CONFLICT(token) DO NOTHING RETURNING token)` +
		takeKinds(tables.Sent, isKeyNew) +
		` INSERT INTO ` + tables.Inbox + `(definition_id,execution_id,slot,due,event) SELECT $1::text,id,slot,due,event FROM w WHERE ` + isKindNew + ` ORDER BY place`
	for len(writes) > 0 {
		var rows sendArrays
		var deciding, own, other arrayText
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
			own.addText(w.KindTokens[0])
			other.addText(w.KindTokens[1])
			size += len(e.ID) + len(e.Event)
		}
		args := append(rows.args(definition), deciding.value(), own.value(), other.value(), sortedTokens(byToken))
		stmts = append(stmts, engine.Statement{Name: "send", SQL: sql, Args: args, Rows: len(byToken)})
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
