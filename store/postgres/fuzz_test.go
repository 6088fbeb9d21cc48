package postgres

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/url"
	"os"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// FuzzAnswers changes what a server says, at any place, from the start of the session
// on: the answers of a real PostgreSQL if there is one, else scripted ones that quote the
// password. Whatever comes of it, calls end in time, with typed errors that keep the
// password and with bounded memory, and work again when the server is honest.
func FuzzAnswers(f *testing.F) {
	f.Add([]byte{})
	f.Add([]byte("\x00\x40\x00E\x00\x10\x01\xff\x00\x90\x02\x00"))                    // an error, a long message, a lost byte
	f.Add([]byte("\x01\x80\x00\x7f\x00\x04\x00\xff\x00\x01\x03\x00"))                 // a length of gigabytes, a cut
	f.Add([]byte("\x01\x10\x04D\x00\x01\x00\x00\x00\x01\x00\x00\x00\x01\x00\x00"))    // another message in between
	f.Add([]byte("\x02\x00\x01\x01\x00\x09\x01\x01\x00\x09\x01\x01\x00\x09\x01\x7f")) // bits here and there
	const memory = 64 << 20
	f.Fuzz(func(t *testing.T, data []byte) {
		changes := &changes{data: data}
		target, dial := "postgres://user:secret@localhost/db", func() net.Conn { return nil }
		if real := os.Getenv(postgrestest.Variable); real != "" {
			u, err := url.Parse(real)
			if err != nil {
				t.Fatal(err)
			}
			target, dial = real, func() net.Conn {
				c, err := net.Dial("tcp", u.Host)
				if err != nil {
					t.Fatal(err)
				}
				return c
			}
		} else {
			s := newServer(t)
			rows := withRows([][]byte{[]byte("1"), nil}, [][]byte{[]byte("2"), []byte("two")})
			s.answer = func(m *exchange) ([]pgproto3.BackendMessage, bool) {
				if m.executes > 1 {
					refusal := says("ERROR", "23505")
					refusal.Message = "user:secret may not"
					return []pgproto3.BackendMessage{refusal, &pgproto3.ReadyForQuery{TxStatus: 'I'}}, false
				}
				return rows(m)
			}
			dial = s.dial
		}
		u, _ := url.Parse(target)
		password, _ := u.User.Password()
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
		defer cancel()
		check := func(err error) {
			var typed *engine.Error
			if err != nil && (!errors.As(err, &typed) || strings.Contains(err.Error(), password) || len(err.Error()) > 10_000) {
				t.Errorf("got %.300v", err)
			}
		}
		opts := []Option{WithLogger(slog.New(slog.DiscardHandler)), WithMaxResponse(1 << 20), WithDialContext(func(context.Context, string, string) (net.Conn, error) {
			return &changed{Conn: dial(), changes: changes}, nil
		})}
		began := time.Now()
		e, err := Open(ctx, target, opts...)
		check(err)
		if err == nil {
			for range 2 {
				_, err = e.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT oid::text AS a,relname::text AS b FROM pg_class LIMIT 20"}})
				check(err)
				_, err = e.Exec(ctx, []engine.Statement{st("SELECT ? AS a", "x"), st("SELECT * FROM quorate_nowhere")})
				check(err)
			}
			changes.stop()
			if _, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT 1::text AS a,2::text AS b"}}); err != nil {
				t.Errorf("when the server is honest: %v", err)
			}
			if err := e.Close(); err != nil {
				t.Error(err)
			}
		}
		if took := time.Since(began); took > 10*time.Second {
			t.Errorf("it took %v", took)
		}
		runtime.ReadMemStats(&after)
		if n := after.TotalAlloc - before.TotalAlloc; n > memory {
			t.Errorf("%d bytes were allocated", n)
		}
	})
}

