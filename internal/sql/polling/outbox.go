package polling

import (
	"context"
	"encoding/hex"
	"fmt"
	"iter"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/outboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Outbox finds, reads and removes the messages of one target. It is not safe for concurrent use.
type Outbox struct {
	Store  query.Store
	Target string // empty for the messages that have none

	cursors cursors
	skipped []string // see Skip
}

// Message is a row of the outbox.
type Message struct {
	Seq    int64
	Event  string // as it was emitted
	Record Record

	mark string // see [outboxrow.SQLMark]
}

// IsSame reports whether two messages are the same row.
func (m Message) IsSame(other Message) bool { return m.mark == other.mark && m.Record == other.Record }

// Record identifies the record that has emitted a message. All rows that name no sender have the same Record. It is in
// hexadecimal, so that it returns to the database unchanged.
type Record string

const recordPrefix = "r" // An empty text would get lost in a list.

// ID returns the record's id, or "" if the row names none.
func (r Record) ID() string {
	escaped, _ := hex.DecodeString(strings.TrimPrefix(string(r), recordPrefix))
	return outboxrow.SenderID(string(escaped))
}

// pageBytes is the size after which a page takes no further message. An rqlite node builds a whole answer in memory.
const pageBytes = 1 << 20

// ScanWindow is the most rows that one request reads in the search for a page. It exceeds [Window], because the search
// has to pass all of them before anything is delivered.
const ScanWindow = 10_000

const isOfTarget = `coalesce(target_id,'')=?`

// recordSQL is a row's [Record].
func (o *Outbox) recordSQL() string {
	return `'` + recordPrefix + `'||` + outboxrow.SQLHex(o.dialect(), outboxrow.SQLSender(o.dialect(), "event"))
}

// textsSQL is a subquery with the texts that its parameter separates by commas. They must need no escaping in JSON.
func (o *Outbox) textsSQL() string {
	if o.isOnPostgres() {
		return `(SELECT unnest(string_to_array(?,',')))`
	}
	return `(SELECT value FROM json_each('["'||replace(?,',','","')||'"]'))`
}

func (o *Outbox) dialect() engine.Dialect { return o.Store.Engine().Traits().Dialect }

func (o *Outbox) isOnPostgres() bool { return o.dialect() == engine.PostgreSQL }

// Skip makes Poll and Page leave out all messages of these records, and of no others.
func (o *Outbox) Skip(records iter.Seq[Record]) {
	o.skipped = o.skipped[:0]
	for record := range records {
		o.skipped = append(o.skipped, string(record))
	}
}

// isWanted returns the condition for the rows that Poll and Page return. It reads no event unless records are skipped.
func (o *Outbox) isWanted() (sql string, args []engine.Value) {
	target := engine.Text(o.Target)
	if len(o.skipped) == 0 {
		return isOfTarget, []engine.Value{target}
	}
	skipped := engine.Text(strings.Join(o.skipped, ","))
	return isOfTarget + ` AND ` + o.recordSQL() + ` NOT IN ` + o.textsSQL(), []engine.Value{target, skipped}
}

// Poll returns the numbers of some messages. They may be gone already.
func (o *Outbox) Poll(ctx context.Context) (Found[int64], error) {
	found, err := o.cursors.poll(ctx, o.Store, func(after query.Row) engine.Statement {
		isWanted, args := o.isWanted()
		sql := windowSQL(`seq`, isWanted, `outbox WHERE seq>?`)
		return engine.Statement{Name: "poll outbox", SQL: sql, Args: append(args, engine.Int(after.Int(0)))}
	})
	return convert(found, func(row query.Row) int64 { return row.Int(0) }), err
}

// Page returns the oldest messages whose numbers are above after. It is empty only if there are none.
func (o *Outbox) Page(ctx context.Context, after int64) ([]Message, error) {
	for {
		seqs, err := o.oldest(ctx, after)
		if err != nil || len(seqs) == 0 {
			return nil, err
		}
		page, err := o.Read(ctx, seqs)
		if err != nil || len(page) > 0 {
			return page, err
		}
	}
}

// oldest returns the numbers of the first messages, without leaving out one that a record has emitted before them.
//
// On PostgreSQL, a transaction may commit a message behind a scan, and the record's next one ahead of it. But a scan
// misses nothing that precedes a message which was visible when it began. So the result is what two scans agree on.
func (o *Outbox) oldest(ctx context.Context, after int64) ([]int64, error) {
	var previous []int64
	for {
		seqs, windows, err := o.scan(ctx, after)
		if err != nil || len(seqs) == 0 || windows == 1 || !o.isOnPostgres() {
			return seqs, err
		}
		agreed := 0
		for agreed < min(len(seqs), len(previous)) && seqs[agreed] == previous[agreed] {
			agreed++
		}
		if agreed > 0 {
			return seqs[:agreed], nil
		}
		previous = seqs
	}
}

// scanSQL returns a query for the first wanted messages in a window, and for the last number of a full window.
func scanSQL(isWanted string) string {
	const rows = `FROM outbox WHERE seq>? ORDER BY seq`
	window := fmt.Sprintf(`SELECT seq,CASE WHEN %s THEN 1 ELSE 0 END AS is_own %s LIMIT %d`, isWanted, rows, ScanWindow)
	wanted := fmt.Sprintf(`SELECT seq FROM (%s) w WHERE is_own=1 ORDER BY seq LIMIT %d`, window, Window)
	last := fmt.Sprintf(`SELECT seq %s LIMIT 1 OFFSET %d`, rows, ScanWindow-1)
	return `SELECT seq,0 AS is_end FROM (` + wanted + `) own UNION ALL SELECT seq,1 FROM (` + last + `) e ORDER BY 1`
}

// scan returns the numbers of up to [Window] messages, and how many windows it has read.
func (o *Outbox) scan(ctx context.Context, after int64) (seqs []int64, windows int, _ error) {
	for hasMore := true; hasMore && len(seqs) < Window; windows++ {
		isWanted, args := o.isWanted()
		args = append(args, engine.Int(after), engine.Int(after))
		rows, err := query.Rows(ctx, o.Store, "scan outbox", scanSQL(isWanted), args...)
		if err != nil {
			return nil, 0, err
		}
		hasMore = false
		for _, row := range rows {
			if row.Int(1) == 1 {
				after, hasMore = row.Int(0), true
			} else if len(seqs) < Window {
				seqs = append(seqs, row.Int(0))
			}
		}
	}
	return seqs, windows, nil
}

// Read returns the messages with these numbers, oldest first, as far as they fit into a page.
func (o *Outbox) Read(ctx context.Context, seqs []int64) ([]Message, error) {
	rows, err := query.Rows(ctx, o.Store, "outbox page", o.pageSQL(), engine.Text(o.Target), listOf(seqs))
	if err != nil {
		return nil, err
	}
	page := make([]Message, len(rows))
	for i, row := range rows {
		page[i] = Message{
			Seq:    row.Int(0),
			Event:  outboxrow.WithoutSender(row.Text(1)),
			Record: Record(row.Text(2)),
			mark:   row.Text(3),
		}
	}
	return page, nil
}

// pageSQL is the query of Read. It adds up the sizes first, so that it reads only the events that fit.
func (o *Outbox) pageSQL() string {
	size := `octet_length(event)` // A cast would make SQLite read each value.
	if o.isOnPostgres() {
		size = `octet_length(CAST(event AS TEXT))`
	}
	sizes := `SELECT seq,` + size + ` AS size FROM outbox WHERE ` + isOfTarget + ` AND ` + o.isListedSQL()
	offsets := `SELECT seq,sum(size) OVER (ORDER BY seq)-size AS bytes_before FROM (` + sizes + `) s`
	lookUp := func(value string) string { return `(SELECT ` + value + ` FROM outbox o WHERE o.seq=p.seq)` }
	return `SELECT seq,` +
		lookUp(`CAST(event AS TEXT)`) + ` AS event,` +
		lookUp(o.recordSQL()) + ` AS record,` +
		lookUp(outboxrow.SQLMark(o.dialect())) + ` AS mark` +
		` FROM (` + offsets + `) p WHERE bytes_before<` + strconv.Itoa(pageBytes) + ` ORDER BY seq`
}

// Remaining returns which of these numbers the target's messages still have. Like a poll, it may see an old state.
func (o *Outbox) Remaining(ctx context.Context, seqs []int64) (map[int64]bool, error) {
	sql := `SELECT seq FROM outbox WHERE ` + isOfTarget + ` AND ` + o.isListedSQL()
	rows, err := query.Rows(enginectx.Poll.Mark(ctx), o.Store, "remaining messages", sql, engine.Text(o.Target), listOf(seqs))
	remaining := make(map[int64]bool, len(rows))
	for _, row := range rows {
		remaining[row.Int(0)] = true
	}
	return remaining, err
}

// isListedSQL is a condition on a row's number. Its parameter is the result of listOf.
func (o *Outbox) isListedSQL() string {
	if o.isOnPostgres() {
		return `seq=ANY(CAST(string_to_array(?,',') AS bigint[]))`
	}
	return `seq IN (SELECT value FROM json_each('['||?||']'))`
}

func listOf(seqs []int64) engine.Value {
	texts := make([]string, len(seqs))
	for i, seq := range seqs {
		texts[i] = strconv.FormatInt(seq, 10)
	}
	return engine.Text(strings.Join(texts, ","))
}

// Remove deletes messages of a page. It is safe to repeat.
func (o *Outbox) Remove(ctx context.Context, messages []Message) error {
	seqs, marks := make([]int64, len(messages)), make([]string, len(messages))
	for i, m := range messages {
		seqs[i], marks[i] = m.Seq, m.mark
	}
	isMarked := ` IN ` + o.textsSQL()
	if o.isOnPostgres() { // A subquery would become a nested loop, which parses each event once for each mark.
		isMarked = `=ANY(string_to_array(?,','))`
	}
	sql := `DELETE FROM outbox WHERE ` + o.isListedSQL() + ` AND ` + outboxrow.SQLMark(o.dialect()) + isMarked
	ctx, cancel := context.WithTimeout(enginectx.ByIndex.Mark(ctx), o.Store.TimeLimit())
	defer cancel()
	args := []engine.Value{listOf(seqs), engine.Text(strings.Join(marks, ","))}
	_, err := o.Store.Engine().Exec(ctx, []engine.Statement{{Name: "ack page", SQL: sql, Args: args}})
	return err
}
