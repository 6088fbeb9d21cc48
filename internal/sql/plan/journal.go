package plan

import "github.com/quorate/quorate/store/engine"

// JournalRow is a row of quorate_journal. It replaces the execution's row at the same place.
type JournalRow struct {
	Place int64
	Data  string
}

var (
	journalOptimistic  = NewText("journal", insertJournal+` VALUES {(?,?,?)}`+replaceJournal).withID()
	journalConditional = journalText(``, ``, isNotLost).withID()
	journalPostgres    = journalText(`token,`, `?,`, isWinner).withID().withToken()

	requireEventOptimistic  = requireEventText(``, ``, isSameEvent, `true`).withID().withSingleRow(requireOneEvent)
	requireEventConditional = requireEventText(``, ``, isSameEvent, isNotLost).withID()
	requireEventPostgres    = requireEventText(`token,`, `?,`, isSameEventPostgres, isWinner).withID().withToken()
)

const (
	insertJournal   = `INSERT INTO quorate_journal(execution_id,place,data)`
	replaceJournal  = ` ON CONFLICT(execution_id,place) DO UPDATE SET data=excluded.data`
	requireOneEvent = insertJournal + ` SELECT ?1,0,NULL WHERE (SELECT CAST(execution_id AS TEXT)=?1 AND instr(event,?3)>0 FROM quorate_inbox WHERE seq=?2) IS NOT TRUE`
)

// journalText returns the statement that writes journal rows if the condition won is true. column and parameter add
// the commit's token to each row, or are empty.
func journalText(column, parameter, won string) *Text {
	return NewText("journal", `WITH w(id,`+column+`place,data) AS (VALUES {(?,`+parameter+`?,?)}) `+
		insertJournal+` SELECT w.id,w.place,w.data FROM w WHERE `+won+replaceJournal)
}

// requireEventText returns a statement that writes nothing, but violates a constraint if a required event is gone.
func requireEventText(column, parameter, sameEvent, won string) *Text {
	return NewText("need", `WITH w(id,`+column+`seq,fingerprint) AS (VALUES {(?,`+parameter+`?,?)}) `+
		insertJournal+` SELECT w.id,0,NULL FROM w WHERE (SELECT `+sameEvent+` FROM quorate_inbox i WHERE i.seq=w.seq) IS NOT TRUE AND `+won)
}

func (p *Plan) addJournal(w *Write) {
	for _, row := range w.RequiredEvents {
		p.add(requireEvent, w, engine.Int(row.Seq), engine.Text(row.Fingerprint))
	}
	for _, row := range w.Journal {
		p.add(journal, w, engine.Int(row.Place), engine.Text(row.Data))
	}
}
