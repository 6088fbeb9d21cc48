package plan

import "github.com/quorate/quorate/store/engine"

// A stream keeps the rows of its last StreamKept positions. Older rows are deleted trimStep positions at a time.
const (
	StreamKept = 16 << 10
	trimStep   = 64
)

// StreamRow is a row of quorate_streams. It covers the stream's positions from Place up to, but excluding, Next.
//
// The row is written only while its event is in the inbox, and only if the stream still ends with the row that the
// writer saw last. So rows become visible in order, and the second copy of a request has no effect.
type StreamRow struct {
	Place, Next int64
	// Token is a random id of this row. Behind is the token of the row that it must follow, or "" if the stream must be
	// empty.
	Token, Behind string
	// Parent is the writer's parent, if the parent chose the writer's id. Erasing the parent empties Entry, but keeps
	// the row.
	Parent, Entry string
}

// Append is a write that adds a row to a stream while Event is being handled.
type Append struct {
	StreamRow
	Event InboxRow
	// Marked is true if an earlier write has marked the event's inbox row as having checkpoints: see markEventWhere.
	// The stream's row copies that mark as its scope.
	Marked bool
}

const (
	insertStream = `INSERT INTO quorate_streams(execution_id,place,next_place,scope,token,entry,parent)`
	appendRows   = `WITH w(seq,id,fingerprint,place,next_place,token,behind,entry,parent) AS (VALUES {(?,?,?,?,?,?,?,?,?)}) ` +
		insertStream + ` SELECT w.id,w.place,w.next_place,i.checkpoints,w.token,w."entry",nullif(w.parent,'') FROM w CROSS JOIN `
	followsLastRow = `coalesce((SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id ORDER BY s.place DESC LIMIT 1),'')=w.behind`
	// followsLastRowSQLite says the same without a scalar subquery, which the parser of rqlite 8.23 rejects.
	followsLastRowSQLite = `CASE WHEN w.behind='' THEN NOT EXISTS(SELECT 1 FROM quorate_streams WHERE execution_id=w.id)` +
		` ELSE EXISTS(SELECT 1 FROM (SELECT token FROM quorate_streams WHERE execution_id=w.id ORDER BY place DESC LIMIT 1) s WHERE s.token=w.behind) END`
	keepFirst = ` ON CONFLICT(execution_id,place) DO NOTHING`

	trimRows   = `WITH w(id,place,token,low,high) AS (VALUES {(?,?,?,?,?)}) DELETE FROM quorate_streams WHERE `
	isAppended = `(SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place)=w.token`
	isTrimmed  = `o.execution_id=w.id AND o.place>=w.low AND o.place<w.high`
)

var (
	appendSQLite = NewText("append", appendRows+`quorate_inbox i WHERE i.seq=w.seq AND `+isSameEvent+` AND `+followsLastRowSQLite+keepFirst+` RETURNING token`).
		// A null scope leaves the row out. With a SELECT in place of VALUES, SQLite would make a temporary table.
		withSingleRow(`INSERT OR IGNORE INTO quorate_streams(execution_id,place,next_place,scope,token,entry,parent) VALUES(?2,?4,?5,` +
			`(SELECT checkpoints FROM quorate_inbox WHERE seq=?1 AND CAST(execution_id AS TEXT)=?2 AND instr(event,?3)>0` +
			` AND coalesce((SELECT token FROM quorate_streams WHERE execution_id=?2 ORDER BY place DESC LIMIT 1),'')=?7),?6,?8,nullif(?9,''))`)

	// The lock makes a removal of the event wait, so that its trigger sees the new row.
	appendPostgres = NewText("append", appendRows+`LATERAL (SELECT checkpoints FROM quorate_inbox WHERE seq=w.seq AND `+isSameEventPostgres+` OFFSET 0 FOR KEY SHARE) i`+
		` WHERE `+followsLastRow+keepFirst+` RETURNING token`)

	trimStreamSQLite   = NewText("trim stream", trimRows+`(execution_id,place) IN (SELECT o.execution_id,o.place FROM w CROSS JOIN quorate_streams o WHERE `+isTrimmed+` AND `+isAppended+`)`)
	trimStreamPostgres = NewText("trim stream", trimRows+`ctid=ANY(ARRAY(SELECT o.ctid FROM w CROSS JOIN LATERAL (SELECT o.ctid FROM quorate_streams o WHERE `+isTrimmed+` OFFSET 0) o WHERE `+isAppended+`))`)
)

// These check [SideRows.StreamEnd]. On PostgreSQL they run after the commit has removed its event, which waits for
// any concurrent append.
var (
	requireEndOptimistic  = requireEndText(``, ``, `true`).withID()
	requireEndConditional = requireEndText(``, ``, isNotLost).withID()
	requireEndPostgres    = requireEndText(`token,`, `?,`, isWinner).withID().withToken()
)

// requireEndText returns a statement that writes nothing, but violates a constraint if the stream has grown.
func requireEndText(column, parameter, won string) *Text {
	return NewText("need", `WITH w(id,`+column+`place) AS (VALUES {(?,`+parameter+`?)}) `+insertJournal+` SELECT w.id,0,NULL FROM w`+
		` WHERE (SELECT 1 FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place LIMIT 1)=1 AND `+won)
}

// addAppend adds the row that appends w's entry to its stream. If the entry crosses a multiple of trimStep, it also
// deletes the positions that the stream no longer keeps.
func (p *Plan) addAppend(w *Write) {
	a := w.Append
	seq, id, fingerprint := engine.Int(a.Event.Seq), engine.Text(a.Event.Execution), engine.Text(a.Event.Fingerprint)
	if !a.Marked { // The new row takes its scope from the mark on the event's inbox row.
		p.add(markEvent, w, seq, id, fingerprint)
	}
	place, token := engine.Int(a.Place), engine.Text(a.Token)
	p.add(appendStream, w, seq, id, fingerprint, place, engine.Int(a.Next), token, engine.Text(a.Behind), engine.Text(a.Entry), engine.Text(a.Parent))
	// Each append trims a separate range, so that it does not scan the dead rows that earlier trims have left.
	low := a.Place/trimStep*trimStep - StreamKept
	high := a.Next/trimStep*trimStep - StreamKept
	if high > max(low, 0) {
		p.add(trimStream, w, id, place, token, engine.Int(low), engine.Int(high))
	}
}

// readAppends sets Won for the rows that this request has written.
func (p *Plan) readAppends(results []engine.Result) {
	r := p.rowsOf(appendStream)
	if r.Count == 0 {
		return
	}
	const tokenArgIndex = 5 // the position of token in appendRows
	written := make(map[string]bool, r.Len())
	for at := r.First; at < r.First+r.Count; at++ {
		tokens := results[at].Values
		if st := &p.Statements[at]; !st.Returning && results[at].RowsAffected == 1 {
			tokens = st.Args[tokenArgIndex : tokenArgIndex+1]
		}
		for _, v := range tokens {
			token, _ := v.Bytes()
			written[token] = true
		}
	}
	for _, w := range p.writes {
		if w.Kind == KindAppend {
			w.Won = written[w.Append.Token]
		}
	}
}
