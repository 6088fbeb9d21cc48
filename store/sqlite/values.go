package sqlite

import (
	"fmt"
	"unsafe"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/store/engine"
)

// bind binds args to s and returns how many bytes of text SQLite now holds for them.
// SQLite copies texts as they are, with NULs and invalid UTF-8.
func bind(s *sqlite3.Stmt, args []engine.Value, c *call) (size int, err error) {
	for i := range args {
		v := &args[i]
		switch v.Kind() {
		case engine.KindText:
			text, _ := v.Text()
			size += len(text)
			err = s.BindText(i+1, text)
		case engine.KindInt:
			n, _ := v.Int()
			err = s.BindInt64(i+1, n)
		case engine.KindFloat:
			f, _ := v.Float()
			err = s.BindFloat(i+1, f)
		case engine.KindNow:
			n, _ := v.At(c.now()).Int()
			err = s.BindInt64(i+1, n)
		case engine.KindBlob:
			b, _ := v.Bytes()
			size += len(b)
			err = s.BindBlob(i+1, []byte(b))
		default:
			err = s.BindNull(i + 1)
		}
		if err != nil {
			return size, fmt.Errorf("parameter %d: %w", i+1, err)
		}
	}
	return size, nil
}

// valueSize is what a value takes in memory beside its text.
const valueSize = int64(unsafe.Sizeof(engine.Value{}))

// column returns the value of column i of the current row of s, or false if the call has
// no room left for it. It copies texts and blobs once, out of SQLite's memory.
func column(s *sqlite3.Stmt, i int, c *call) (v engine.Value, ok bool) {
	c.room -= valueSize
	switch s.ColumnType(i) {
	case sqlite3.INTEGER:
		v = engine.Int(s.ColumnInt64(i))
	case sqlite3.FLOAT:
		v = engine.Float(s.ColumnFloat(i))
	case sqlite3.TEXT:
		text := s.ColumnRawText(i)
		c.room -= int64(len(text))
		if c.room >= 0 {
			v = engine.Text(string(text))
		}
	case sqlite3.BLOB:
		blob := s.ColumnRawBlob(i)
		c.room -= int64(len(blob))
		if c.room >= 0 {
			v = engine.Blob(string(blob))
		}
	}
	return v, c.room >= 0
}
