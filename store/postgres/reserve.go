package postgres

import "errors"

// maxKeptBuffer bounds the send buffer that stays with a connection. A full batch fits.
const maxKeptBuffer = 6 << 20

// sendBuffer is a message without bytes that replaces the driver's send buffer, since the driver drops
// a large one after each request. It may keep this one, so connections cannot share them.
type sendBuffer []byte

func (sendBuffer) Frontend()                           {}
func (sendBuffer) Decode([]byte) error                 { return errors.ErrUnsupported }
func (b sendBuffer) Encode(dst []byte) ([]byte, error) { return append(b[:0], dst...), nil }

// reserve makes room for a job's messages.
func (c *conn) reserve(j *job) {
	size := 0
	for i := range j.stmts {
		size += encodedSize(&j.stmts[i])
		if j.unprepared {
			size += 2 * len(j.texts[i].sql)
		}
	}
	if size > maxKeptBuffer {
		c.pg.Frontend().Send(make(sendBuffer, 0, size))
		return
	}
	if size > cap(c.out) {
		c.out = make(sendBuffer, 0, min(size+size/2, maxKeptBuffer))
	}
	c.pg.Frontend().Send(&c.out)
}
