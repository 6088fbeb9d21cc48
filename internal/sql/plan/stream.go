package plan

import "github.com/quorate/quorate/store/engine"

// A stream keeps the rows of its last StreamKept places. Older ones go trimStep places at a time.
const (
	StreamKept = 16 << 10
	trimStep   = 64
)

// StreamRow is a row of quorate_streams. It takes the places from Place up to Next.
//
// It is written only while its event is in the inbox, and only directly behind the row that its writer
// has seen last. So a row is never visible before an earlier one, and a request that arrives twice
// does nothing the second time.
type StreamRow struct {
	Place, Next int64
	// Token is random. Behind is that of the stream's last row, or "" if it has none.
	Token, Behind string
	// Parent is that of the writer, if it has chosen the id. It may be erased while the stream stays, which empties Entry.
	Parent, Entry string
}

// Append is the writing of a row.
type Append struct {
	StreamRow
	Event InboxRow
	// Marked tells that the event has its scope already: see markEventWhere.
	Marked bool
}

const (
	insertStream = `INSERT INTO quorate_streams(execution_id,place,next_place,scope,token,entry,parent)`
	appendRows   = `WITH w(seq,id,fingerprint,place,next_place,token,behind,entry,parent) AS (VALUES {(?,?,?,?,?,?,?,?,?)}) ` +
		insertStream + ` SELECT w.id,w.place,w.next_place,i.checkpoints,w.token,w.entry,nullif(w.parent,'') FROM w CROSS JOIN `
	followsLastRow = `coalesce((SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id ORDER BY s.place DESC LIMIT 1),'')=w.behind`
	keepFirst      = ` ON CONFLICT(execution_id,place) DO NOTHING`

	trimRows   = `WITH w(id,place,token,low,high) AS (VALUES {(?,?,?,?,?)}) DELETE FROM quorate_streams WHERE `
	isAppended = `(SELECT s.token FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place)=w.token`
	isTrimmed  = `o.execution_id=w.id AND o.place>=w.low AND o.place<w.high`
)

var (
	appendSQLite = NewText("append", appendRows+`quorate_inbox i WHERE i.seq=w.seq AND `+isSameEvent+` AND `+followsLastRow+keepFirst+` RETURNING token`).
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

// On PostgreSQL the commit has taken its event by then, and so has waited for a row that was on its way.
var (
	requireEndOptimistic  = requireEndText(``, ``, `true`).withID()
	requireEndConditional = requireEndText(``, ``, isNotLost).withID()
	requireEndPostgres    = requireEndText(`token,`, `?,`, isWinner).withID().withToken()
)

// requireEndText writes nothing. Where a stream has gone on, it breaks a constraint.
func requireEndText(column, parameter, won string) *Text {
	return NewText("need", `WITH w(id,`+column+`place) AS (VALUES {(?,`+parameter+`?)}) `+insertJournal+` SELECT w.id,0,NULL FROM w`+
		` WHERE (SELECT 1 FROM quorate_streams s WHERE s.execution_id=w.id AND s.place=w.place LIMIT 1)=1 AND `+won)
}

func (p *Plan) addAppend(w *Write) {
	a := w.Append
	seq, id, fingerprint := engine.Int(a.Event.Seq), engine.Text(a.Event.Execution), engine.Text(a.Event.Fingerprint)
	if !a.Marked {
		p.add(markEvent, w, seq, id, fingerprint)
	}
	place, token := engine.Int(a.Place), engine.Text(a.Token)
	p.add(appendStream, w, seq, id, fingerprint, place, engine.Int(a.Next), token, engine.Text(a.Behind), engine.Text(a.Entry), engine.Text(a.Parent))
	// Each row has a range of its own, so none goes over the dead rows that earlier ones have left.
	if low, high := a.Place/trimStep*trimStep-StreamKept, a.Next/trimStep*trimStep-StreamKept; high > max(low, 0) {
		p.add(trimStream, w, id, place, token, engine.Int(low), engine.Int(high))
	}
}

// readAppends sets Won for the rows that this request has written.
func (p *Plan) readAppends(results []engine.Result) {
	r := p.rowsOf(appendStream)
	if r.Count == 0 {
		return
	}
	const tokenAt = 5
	written := make(map[string]bool, r.Len())
	for at := r.First; at < r.First+r.Count; at++ {
		tokens := results[at].Values
		if st := &p.Statements[at]; !st.Returning && results[at].RowsAffected == 1 {
			tokens = st.Args[tokenAt : tokenAt+1]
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
