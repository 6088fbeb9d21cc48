package transfer

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/quorate/quorate/store/engine"
)

// journalTable exists in the target while a copy is unfinished. The store knows its name too.
const journalTable = "quorate_copy"

// The kinds of its entries.
const (
	sourceEntry   = "source"   // the fingerprint of what is copied
	triggerEntry  = "trigger"  // by name, the statement that restores a trigger
	positionEntry = "position" // by table, the key of the last row copied
)

const (
	createJournal = `CREATE TABLE IF NOT EXISTS ` + journalTable + `(kind TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,place BIGINT,PRIMARY KEY(kind,name))`
	insertEntry   = `INSERT INTO ` + journalTable + `(kind,name,value,place) `
	keepEntry     = ` ON CONFLICT(kind,name) DO NOTHING`

	// A trigger's name is saved as DROP TRIGGER takes it.
	// Its place is saved because SQLite runs triggers in an order that follows from their creation.
	triggersSQLite = `SELECT ?,'"'||name||'"','CREATE TRIGGER IF NOT EXISTS'||substr(sql,length('CREATE TRIGGER ')),rowid` +
		` FROM sqlite_master WHERE type='trigger' AND name LIKE 'quorate%'`
	triggersPostgres = `SELECT ?,format('%I ON %s',tgname,tgrelid::regclass),'CREATE OR REPLACE'||substr(pg_get_triggerdef(oid),length('CREATE ')),0` +
		` FROM pg_trigger WHERE tgname LIKE 'quorate%' AND pg_table_is_visible(tgrelid)`
)

// journal is the state of an unfinished copy, as this run found it.
type journal struct {
	db        database
	triggers  []string // statements that restore them
	positions map[string]string
}

// openJournal begins or resumes a copy. It removes Quorate's triggers until the end: they would take
// copied rows for new ones, and stamp, park or drop them.
func openJournal(ctx context.Context, db database, fingerprint string) (*journal, error) {
	if err := db.Define(ctx, []string{createJournal}); err != nil {
		return nil, fmt.Errorf("%s: %w", db.role, err)
	}
	triggers := triggersSQLite
	if db.isPostgres() {
		triggers = triggersPostgres
	}
	if err := db.exec(ctx,
		engine.Statement{SQL: insertEntry + `VALUES(?,'',?,NULL)` + keepEntry, Args: row{engine.Text(sourceEntry), engine.Text(fingerprint)}},
		engine.Statement{SQL: insertEntry + triggers + keepEntry, Args: row{engine.Text(triggerEntry)}},
	); err != nil {
		return nil, err
	}
	entries, err := db.query(ctx, 3, `SELECT kind AS kind,name AS name,value AS value FROM `+journalTable+` ORDER BY place`)
	if err != nil {
		return nil, err
	}
	j := &journal{db: db, positions: make(map[string]string)}
	var drop []string
	for _, e := range entries {
		kind, name, value := e.text(0), e.text(1), e.text(2)
		switch {
		case kind == sourceEntry && value != fingerprint:
			return nil, fmt.Errorf("%w: an unfinished copy of another source, or of this one before it changed. Drop the target, or give a new one", ErrOtherData)
		case kind == triggerEntry:
			j.triggers, drop = append(j.triggers, value), append(drop, `DROP TRIGGER IF EXISTS `+name)
		case kind == positionEntry:
			j.positions[name] = value
		}
	}
	return j, db.Define(ctx, drop)
}

// advance records that a table is copied up to a row.
func (j *journal) advance(t table, last row) engine.Statement {
	key := make([]string, t.keys)
	for i := range key {
		key[i] = last.text(i)
		if t.columns[i].kind == engine.KindInt {
			key[i] = strconv.FormatInt(last.int(i), 10)
		}
	}
	text, _ := json.Marshal(key) // strings always encode
	return engine.Statement{SQL: insertEntry + `VALUES(?,?,?,NULL) ON CONFLICT(kind,name) DO UPDATE SET value=excluded.value`,
		Args: row{engine.Text(positionEntry), engine.Text(t.name), engine.Text(string(text))}}
}

// position returns the key of the last row copied, or nil.
func (j *journal) position(t table) (row, error) {
	text, ok := j.positions[t.name]
	if !ok {
		return nil, nil
	}
	damaged := fmt.Errorf("%w: the position of %s in %s cannot be read", ErrOtherData, t.name, journalTable)
	var parts []string
	if json.Unmarshal([]byte(text), &parts) != nil || len(parts) != t.keys {
		return nil, damaged
	}
	key := make(row, t.keys)
	for i, part := range parts {
		key[i] = engine.Text(part)
		if t.columns[i].kind == engine.KindInt {
			n, err := strconv.ParseInt(part, 10, 64)
			if err != nil {
				return nil, damaged
			}
			key[i] = engine.Int(n)
		}
	}
	return key, nil
}

// finish restores the triggers and then drops the journal, after which the target can be opened.
func (j *journal) finish(ctx context.Context) error {
	if err := j.db.Define(ctx, j.triggers); err != nil {
		return err
	}
	return j.db.Define(ctx, []string{`DROP TABLE IF EXISTS ` + journalTable})
}
