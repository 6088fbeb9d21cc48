package plan

import "github.com/quorate/quorate/store/engine"

// Checkpoints are rows of quorate_checkpoints for one event, At in microseconds since 1970.
type Checkpoints struct {
	Event InboxRow
	At    int64
	Rows  []Checkpoint
}

// Checkpoint is one of those rows.
type Checkpoint struct {
	Name     string
	Revision int64
	Value    string
}

// The event's row is marked first, so that removing the event also removes its checkpoints. PostgreSQL writes the
// mark every time, because that locks the row against a concurrent removal, which would miss the new checkpoint.
var (
	markEventSQLite   = markEventWhere(`quorate_inbox.seq=w.seq AND checkpoints=0 AND ` + isSameEvent)
	markEventPostgres = markEventWhere(`quorate_inbox.seq=ANY(ARRAY[w.seq]) AND ` + isSameEventPostgres)

	checkpointSQLite   = checkpointFrom(`quorate_inbox i WHERE i.seq=w.seq AND ` + isSameEvent)
	checkpointPostgres = checkpointFrom(`LATERAL (SELECT checkpoints FROM quorate_inbox WHERE seq=w.seq AND ` + isSameEventPostgres + ` OFFSET 0) i`)
)

func markEventWhere(condition string) *Text {
	return NewText("mark event", `WITH w(seq,id,fingerprint) AS (VALUES {(?,?,?)})`+
		` UPDATE quorate_inbox SET checkpoints=coalesce(nullif(checkpoints,0),w.seq) FROM w WHERE `+condition)
}

// checkpointFrom returns the statement that stores checkpoints, or replaces their older revisions. event is the SQL
// that finds the inbox row i, so nothing is stored once the event is gone.
func checkpointFrom(event string) *Text {
	return NewText("checkpoint", `WITH w(seq,id,fingerprint,name,revision,at,bytes,data) AS (VALUES {(?,?,?,?,?,?,?,?)})`+
		` INSERT INTO quorate_checkpoints(execution_id,scope,name,revision,stored_at,bytes,data)`+
		` SELECT w.id,i.checkpoints,w.name,w.revision,w.at,w.bytes,w.data FROM w CROSS JOIN `+event+
		` ON CONFLICT(execution_id,scope,name) DO UPDATE SET revision=excluded.revision,stored_at=excluded.stored_at,bytes=excluded.bytes,data=excluded.data`+
		` WHERE quorate_checkpoints.revision>0 AND quorate_checkpoints.revision<excluded.revision`)
}

func (p *Plan) addCheckpoint(w *Write) {
	event, at := w.Checkpoints.Event, engine.Int(w.Checkpoints.At)
	seq, id, fingerprint := engine.Int(event.Seq), engine.Text(event.Execution), engine.Text(event.Fingerprint)
	p.add(markEvent, w, seq, id, fingerprint)
	for _, c := range w.Checkpoints.Rows {
		p.add(checkpoint, w, seq, id, fingerprint, engine.Text(c.Name), engine.Int(c.Revision), at, engine.Int(int64(len(c.Value))), engine.Text(c.Value))
	}
}

// readCheckpoints sets Won in the checkpoints only if all of them were written. A lower row count does not show which
// were skipped.
func (p *Plan) readCheckpoints(results []engine.Result) {
	r := p.rowsOf(checkpoint)
	if r.Count == 0 {
		return
	}
	written := 0
	for i := range r.Count {
		written += int(results[r.First+i].RowsAffected)
	}
	for _, w := range p.writes {
		if w.Kind == KindCheckpoint {
			w.Won = written == r.Len()
		}
	}
}
