package postgres

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/url"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// withRows answers each SELECT with rows, and everything else as usual.
func withRows(rows ...[][]byte) func(*exchange) ([]pgproto3.BackendMessage, bool) {
	fields := &pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("a"), DataTypeOID: oidText}, {Name: []byte("b"), DataTypeOID: oidText}}}
	return func(m *exchange) (out []pgproto3.BackendMessage, _ bool) {
		if m.executes == 0 {
			for _, p := range m.parses {
				out = append(out, &pgproto3.ParseComplete{}, &pgproto3.ParameterDescription{ParameterOIDs: p.ParameterOIDs}, fields)
			}
			return append(out, &pgproto3.ReadyForQuery{TxStatus: 'I'}), false
		}
		out = append(out, &pgproto3.BindComplete{})
		for _, r := range rows {
			out = append(out, &pgproto3.DataRow{Values: r})
		}
		return append(out, &pgproto3.CommandComplete{CommandTag: []byte("SELECT 1")}, &pgproto3.ReadyForQuery{TxStatus: 'I'}), false
	}
}

var ask = []engine.Statement{{SQL: "SELECT a,b FROM t"}}

// Each such row used to cost a connection of the pool, or the process.
func TestARowOfAnotherWidthCostsOneCall(t *testing.T) {
	one := []byte("1")
	for _, row := range [][][]byte{{}, {one}, {one, one, one}, make([][]byte, 1000)} {
		s := newServer(t)
		e, err := s.open(WithMaxConns(2))
		if err != nil {
			t.Fatal(err)
		}
		s.answer = withRows([][]byte{one, one}, row)
		for range 5 {
			if _, err := e.Query(t.Context(), engine.Linearizable, ask); !errors.Is(err, engine.ErrProtocol) || engine.OutcomeOf(err) != engine.NotApplied {
				t.Errorf("a row of %d values for 2 columns: got %v", len(row), err)
			}
			if _, err := e.Exec(t.Context(), ask); !errors.Is(err, engine.ErrProtocol) || engine.OutcomeOf(err) != engine.Unknown {
				t.Errorf("a row of %d values for 2 columns in Exec: got %v", len(row), err)
			}
		}
		s.answer = withRows([][]byte{one, one})
		if res, err := e.Query(t.Context(), engine.Linearizable, ask); err != nil || res[0].Len() != 1 {
			t.Errorf("once the server is honest: %v, %v", res, err)
		}
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	}
}

func TestAPanicCostsOneCall(t *testing.T) {
	s := newServer(t)
	e, err := s.open(WithMaxConns(1))
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	for range 3 {
		err := e.do(t.Context(), "exec", waitForServer, func(c *conn) *failure { panic("by the test: secret") })
		if !errors.Is(err, engine.ErrProtocol) || strings.Contains(err.Error(), "secret") {
			t.Errorf("got %v", err)
		}
	}
	exec(t, e, put("a", 1))
}

// panicking is a connection in whose driver something panics, from a moment on.
type panicking struct {
	net.Conn
	now *atomic.Bool
}

func (c panicking) Read(b []byte) (int, error) {
	if c.now.Load() {
		panic("by the test: secret")
	}
	return c.Conn.Read(b)
}

