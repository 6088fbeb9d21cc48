package postgres

import (
	"errors"
	"slices"
)

// reserve is a message without bytes that makes room in the driver's send buffer. The driver drops a
// large buffer after each request, and growing it step by step allocates several times its size.
type reserve int

func (reserve) Frontend()                           {}
func (reserve) Decode([]byte) error                 { return errors.ErrUnsupported }
func (n reserve) Encode(dst []byte) ([]byte, error) { return slices.Grow(dst, int(n)), nil }

// size estimates the bytes of a job's messages.
func (j *job) size() reserve {
	const perStatement, perValue = 64, 14
	n := 0
	for i := range j.stmts {
		n += perStatement + perValue*len(j.stmts[i].Args)
		for _, v := range j.stmts[i].Args {
			if text, ok := v.Text(); ok {
				n += len(text)
			}
		}
	}
	return reserve(n)
}