// FuzzStore changes what a real PostgreSQL says below a whole store: each call ends in time,
// with bounded memory, none says the password, and the store works when the server is honest.
func FuzzStore(f *testing.F) {
	for _, seed := range []string{"", "\x00\x40\x00E\x00\x10\x01\xff\x00\x90\x02\x00", "\x01\x80\x00\x7f\x00\x04\x00\xff", "\x00\x90\x01\x01\x01\x09\x04\x01\x02\x09\x01\x7f"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		target := postgrestest.Schema(t)
		u, err := url.Parse(target)
		if err != nil {
			t.Fatal(err)
		}
		password, _ := u.User.Password()
		changes := new(changes)
		e := open(t, target, WithMaxResponse(1<<20), WithMaxConns(2), WithDialContext(func(ctx context.Context, network, address string) (net.Conn, error) {
			c, err := new(net.Dialer).DialContext(ctx, network, address)
			if err != nil {
				return nil, err
			}
			return &changed{Conn: c, changes: changes}, nil
		}))
		s, err := store.New(t.Context(), e)
		if err != nil {
			t.Fatal(err)
		}
		first := store.NewExecution("first")
		if _, err := s.Save(t.Context(), first); err != nil {
			t.Fatal(err)
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		changes.start(data)
		for name, call := range map[string]func(context.Context) error{
			"Commit": func(ctx context.Context) error {
				_, err := s.Commit(ctx, &store.Commit{Execution: store.NewExecution("next"), ProcessedEvent: "e", Timers: []store.TimerOp{store.Schedule("t", time.Now())}})
				return err
			},
			"Update": func(ctx context.Context) error {
				_, err := s.Update(ctx, first.ID, func(*store.Commit) error { return nil })
				return err
			},
			"Load":      func(ctx context.Context) error { _, err := s.LoadForEvent(ctx, first.ID, "e"); return err },
			"List":      func(ctx context.Context) error { _, err := s.List(ctx, store.ListQuery{}); return err },
			"DueTimers": func(ctx context.Context) error { _, err := s.DueTimers(ctx, store.TimerQuery{}); return err },
		} {
			ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
			began := time.Now()
			err := call(ctx)
			cancel()
			if took := time.Since(began); took > 5*time.Second {
				t.Errorf("%s took %v", name, took)
			}
			if err != nil && (strings.Contains(err.Error(), password) || len(err.Error()) > 10_000) {
				t.Errorf("%s: %.300v", name, err)
			}
		}
		changes.stop()
		runtime.ReadMemStats(&after)
		if n := after.TotalAlloc - before.TotalAlloc; n > 64<<20 {
			t.Errorf("%d bytes were allocated", n)
		}
		if _, err := s.Load(t.Context(), first.ID); err != nil {
			t.Errorf("when the server is honest: %v", err)
		}
	})
}

// changes are what is done to the bytes of a server: after so many (two bytes), do this
// (one byte) with that (one byte), and so on.
type changes struct {
	mu      sync.Mutex
	data    []byte
	wait    int
	set     bool
	spoiled []net.Conn
}

func (c *changes) start(data []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.data, c.set = data, false
}

// stop changes nothing any more and cuts the connections on which something was changed:
// what the server said of a statement holds as long as its connection.
func (c *changes) stop() {
	c.start(nil)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, conn := range c.spoiled {
		_ = conn.Close()
	}
	c.spoiled = nil
}

// apply returns what came in on a connection, changed, and whether it is to be cut.
func (c *changes) apply(conn net.Conn, in []byte) (out []byte, cut bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, b := range in {
		if len(c.data) < 4 {
			return append(out, in[i:]...), false
		}
		if !c.set {
			c.wait, c.set = int(c.data[0])<<8|int(c.data[1]), true
		}
		if c.wait > 0 {
			c.wait--
			out = append(out, b)
			continue
		}
		do, with := c.data[2]%5, c.data[3]
		c.data, c.set = c.data[4:], false
		c.spoiled = append(c.spoiled, conn)
		switch do {
		case 0:
			out = append(out, with)
		case 1:
			out = append(out, b^with)
		case 2: // lost
		case 3:
			return out, true
		case 4:
			out = append(out, with, b)
		}
	}
	return out, false
}

// changed is a connection to a server whose words are changed.
type changed struct {
	net.Conn
	changes *changes
	rest    []byte
	cut     bool
}

func (c *changed) Read(b []byte) (int, error) {
	for len(c.rest) == 0 {
		if c.cut {
			return 0, io.EOF
		}
		buf := make([]byte, len(b))
		n, err := c.Conn.Read(buf)
		if err != nil {
			return 0, err
		}
		c.rest, c.cut = c.changes.apply(c.Conn, buf[:n])
	}
	n := copy(b, c.rest)
	c.rest = c.rest[n:]
	return n, nil
}