func TestAPanicBesideTheCallsCostsAConnection(t *testing.T) {
	s := newServer(t)
	s.answer = func(m *exchange) ([]pgproto3.BackendMessage, bool) {
		return append(results(m, m.executes), &pgproto3.ReadyForQuery{TxStatus: 'T'}), false
	}
	var now atomic.Bool
	e, err := s.open(WithMaxConns(1), WithDialContext(func(context.Context, string, string) (net.Conn, error) { return panicking{s.dial(), &now}, nil }))
	if err != nil {
		t.Fatal(err)
	}
	err = e.Listen(t.Context(), "quorate_test", func() { now.Store(true) })
	if !errors.Is(err, engine.ErrProtocol) || strings.Contains(err.Error(), "secret") {
		t.Errorf("Listen: %v", err)
	}
	now.Store(false)
	for range 2 { // the second needs the connection of the first
		e.unprepared.Store(true)
		tx, err := e.Begin(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		now.Store(true)
		tx.Rollback()
		now.Store(false)
	}
	if err := e.Close(); err != nil {
		t.Error(err)
	}
}

// The password is hidden in whatever a server, or the driver, says: as it is and encoded.
func TestNoErrorQuotesThePassword(t *testing.T) {
	testkit.Slow(t)
	const password = `se"cr<et/42`
	forms := []string{password, url.QueryEscape(password), strings.ToLower(url.QueryEscape(password)), fmt.Sprintf("%q", password), base64.StdEncoding.EncodeToString([]byte("user:" + password))}
	said := strings.Join(forms, " ") + "\n\x1b[31mforged line" + strings.Repeat(" long", 1<<18)
	quote := func(severity, code string) *pgproto3.ErrorResponse {
		return &pgproto3.ErrorResponse{Severity: severity, SeverityUnlocalized: severity, Code: code, Message: said, Detail: said, Hint: said, ConstraintName: password}
	}
	check := func(what string, err error) {
		t.Helper()
		if err == nil {
			t.Errorf("%s: no error", what)
			return
		}
		for _, text := range []string{err.Error(), fmt.Sprintf("%+v %#v", err, err)} {
			for _, form := range forms {
				if strings.Contains(text, form) {
					t.Errorf("%s: %s is in %.300s", what, form, text)
				}
			}
			if strings.ContainsAny(text, "\n\x1b") || len(text) > 10_000 {
				t.Errorf("%s: an error of %d bytes that forges lines", what, len(text))
			}
		}
		for cause := err; cause != nil; cause = errors.Unwrap(cause) {
			if strings.Contains(cause.Error(), password) {
				t.Errorf("%s: %T quotes the password", what, cause)
			}
		}
	}
	target := "postgres://user:" + url.QueryEscape(password) + "@localhost/db"
	for _, code := range []string{"28P01", "3D000", "57P03", "08P01", "XX000", "42501"} {
		s := newServer(t)
		s.start = func(map[string]string) []pgproto3.BackendMessage {
			return []pgproto3.BackendMessage{quote("FATAL", code)}
		}
		_, err := s.openURL(target, WithRetryTimeout(time.Millisecond))
		check("the start, "+code, err)
	}
	for _, code := range []string{"23505", "42P01", "42501", "54000", "53100", "25006", "57014", "55P03", "0A000", "08006", "XX000"} {
		for _, severity := range []string{"ERROR", "FATAL"} {
			s := newServer(t)
			e, err := s.openURL(target, WithRetryTimeout(time.Millisecond))
			if err != nil {
				t.Fatal(err)
			}
			s.answer = func(m *exchange) ([]pgproto3.BackendMessage, bool) {
				return []pgproto3.BackendMessage{&pgproto3.NoticeResponse{Message: said}, quote(severity, code), &pgproto3.ReadyForQuery{TxStatus: 'I'}}, severity == "FATAL"
			}
			_, err = e.Exec(t.Context(), []engine.Statement{put("a", 1)})
			check(severity+" "+code, err)
			if err := e.Close(); err != nil {
				t.Error(err)
			}
		}
	}
}

// A password with a slash or an @ that is not escaped must not end up as a host's name.
func TestAMislaidPasswordIsNotSentAnywhere(t *testing.T) {
	for _, target := range []string{"postgres://user:42/secret@db.example.com/db", "postgres://user/42secret@db.example.com",
		"postgres://user:4@42secret@db.example.com/db", "postgres://user:4@42/secret@db.example.com/db", "postgres://user:4@42?secret=@db.example.com/db",
		// Nor may it end up in another value, behind a key whose own is missing or behind the wrong separator.
		"host= password=42", "host=db.example.com user= password=42", "host=db.example.com dbname= password=42",
		"host=db.example.com application_name= password=42", "host=db.example.com sslmode=verify-full sslrootcert= password=42",
		"host=db.example.com dbname=postgres://user:42@db.example.com/db", "postgres://db.example.com/db&password=42",
		"postgres://db.example.com/db?user=app;password=42", "postgres://db.example.com/db?user=app?password=42"} {
		dial := WithDialContext(func(_ context.Context, _, addr string) (net.Conn, error) {
			t.Errorf("connected to %s", addr)
			return nil, errors.New("refused")
		})
		if _, err := Open(t.Context(), target, dial, WithRetryTimeout(time.Millisecond)); !errors.Is(err, engine.ErrInvalid) || strings.Contains(err.Error(), "42") {
			t.Errorf("got %v", err)
		}
	}
}

// An answer costs a known multiple of what WithMaxResponse allows, also if it makes no sense.
func TestMemoryOfAnAnswerIsBounded(t *testing.T) {
	const limit = 4 << 20
	for _, oid := range []uint32{oidInt8, oidNumeric, oidFloat8, oidText, oidBytes} {
		s := newServer(t)
		e, err := s.open(WithMaxResponse(limit), WithUnpreparedStatements())
		if err != nil {
			t.Fatal(err)
		}
		value := []byte(strings.Repeat("\xff", limit*9/10))
		s.answer = func(m *exchange) ([]pgproto3.BackendMessage, bool) {
			fields := &pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("a"), DataTypeOID: oid}}}
			return append(results(m, m.executes-1), &pgproto3.ParseComplete{}, &pgproto3.BindComplete{}, fields, &pgproto3.DataRow{Values: [][]byte{value}},
				&pgproto3.CommandComplete{CommandTag: []byte("SELECT 1")}, &pgproto3.ReadyForQuery{TxStatus: 'I'}), false
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err = e.Query(t.Context(), engine.Linearizable, ask)
		runtime.ReadMemStats(&after)
		if times := (after.TotalAlloc - before.TotalAlloc) / limit; times > 7 || (err == nil) != (oid == oidText) {
			t.Errorf("type %d: %d times the limit, %.200v", oid, times, err)
		}
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	}
}

