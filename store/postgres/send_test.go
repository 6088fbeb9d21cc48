package postgres

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

// writeMeter records the writes of an engine's connections.
type writeMeter struct {
	net.Conn
	writes, largest *atomic.Int64
}

func (m writeMeter) Write(b []byte) (int, error) {
	m.writes.Add(1)
	m.largest.Store(max(m.largest.Load(), int64(len(b))))
	return m.Conn.Write(b)
}

func (m writeMeter) NetConn() net.Conn { return m.Conn }

// openMetered opens an engine whose writes are recorded.
func openMetered(t *testing.T, url string, opts ...Option) (*Engine, writeMeter) {
	m := writeMeter{writes: new(atomic.Int64), largest: new(atomic.Int64)}
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := new(net.Dialer).DialContext(ctx, network, address)
		return writeMeter{c, m.writes, m.largest}, err
	}
	return open(t, url, append(opts, WithDialContext(dial))...), m
}

func TestLargeBatchIsWrittenInPiecesOfOneTransaction(t *testing.T) {
	e, meter := openMetered(t, schema(t))
	var batch []engine.Statement
	for i := range 100 {
		batch = append(batch, st("INSERT INTO t VALUES(?,length(?))", fmt.Sprint(i), strings.Repeat("x", 20_000)))
	}
	_, err := e.Exec(t.Context(), append(batch, put("0", 1)))
	if left := number(t, e, "SELECT count(*) AS n FROM t"); engine.OutcomeOf(err) != engine.NotApplied || left != 0 {
		t.Errorf("a batch with a duplicate at its end has left %d rows: %v", left, err)
	}
	exec(t, e, batch...)
	if n := number(t, e, "SELECT sum(v)::bigint AS n FROM t"); n != 100*20_000 {
		t.Errorf("%d bytes have arrived", n)
	}
	if n := meter.largest.Load(); n > 2*pieceBytes {
		t.Errorf("one write had %d bytes", n)
	}
}
