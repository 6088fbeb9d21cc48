package plan

import (
	"slices"

	"github.com/quorate/quorate/store/engine"
)

// Catalog returns, without arguments, each statement that a batch of writes or reads may have on an engine: for one row
// and for several. Which of them a program sends depends on how its calls happen to meet.
func Catalog(traits *engine.Traits) []engine.Statement {
	d := traits.Dialect
	texts := []*Text{Load[d], LoadForEvent[d], ReadBack[d], IsProcessed, FindTokens, requireUndeletedText, RenewTokens}
	var stmts []engine.Statement
	if d == engine.PostgreSQL {
		texts = slices.Concat(texts, postgresConditional[:], postgresOptimistic[:], []*Text{guardPostgres, sendKeyedPostgres, sendByKindPostgres, requestPostgres})
		texts = slices.Concat(texts, claimTextsOf(&postgresConditional).all(), claimTextsOf(&postgresOptimistic).all())
		texts = append(texts, loseExecutionsPostgres, loseTimersPostgres, loseEventsPostgres, loseProcessedPostgres, markLosersPostgres)
		texts = append(texts, relistJointPostgres, uncreatePostgres, vacatePostgres, dropVacatedPostgres)
		stmts = append(stmts, applicationLock)
	} else {
		texts = slices.Concat(texts, sqliteOptimistic[:], sqliteConditional[:], []*Text{guardSQLite, sendKeyedSQLite, receiptSQLite, sendByKindSQLite, kindTokensSQLite, requestSQLite})
		texts = slices.Concat(texts, claimTextsOf(&sqliteOptimistic).all(), claimTextsOf(&sqliteConditional).all())
		texts = append(texts, checkReadsSQLite, loseReadsSQLite, loseWithSQLite, markLosersSQLite)
		stmts = append(stmts, engine.Statement{Name: "forget", SQL: clearLost}, listLost, engine.Statement{Name: "check", SQL: rowCheck})
	}
	for _, t := range texts {
		if t == nil {
			continue
		}
		multiRowSQL := t.sql(2)
		if traits.Arrays && t.arrays != "" {
			multiRowSQL = t.arrays
		}
		stmts = append(stmts, engine.Statement{Name: t.name, SQL: t.singleRow}, engine.Statement{Name: t.name, SQL: multiRowSQL})
	}
	return stmts
}
