package plan

import (
	"strings"
	"sync"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Claimer makes the statements of claims in the transactions of an application. It is safe for concurrent use.
type Claimer struct {
	Dialect engine.Dialect
	Tables  SendTables

	// A sync.Map here would have its generic implementation compiled again in each package that imports the store.
	mu    sync.Mutex
	texts map[string]string // by the SQL of the event's value
}

// Within returns the statements that send the start event e through the application's driver. The last one changes a
// row if the event is stored.
func (c *Claimer) Within(e Send) []engine.Statement {
	if c.Dialect == engine.SQLite {
		return []engine.Statement{{Name: "claim", SQL: claimTextsOf(&sqliteOptimistic).single.singleRow, Args: e.claimRow()}}
	}
	var event string
	event, e.Event = stampOneEvent(`w.event`, e.Event)
	return []engine.Statement{
		c.lock(&e, "$"),
		{Name: "claim", SQL: c.postgresText(event), Args: e.claimRow()},
	}
}

// lock returns the PostgreSQL statement that locks the tokens of e's id. mark is the placeholder prefix, "?" or "$".
func (c *Claimer) lock(e *Send, mark string) engine.Statement {
	sql := `INSERT INTO ` + c.Tables.Sent + `(token) VALUES(` + mark + `1),(` + mark + `2) ` + touchToken
	return engine.Statement{Name: "lock subject", SQL: sql, Args: query.Args(engine.Text, e.lockTokens()...)}
}

// postgresText returns the statement for one claim, and caches it. event is the SQL expression for the start event.
func (c *Claimer) postgresText(event string) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if text, found := c.texts[event]; found {
		return text
	}
	// MATERIALIZED hides the values from the planner, which would otherwise plan the statement again for each call.
	text := c.qualified(`WITH w(` + claimColumns + `) AS MATERIALIZED
		(VALUES ($1::text,$2::text,$3::bigint,$4::bigint,$5::text,$6::bigint,$7::bigint,$8::text))
		` + c.sql().insertIfFree(event, c.sql().finishedHolds()))
	if c.texts == nil {
		c.texts = make(map[string]string)
	}
	c.texts[event] = text
	return text
}

func (c *Claimer) sql() claimSQL { return claimSQL{c.Dialect, c.Tables} }

// qualified lets the expressions of package facts find their function, whatever the search path.
func (c *Claimer) qualified(sql string) string {
	return strings.ReplaceAll(oneLine(sql), Unqualified.JSON+"(", c.Tables.JSON+"(")
}

// Repeatable returns the statements for the store's engine, which may be run several times. [Verdicts] reads their results.
func (c *Claimer) Repeatable(token string, e Send) []engine.Statement {
	var stmts []engine.Statement
	texts := *claimTextsOf(&sqliteOptimistic)
	if c.Dialect == engine.PostgreSQL {
		var event string
		event, e.Event = stampOneEvent(`w.event`, e.Event)
		texts.repeatable = NewText("claim", c.qualified(c.sql().repeatable(event)))
		texts.verdict = NewText("verdict", c.qualified(c.sql().verdict()))
		stmts = append(stmts, c.lock(&e, "?"))
	}
	one := func(t *Text, args []engine.Value) engine.Statement {
		return engine.Statement{Name: t.name, SQL: t.singleRow, Args: args, Returning: t.singleRowReturning}
	}
	return append(stmts,
		one(texts.repeatable, append([]engine.Value{engine.Int(0), engine.Text(token)}, e.claimRow()...)),
		one(texts.verdict, e.appendVerdict(nil, token)))
}
