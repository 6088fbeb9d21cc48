package transfer

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/store/engine"
)

// The bounds of a batch, which is all that is in memory at a time. A larger row is a batch of its own.
const (
	batchRows  = 2000
	batchBytes = 1 << 20
)

// list joins the columns, each put into format.
func list(columns []column, format, separator string) string {
	parts := make([]string, len(columns))
	for i, c := range columns {
		parts[i] = fmt.Sprintf(format, quote(c.name))
	}
	return strings.Join(parts, separator)
}

// scan reads the rows after a key, or all if that is nil, in the order of the database's own index. It
// asks for the sizes of rows first, to know how many fit into a batch.
func (d database) scan(ctx context.Context, t table, after row, do func([]row) error) error {
	size := `+coalesce(length(CAST(%s AS BLOB)),0)`
	if d.isPostgres() {
		size = `+coalesce(octet_length(%s::text),0)`
	}
	size = "0" + list(slices.DeleteFunc(slices.Clone(t.columns), func(c column) bool { return c.kind != engine.KindText }), size, "")
	key := list(t.columns[:t.keys], "%s", ",")
	for limit := batchRows; ; {
		marks, args := bind(nil, after)
		from := ` FROM ` + quote(t.name)
		if after != nil {
			from += ` WHERE (` + key + `)>` + marks
		}
		from += ` ORDER BY ` + key + ` LIMIT ?`
		sizes, err := d.query(ctx, 1, `SELECT `+size+` AS row_size`+from, append(args, engine.Int(int64(limit)))...)
		if err != nil || len(sizes) == 0 {
			return err
		}
		n, bytes := 1, sizes[0].int(0)
		for ; n < len(sizes) && bytes+sizes[n].int(0) <= batchBytes; n++ {
			bytes += sizes[n].int(0)
		}
		rows, err := d.query(ctx, len(t.columns), `SELECT `+list(t.columns, "%[1]s AS %[1]s", ",")+from, append(args, engine.Int(int64(n)))...)
		if err != nil {
			return err
		}
		if len(rows) != n {
			return fmt.Errorf("%s: %s changed while it was read", d.role, t.name)
		}
		for i, r := range rows {
			if err := t.normalize(r, sizes[i].int(0)); err != nil {
				return fmt.Errorf("%s: %w", d.role, err)
			}
		}
		if err := do(rows); err != nil || n == len(sizes) && n < limit {
			return err
		}
		after, limit = rows[n-1][:t.keys], min(2*n, batchRows)
	}
}

// normalize gives each value the kind of its column, and refuses what not every engine can hold.
// size is the length of the row's texts as they are stored.
func (t table) normalize(r row, size int64) error {
	for i, c := range t.columns {
		text, isText := r[i].Bytes()
		number, isNumber := r[i].Float()
		isKey := i < t.keys
		textInText := c.kind == engine.KindText && isText
		isBlobKey := isKey && r[i].Kind() == engine.KindBlob
		isFinite := isNumber && !math.IsInf(number, 0) && !math.IsNaN(number)
		switch {
		case r[i].IsNull() && !isKey:
		case textInText && !utf8.ValidString(text):
			return t.refuse(r, c.name+" is not valid UTF-8")
		case textInText && !isBlobKey:
			r[i], size = engine.Text(text), size-int64(len(text)) // the store reads a blob as text too
		case c.kind == engine.KindFloat && isFinite && !isKey:
			r[i] = engine.Float(number)
		case c.kind != engine.KindInt || r[i].Kind() != engine.KindInt:
			return t.refuse(r, fmt.Sprintf("%s holds a %s that is no valid %s", c.name, r[i].Kind(), c.kind))
		}
	}
	if size != 0 { // rqlite replaces what is not UTF-8 on the way
		return t.refuse(r, "a text is not valid UTF-8, or changed while it was read")
	}
	return nil
}

// checkHolds refuses a row that this engine cannot store, although others can.
func (d database) checkHolds(t table, r row) error {
	for i, c := range t.columns {
		if strings.IndexByte(r.text(i), 0) >= 0 && d.isPostgres() {
			return t.refuse(r, c.name+" has a NUL character, which PostgreSQL cannot store")
		}
	}
	return nil
}

func (t table) refuse(r row, why string) error {
	return fmt.Errorf("%w: in %s %v, %s. Repair or delete that row", ErrValue, t.name, r[:t.keys], why)
}

// inserts returns idempotent statements that add rows.
func (d database) inserts(t table, rows []row) (stmts []engine.Statement) {
	head := `INSERT INTO ` + quote(t.name) + `(` + list(t.columns, "%s", ",") + `) VALUES `
	tail := ` ON CONFLICT(` + list(t.columns[:t.keys], "%s", ",") + `) DO NOTHING`
	for part := range slices.Chunk(rows, max(1, min(d.Traits().RowsPerStatement, d.Traits().MaxParams/len(t.columns)))) {
		values, args := make([]string, len(part)), make(row, 0, len(part)*len(t.columns))
		for i, r := range part {
			values[i], args = bind(args, r)
		}
		stmts = append(stmts, engine.Statement{Name: "copy", Rows: len(part), SQL: head + strings.Join(values, ",") + tail, Args: args})
	}
	return stmts
}