func TestALargeAnswerIsRefused(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newServer(t)
		e, err := s.open(WithMaxResponse(1<<20), WithMaxConns(1))
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		small, large := []byte("1"), make([]byte, 2<<20)
		many := make([][][]byte, 20_000) // 640 KiB on the wire, more in memory
		for i := range many {
			many[i] = [][]byte{nil, nil}
		}
		for what, rows := range map[string][][][]byte{"one value": {{small, large}}, "many rows": many} {
			s.answer = withRows(rows...)
			if _, err := e.Query(t.Context(), engine.Linearizable, ask); !errors.Is(err, engine.ErrTooLarge) || engine.OutcomeOf(err) != engine.NotApplied {
				t.Errorf("%s: got %v", what, err)
			}
			s.answer = withRows([][]byte{small, small})
			if _, err := e.Query(t.Context(), engine.Linearizable, ask); err != nil {
				t.Errorf("after %s: %v", what, err)
			}
		}
	})
}

// The driver keeps each setting that a server tells of, however long somebody listens.
func TestListenersKeepNoEndlessChatter(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newServer(t)
		s.chatter = []pgproto3.BackendMessage{&pgproto3.ParameterStatus{Name: "a", Value: strings.Repeat("x", 10_000)}, &pgproto3.NotificationResponse{Channel: "quorate_test"}}
		var sessions atomic.Int64
		e, err := s.open(WithMaxResponse(1<<20), WithDialContext(func(context.Context, string, string) (net.Conn, error) {
			sessions.Add(1)
			return s.dial(), nil
		}))
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		woken := 0
		err = e.Listen(ctx, "quorate_test", func() {
			if woken++; sessions.Load() > 3 {
				cancel()
			}
			if woken > 10_000 {
				t.Error("one connection says all that")
				cancel()
			}
		})
		if !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	})
}

// What the server says about itself is searched for the password before it is shortened.
func TestVersionIsNotAPlaceForThePassword(t *testing.T) {
	const password = "13-and-a-password-that-is-long"
	for _, name := range []string{"server_version", "server_encoding"} {
		s := newServer(t)
		s.start = func(map[string]string) []pgproto3.BackendMessage {
			return []pgproto3.BackendMessage{&pgproto3.AuthenticationOk{}, &pgproto3.ParameterStatus{Name: name, Value: password},
				&pgproto3.BackendKeyData{ProcessID: 1, SecretKey: []byte{0, 0, 0, 2}}, &pgproto3.ReadyForQuery{TxStatus: 'I'}}
		}
		if _, err := s.openURL("postgres://user:" + password + "@localhost/db"); !errors.Is(err, engine.ErrProtocol) || strings.Contains(err.Error(), password[:8]) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

// The driver goes on in the background with what it gives up.
func TestOpenLeavesNothingUnderWay(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newServer(t)
		ctx, cancel := context.WithCancel(t.Context())
		var dials atomic.Int64
		_, err := Open(ctx, "postgres://user:secret@localhost/db", WithDialContext(func(context.Context, string, string) (net.Conn, error) {
			dials.Add(1)
			return &mute{Conn: s.dial(), ended: cancel}, nil
		}))
		synctest.Wait()
		if err == nil || dials.Load() != 1 {
			t.Errorf("got %v after %d connections", err, dials.Load())
		}
	})
}

// mute is a connection that the server ends at the first question.
type mute struct {
	net.Conn
	writes int
	ended  func()
}

func (m *mute) Write(b []byte) (int, error) {
	if m.writes++; m.writes == 2 {
		_ = m.Conn.Close()
		m.ended()
	}
	return m.Conn.Write(b)
}
