package plan

import "github.com/quorate/quorate/store/engine"

// JournalRow is a row of quorate_journal. It replaces the execution's row at the same place.
type JournalRow struct {
	Place int64
	Data  string
	// Needs is an event without which the database refuses the commit, or zero. It fences a commit that
	// creates its execution and takes no event, which no version could do.
	Needs InboxRow
}

// SetJournal gives a *store.Commit its journal rows, of which the first needs the event of a
// *store.InboxEntry unless that is nil. Package store sets it, so that it has to export nothing.
var SetJournal func(commit any, rows []JournalRow, event any)

var (
	journalTogether    = journalText(``, ``, isSameEvent, `true`).id().alone(journalRow)
	journalApart       = journalText(``, ``, isSameEvent, isNotLost).id()
	journalInterleaved = journalText(`token,`, `?,`, isSameEventPostgres, isWinner).id().token()
)

const (
	replaceJournal = ` ON CONFLICT(execution_id,place) DO UPDATE SET data=excluded.data`
	journalRow     = `INSERT INTO quorate_journal(execution_id,place,data) VALUES(?1,?2,` +
		`CASE WHEN ?3=0 OR (SELECT CAST(execution_id AS TEXT)=?1 AND instr(event,?4)>0 FROM quorate_inbox WHERE seq=?3) THEN ?5 END)` + replaceJournal
)

// Where a needed event is gone, data is null and breaks its constraint.
func journalText(column, parameter, sameEvent, won string) *Text {
	return NewText("journal", `WITH w(id,`+column+`place,seq,fingerprint,data) AS (VALUES {(?,`+parameter+`?,?,?,?)})`+
		` INSERT INTO quorate_journal(execution_id,place,data) SELECT w.id,w.place,`+
		`CASE WHEN w.seq=0 OR (SELECT `+sameEvent+` FROM quorate_inbox i WHERE i.seq=w.seq) THEN w.data END FROM w WHERE `+won+replaceJournal)
}

func (p *Plan) addJournal(w *Write) {
	for _, row := range w.Journal {
		p.add(journal, w, engine.Int(row.Place), engine.Int(row.Needs.Seq), engine.Text(row.Needs.Fingerprint), engine.Text(row.Data))
	}
}
