package postgres

import (
	"errors"
	"slices"
	"sync"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// A batch may be megabytes long. Its messages are written in pieces, so that no buffer has to hold all of it. That adds
// no round trip, because nothing waits for a reply between the pieces. The connections share the buffers, because few
// of them write at the same time.

const (
	// pieceBytes is the size at which a piece ends. A statement is never divided.
	pieceBytes = 128 << 10
	// maxKeptBuffer is the capacity of the largest buffer that is reused.
	maxKeptBuffer = 6 << 20
)

// sendMemory holds the buffers in which one piece is encoded.
type sendMemory struct {
	messages sendBuffer
	args     arguments
}

var sendMemoryPool = sync.Pool{New: func() any { return new(sendMemory) }}

// sendBuffer is a pseudo-message that adds no bytes. Sending it makes the driver use it as its send buffer. The driver
// drops a large buffer after each write, and would otherwise allocate a new one each time.
type sendBuffer []byte

func (sendBuffer) Frontend()                           {}
func (sendBuffer) Decode([]byte) error                 { return errors.ErrUnsupported }
func (b sendBuffer) Encode(dst []byte) ([]byte, error) { return append(b[:0], dst...), nil }

// send writes the messages of a job, followed by a Sync. plans has the prepared statement for each of the job's
// statements, or nil. types is the result of describe.
func (c *conn) send(p *pgconn.Pipeline, j *job, plans []*prepared, types map[string][]parameter) error {
	m := sendMemoryPool.Get().(*sendMemory)
	var last unnamed
	for from := 0; ; {
		to, size := j.piece(from, plans)
		if size > cap(m.messages) {
			m.messages = make(sendBuffer, 0, size+size/4)
		}
		c.pg.Frontend().Send(&m.messages)
		for i := from; i < to; i++ {
			st, a := &j.stmts[i], &m.args
			a.set(st, types[st.SQL])
			switch plan := plans[i]; {
			case plan != nil:
				p.SendQueryStatement(plan.desc, a.values, a.formats, plan.formats)
			case last.matches(st, a.types):
				p.SendQueryPrepared("", a.values, a.formats, nil)
			default:
				p.SendQueryParams(j.texts[i].render(st.Args), a.values, a.types, a.formats, nil)
				last = unnamed{st: st, types: append(last.types[:0], a.types...)}
			}
		}
		if to == len(j.stmts) {
			p.SendPipelineSync()
		}
		c.outcomeIfLost = j.outcomeIfLost
		if err := p.Flush(); err != nil {
			return err // The driver may still write Terminate from the buffer, so m is not reused.
		}
		if from = to; from == len(j.stmts) {
			break
		}
	}
	c.pg.Frontend().Send(sendBuffer(nil)) // After a small write, the driver would keep the shared buffer.
	if cap(m.messages) <= maxKeptBuffer {
		sendMemoryPool.Put(m)
	}
	return nil
}

// piece returns the end index of the piece that begins with the statement at from, and its estimated size in bytes.
func (j *job) piece(from int, plans []*prepared) (to, size int) {
	for to = from; to < len(j.stmts) && size < pieceBytes; to++ {
		size += encodedSize(&j.stmts[to])
		if plans[to] == nil {
			size += 2 * len(j.texts[to].sql)
		}
	}
	return to, size
}

// unnamed is the statement that was last sent as text. The server keeps it prepared until the next such statement.
type unnamed struct {
	st    *engine.Statement
	types []uint32
}

// matches reports whether st can reuse u without being parsed again. The commits of a batch often have the same
// statement, and its tables cannot change while the transaction has them locked.
func (u *unnamed) matches(st *engine.Statement, types []uint32) bool {
	if u.st == nil {
		return false
	}
	areApplications := u.st.Name == appsql.Name && st.Name == appsql.Name
	return areApplications && u.st.SQL == st.SQL && slices.Equal(u.types, types)
}
