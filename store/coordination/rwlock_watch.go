package coordination

import (
	"sync"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// rwWatch is an [RWLock] value's view of the other holders: how long each row has been unchanged, and which holders are
// dead.
type rwWatch struct {
	writer  watched
	holders map[[2]string]*watched
	stale   revision // the revision of a dead writer's row, or noRevision
	dead    []rwHolder
}

// update records the rows that a poll has read. It reports whether there is a live writer, and which kinds of holders
// are live.
func (w *rwWatch) update(rows *rwRows) (isWriting bool, living map[string]bool) {
	w.stale, w.dead = noRevision, nil
	if rows.writing && (w.writer.unchangedFor(rows.writer, rows.version) >= rows.lease || dead(rows.writer)) {
		w.stale = w.writer.revision
	}
	seen := w.holders
	w.holders = make(map[[2]string]*watched, len(rows.holders))
	living = make(map[string]bool)
	for _, h := range rows.holders {
		key := [2]string{h.kind, h.token}
		s := seen[key]
		if s == nil {
			s = new(watched)
		}
		w.holders[key] = s
		if s.unchangedFor(h.token, h.version) >= h.lease || dead(h.token) {
			w.dead = append(w.dead, h)
		} else if h.live {
			living[h.kind] = true
		}
	}
	return rows.writing && w.stale == noRevision, living
}

// reap returns the statements that delete the rows of expired or dead holders that could block this acquisition. Once a
// second, they delete all expired rows of the name.
func (w *rwWatch) reap(l *RWLock, isReader bool) []engine.Statement {
	p, name := l.p, engine.Text(l.name)
	var list []engine.Statement
	switch {
	case p.reaped.isDue(l.name):
		list = append(list, statement(rwReapAllSQL, name, p.expiryCutoff(), p.now(0)))
	case isReader:
		list = append(list, statement(rwReapIntentsSQL, name, p.expiryCutoff()))
	default:
		list = append(list, statement(rwReapHoldersSQL, name, p.expiryCutoff()))
	}
	for _, h := range w.dead {
		list = append(list, statement(rwReapOneSQL, name, engine.Text(h.kind), engine.Text(h.token), engine.Int(h.version)))
	}
	return list
}

// reapedNames records the read-write locks whose rows have all been scanned in the current second. That scan is
// expensive, because a busy lock has thousands of rows for released tokens.
type reapedNames struct {
	mu    sync.Mutex
	names map[string]bool
	since time.Time
}

// isDue reports true once a second for a name.
func (r *reapedNames) isDue(name string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.since) >= time.Second {
		r.names, r.since = make(map[string]bool), time.Now()
	}
	isDue := !r.names[name]
	r.names[name] = true
	return isDue
}
