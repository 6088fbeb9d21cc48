package transfer

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"fmt"
	"math"

	"github.com/quorate/quorate/store/engine"
)

// digest summarises a table. It does not depend on the order of rows, which differs between collations.
type digest struct {
	rows     int64
	sum      [sha256.Size]byte // the XOR of the rows' hashes; keys make all rows different
	sequence int64             // the highest number given out, if the table has a sequence
}

func (d digest) String() string {
	return fmt.Sprintf("%d rows with the checksum %x and the last sequence number %d", d.rows, d.sum[:16], d.sequence)
}

// contents are the digests of a database, by table.
type contents map[string]digest

func (c contents) fingerprint() string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, c))) // maps print in the order of their keys
}

// digest reads every row of one side.
func (c *copier) digest(ctx context.Context, db database, step string) (contents, error) {
	all := make(contents)
	for _, t := range c.tables {
		d, err := c.digestTable(ctx, db, t, step)
		if err != nil {
			return nil, err
		}
		all[t.name] = d
	}
	return all, nil
}

func (c *copier) digestTable(ctx context.Context, db database, t table, step string) (d digest, err error) {
	total, err := db.count(ctx, t)
	if err == nil && t.serial {
		d.sequence, err = db.sequence(ctx, t)
	}
	if err != nil || total == 0 {
		return d, err
	}
	var encoded []byte
	err = db.scan(ctx, t, nil, func(rows []row) error {
		for _, r := range rows {
			if err := c.to.checkHolds(t, r); err != nil {
				return err
			}
			encoded = appendRow(encoded[:0], r)
			sum := sha256.Sum256(encoded)
			subtle.XORBytes(d.sum[:], d.sum[:], sum[:])
			if t.serial && db.role == c.from.role { // the source's table may have no sequence
				d.sequence = max(d.sequence, r.int(0))
			}
		}
		d.rows += int64(len(rows))
		c.progress(step, t.name, d.rows, total)
		return nil
	})
	if err == nil && d.rows != total {
		err = fmt.Errorf("%s: %s changed while it was read", db.role, t.name)
	}
	return d, err
}

func appendRow(b []byte, r row) []byte {
	for i, v := range r {
		b = append(b, byte(v.Kind()))
		switch v.Kind() {
		case engine.KindInt:
			b = binary.AppendVarint(b, r.int(i))
		case engine.KindFloat:
			f, _ := v.Float()
			b = binary.AppendUvarint(b, math.Float64bits(f))
		case engine.KindText:
			b = append(binary.AppendUvarint(b, uint64(len(r.text(i)))), r.text(i)...)
		}
	}
	return b
}
