package polling

import (
	"context"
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
}

// Message is a row of the outbox.
type Message struct {
	Seq   int64
	Event string // as it was emitted

	mark string // see markSQL
}

// pageBytes is the size after which a page takes no further message. An rqlite node builds a whole answer in memory.
const pageBytes = 1 << 20

// targetSQL compares the bare column if it can, so that an index which the user has added serves a page.
func (o *Outbox) targetSQL() string {
	if o.Target == "" {
		return `coalesce(target_id,'')=?`
	}
	return `target_id=?`
}

// markSQL identifies a row by its number and its event's id, because a failover or a restore hands out numbers again. The
// id is in hexadecimal, so that any id returns to the database unchanged.
func (o *Outbox) markSQL() string {
	const event = `CAST(event AS TEXT)`
	if o.isOnPostgres() {
		return `seq||':'||encode(convert_to(coalesce(quorate_json(` + event + `,'id'),''),'UTF8'),'hex')`
	}
	return `seq||':'||hex(CASE WHEN json_valid(` + event + `) THEN json_extract(` + event + `,'$.id') END)`
}

func (o *Outbox) isOnPostgres() bool { return o.Store.Engine().Traits().Dialect == engine.PostgreSQL }

// Poll returns the numbers of some messages. They may be gone already.
func (o *Outbox) Poll(ctx context.Context) (Found[int64], error) {
	sql := windowSQL(`seq`, o.targetSQL(), `outbox WHERE seq>?`)
	found, err := o.cursors.poll(ctx, o.Store, func(after query.Row) engine.Statement {
		return engine.Statement{Name: "poll outbox", SQL: sql, Args: []engine.Value{engine.Text(o.Target), engine.Int(after.Int(0))}}
	})
	return convert(found, func(row query.Row) int64 { return row.Int(0) }), err
}

// Page returns the oldest messages whose numbers are above after. It reads the messages of other targets on its way.
func (o *Outbox) Page(ctx context.Context, after int64) ([]Message, error) {
	size := `octet_length(event)` // A cast would make SQLite read each value.
	if o.isOnPostgres() {
		size = `octet_length(CAST(event AS TEXT))`
	}
	sizes := `SELECT seq,` + size + ` AS size FROM outbox WHERE ` + o.targetSQL() + ` AND seq>? ORDER BY seq LIMIT ` + windowText
	sums := `SELECT seq,sum(size) OVER (ORDER BY seq)-size AS ahead FROM (` + sizes + `) s`
	const ofRow = ` FROM outbox o WHERE o.seq=p.seq)`
	sql := `SELECT seq,(SELECT CAST(event AS TEXT)` + ofRow + ` AS event,(SELECT ` + o.markSQL() + ofRow + ` AS mark` +
		` FROM (` + sums + `) p WHERE ahead<` + strconv.Itoa(pageBytes) + ` ORDER BY seq`
	rows, err := query.Rows(ctx, o.Store, "outbox page", sql, engine.Text(o.Target), engine.Int(after))
	page := make([]Message, len(rows))
	for i, row := range rows {
		page[i] = Message{Seq: row.Int(0), Event: outboxrow.WithoutSender(row.Text(1)), mark: row.Text(2)}
	}
	return page, err
}

// Remove deletes messages of a page. It is safe to repeat.
func (o *Outbox) Remove(ctx context.Context, messages []Message) error {
	seqs, marks := make([]string, len(messages)), make([]string, len(messages))
	for i, m := range messages {
		seqs[i], marks[i] = strconv.FormatInt(m.Seq, 10), m.mark
	}
	sql := `DELETE FROM outbox WHERE seq IN (SELECT value FROM json_each('['||?||']')) AND ` + o.markSQL() +
		` IN (SELECT value FROM json_each('["'||replace(?,',','","')||'"]'))`
	if o.isOnPostgres() {
		sql = `DELETE FROM outbox WHERE seq=ANY(CAST(string_to_array(?,',') AS bigint[])) AND ` + o.markSQL() + `=ANY(string_to_array(?,','))`
	}
	ctx, cancel := context.WithTimeout(enginectx.ByIndex.Mark(ctx), o.Store.TimeLimit())
	defer cancel()
	args := []engine.Value{engine.Text(strings.Join(seqs, ",")), engine.Text(strings.Join(marks, ","))}
	_, err := o.Store.Engine().Exec(ctx, []engine.Statement{{Name: "ack page", SQL: sql, Args: args}})
	return err
}
