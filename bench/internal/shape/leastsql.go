package shape

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/bench/internal/noise"
	"github.com/quorate/quorate/store/engine"
)

// leastSQL stores a batch of events in one transaction, then writes their states and deletes them
// in another. Its tables have only a primary key. It reads nothing, checks nothing and encodes no JSON.
type leastSQL struct {
	eng     engine.Engine
	batch   int // rows in a transaction
	rows    int // in a statement
	writers int
	seq     atomic.Int64

	send, create, update, remove string
}

func newLeastSQL(ctx context.Context, eng engine.Engine, name string, batch int) (*leastSQL, error) {
	l := &leastSQL{eng: eng, batch: batch, rows: min(100, batch), writers: 2}
	list := func(row string) string { return strings.Repeat(","+row, l.rows)[1:] }
	tables := []string{
		"CREATE TABLE least_events(seq INTEGER PRIMARY KEY,id TEXT,event TEXT)",
		"CREATE TABLE least_states(id TEXT PRIMARY KEY,version INTEGER,data TEXT)",
	}
	l.update = "WITH w(id,data) AS (VALUES " + list("(?,?)") + ") UPDATE least_states SET version=version+1,data=w.data FROM w WHERE least_states.id="
	switch name {
	case "sqlite":
		l.rows, l.writers, l.update = 1, 1, "UPDATE least_states SET version=version+1,data=?2 WHERE id=?1"
	case "rqlite":
		l.update += "w.id"
	case "postgres":
		l.update += "ANY(ARRAY[w.id])" // rules out a hash join over the whole table
		tables = []string{
			"CREATE TABLE least_events(seq bigint PRIMARY KEY,id text,event text)",
			`CREATE TABLE least_states(id text COLLATE "C" PRIMARY KEY,version bigint,data text) WITH (fillfactor=60)`,
		}
	}
	l.send = "INSERT INTO least_events VALUES " + list("(?,?,?)")
	l.create = "INSERT INTO least_states VALUES " + list("(?,1,?)")
	l.remove = "DELETE FROM least_events WHERE seq IN (" + list("?") + ")"
	return l, eng.Define(ctx, tables)
}

func (l *leastSQL) run(ctx context.Context, p pass) error {
	var writers errgroup.Group
	for w := range l.writers {
		writers.Go(func() error { return l.write(ctx, p, w) })
	}
	return writers.Wait()
}

// write does one writer's batches of a pass.
func (l *leastSQL) write(ctx context.Context, p pass, writer int) error {
	save := l.update
	if p.create {
		save = l.create
	}
	event := engine.Text(`{"kind":"job","Sent":1000000000000000000}`)
	stateBytes := len(`{"N":1,"Pad":""}`) + len(pad)
	var events, states, seqs []engine.Value
	var stmts []engine.Statement
	for at := writer * l.batch; at < len(p.ids); at += l.writers * l.batch {
		events, states, seqs = events[:0], states[:0], seqs[:0]
		first := l.seq.Add(int64(l.batch))
		for i := range l.batch {
			seq, to := engine.Int(first+int64(i)), engine.Text(p.ids[at+i])
			state := engine.Text(noise.Text(stateBytes))
			events, states, seqs = append(events, seq, to, event), append(states, to, state), append(seqs, seq)
		}
		if _, err := l.eng.Exec(ctx, l.appendBatch(stmts[:0], l.send, events)); err != nil {
			return err
		}
		stmts = l.appendBatch(l.appendBatch(stmts[:0], save, states), l.remove, seqs)
		if _, err := l.eng.Exec(ctx, stmts); err != nil {
			return err
		}
	}
	return nil
}

func (l *leastSQL) appendBatch(stmts []engine.Statement, sql string, args []engine.Value) []engine.Statement {
	for part := range slices.Chunk(args, len(args)/l.batch*l.rows) {
		stmts = append(stmts, engine.Statement{SQL: sql, Args: part})
	}
	return stmts
}
