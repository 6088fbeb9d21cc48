package conformance

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/workspace"
)

// sides runs the application's SQL through pgx, and as a commit does.
type sides struct {
	*testing.T
	own *pgx.Conn
	eng engine.Engine
}

func newSides(t *testing.T, opts ...postgres.Option) sides {
	url := postgrestest.Schema(t)
	own, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	s := sides{t, own, openPostgres(t, url, opts...)}
	t.Cleanup(func() { _, _ = own.Close(context.Background()), s.eng.Close() })
	return s
}

// both returns the value that a query yields on either side, or the error.
func (s sides) both(query string, args ...any) (want, got string, wantErr, gotErr error) {
	wantErr = s.own.QueryRow(s.Context(), query, append([]any{pgx.QueryExecModeDescribeExec}, args...)...).Scan(&want)
	got, gotErr = s.ours(query, args...)
	return want, got, wantErr, gotErr
}

func (s sides) ours(query string, args ...any) (string, error) {
	app, traits := appsql.New(query, args), s.eng.Traits()
	st, err := app.Encode(&traits)
	if err != nil {
		return "", err
	}
	results, err := s.eng.Exec(s.Context(), []engine.Statement{st})
	if err != nil {
		return "", err
	}
	text, _ := results[0].Fields(0, 1)[0].Text()
	return text, nil
}

// A text means what it means to the server, or is refused. It is not accepted if the server would refuse it.
func TestPostgresReadsTextsAsTheServerDoes(t *testing.T) {
	t.Parallel()
	s := newSides(t, postgres.WithUnpreparedStatements())
	valid := []string{
		"-- x\r||'b'", "-- x\n||'b'", "-- ';\r||'b' -- ?", "/* /* */ ? */||'b'", "||E'b'\n'\\'?;'", "||E'b' -- '\r -- x\n '\\'$1'", "||'b'\n'\\'||'?'",
		"||$$?;$$", "||$a$ $b$a$", "||U&'\\003f?'", `||(SELECT "?" FROM (SELECT 'b' "?") a$1)`, "||--\r'b';", "||/*/ ; */'b'",
	}
	texts := append([]string{"/* ||'b'", "/* /* */ ||'b'", "; /*"}, valid...)
	pieces := []string{"'", "'", "'b'", "E'", "e'b'", "\\", "\\'", "--", "\r", "\n", " ", "\f", "/*", "*/", "/", "*", "||", "||", "$$", "$a$", "$", "?", ";", `"`, "1", "é", "U&"}
	random := rand.New(rand.NewPCG(1, 2))
	for range testkit.Size(500, 50_000) {
		var b strings.Builder
		for range 1 + random.IntN(8) {
			b.WriteString(pieces[random.IntN(len(pieces))])
		}
		texts = append(texts, b.String())
	}
	for i, text := range texts {
		// With a parameter in front and behind, whose text has to be found and left alone.
		for _, query := range []string{"SELECT 'a'" + text, "SELECT $1||E''" + text + "||$1"} {
			var args []any
			if strings.HasPrefix(query, "SELECT $1") {
				args = []any{"p"}
			}
			want, got, wantErr, gotErr := s.both(query, args...)
			mayRefuse := (i < 3 || i >= 3+len(valid)) && errors.Is(gotErr, engine.ErrInvalid)
			if !mayRefuse && (got != want || (gotErr == nil) != (wantErr == nil)) {
				t.Errorf("%q gives %q (%v), and %q (%v) through pgx", query, got, gotErr, want, wantErr)
			}
		}
	}
	if got, err := s.ours("SELECT?::text WHERE?AND true LIMIT?", "a", true, 1); got != "a" {
		t.Errorf("parameters beside words give %q, %v", got, err)
	}
}

// An argument that both sides accept has the same value on both.
func TestPostgresTakesArgumentsAsPgxDoes(t *testing.T) {
	t.Parallel()
	east, hour := time.FixedZone("", 2*3600), time.Hour
	times := []string{"timestamptz", "timestamp", "date", "time"}
	for _, opts := range [][]postgres.Option{nil, {postgres.WithUnpreparedStatements()}} {
		s := newSides(t, opts...)
		if got, err := s.ours("SELECT $1::text||' '||$2::text", time.Date(2026, 3, 2, 0, 30, 0, 1, east), time.Second); got != "2026-03-01T22:30:00.000000001Z 1000000000" {
			t.Errorf("as texts, a time and a duration are %q, %v", got, err)
		}
		null := sql.Null[time.Duration]{V: hour, Valid: true}
		for _, arg := range []any{null, &null, sql.Null[*time.Duration]{V: &hour, Valid: true}, new(&hour)} {
			if got, err := s.ours("SELECT $1::interval::text", arg); got != "01:00:00" {
				t.Errorf("an hour as %T is %q, %v", arg, got, err)
			}
		}
		if _, err := s.own.Exec(t.Context(), "CREATE DOMAIN document AS jsonb"); err != nil {
			t.Fatal(err)
		}
		if got, err := s.ours("SELECT $1::document::text", json.RawMessage(`"\\"`)); got != `"\\"` {
			t.Errorf("JSON for a domain is %q, %v", got, err)
		}
		for _, c := range []struct {
			arg   any
			types []string // that have to work
		}{
			{time.Date(2026, 3, 2, 0, 30, 0, 0, east), times},
			{time.Date(2026, 3, 2, 23, 59, 59, 999_999_999, time.UTC), times},
			{time.Date(1880, 1, 1, 0, 0, 0, 0, time.FixedZone("", 3208)), times},
			{time.Date(-43, 3, 15, 12, 0, 0, 0, time.UTC), times},
			{time.Date(12026, 3, 15, 12, 0, 0, 0, time.UTC), times},
			{time.Time{}, times},
			{sql.NullTime{Time: time.Date(2026, 3, 2, 0, 30, 0, 0, east), Valid: true}, times},
			{90*time.Minute + 1500, []string{"interval", "bigint"}},
			{-36 * time.Hour, []string{"interval", "bigint"}},
			{&hour, []string{"interval", "bigint"}},
			{[]byte(`{"a":"\\"}`), []string{"bytea", "text", "varchar", "json", "jsonb"}},
			{[]byte("0123456789abcde\xff"), []string{"bytea", "uuid"}},
			{[]byte{}, []string{"bytea", "text"}},
			{[]byte(nil), []string{"bytea", "text"}},
			{json.RawMessage(`{"a":1}`), []string{"json", "jsonb", "text", "bytea"}},
			{json.RawMessage(`{"a":"\\n\"ä"}`), []string{"json", "jsonb", "text", "bytea"}},
			{sql.Null[time.Duration]{V: time.Minute, Valid: true}, []string{"bigint"}},
			{sql.Null[time.Duration]{V: time.Minute}, []string{"interval", "bigint"}},
			{1e6, []string{"bigint", "numeric", "float8"}},
			{1e-7, []string{"numeric", "float8", "float4"}},
			{float32(0.1), []string{"float4"}},
			{-5, []string{"int2", "bigint", "numeric", "float8", "jsonb"}},
			{true, []string{"bool", "jsonb"}},
			{`a\b`, []string{"text", "varchar"}},
			{"12", []string{"bigint", "numeric", "jsonb"}},
		} {
			for _, typ := range []string{"timestamptz", "timestamp", "date", "time", "interval", "int2", "bigint", "numeric", "float4", "float8", "bool", "bytea", "text", "varchar", "json", "jsonb", "uuid"} {
				needed := strings.Contains(" "+strings.Join(c.types, " ")+" ", " "+typ+" ")
				want, got, wantErr, gotErr := s.both("SELECT coalesce($1::"+typ+"::text,'null')", c.arg)
				// Where pgx prints a value as Go does, or as JSON, the text is ours.
				printed := !needed && (typ == "text" || typ == "varchar" || typ == "bytea" || strings.HasPrefix(typ, "json"))
				if !printed && gotErr == nil && wantErr == nil && got != want || needed && (gotErr != nil || wantErr != nil) {
					t.Errorf("%T %[1]v as %s is %q (%v), and %q (%v) through pgx", c.arg, typ, got, gotErr, want, wantErr)
				}
			}
		}
	}
}

func TestPostgresArgumentsFollowAChangedColumn(t *testing.T) {
	t.Parallel()
	j := newJam(t, "&timezone=UTC")
	eng, traits := j.s.Sync().Engine(), j.s.Sync().Engine().Traits()
	for i, c := range []struct {
		from, to string
		arg      any
		want     string
	}{
		{"timestamp", "timestamptz", time.Date(2026, 3, 2, 9, 0, 0, 0, time.FixedZone("", -5*3600)), "2026-03-02 14:00:00+00"},
		{"real", "float8", 0.1, "0.1"},
		{"bigint", "interval", time.Minute, "00:01:00"},
		{"bytea", "text", []byte(`a\\`), `a\\`},
		{"text", "bytea", []byte(`\\`), `\x5c5c`},
		{"json", "bytea", json.RawMessage(`"\\"`), `\x225c5c22`},
	} {
		table := fmt.Sprint("changed", i)
		must(j.app.Exec(j.ctx, "CREATE TABLE "+table+"(v "+c.from+")"))(j)
		app := appsql.New("WITH i AS (INSERT INTO "+table+" VALUES($1) RETURNING v) SELECT v::text FROM i", []any{c.arg})
		insert := must(app.Encode(&traits))(j)
		alter := engine.Statement{SQL: "ALTER TABLE " + table + " ALTER v TYPE " + c.to + " USING NULL"}
		must(eng.Exec(j.ctx, []engine.Statement{insert}))(j)

		// The change comes after the engine has asked for the type.
		results, err := eng.Exec(j.ctx, []engine.Statement{alter, insert})
		if _, refused := errors.AsType[*engine.StatementError](err); !refused && must(results, err)(j)[1].Values[0] != engine.Text(c.want) {
			t.Errorf("while %s becomes %s: got %v, want %s or a refusal", c.from, c.to, results[1].Values, c.want)
		}
		must(j.app.Exec(j.ctx, alter.SQL))(j)
		if results, err = eng.Exec(j.ctx, []engine.Statement{insert}); err != nil || results[0].Values[0] != engine.Text(c.want) {
			t.Errorf("after %s became %s: got %v, %v, want %s", c.from, c.to, results, err, c.want)
		}
	}
}

func TestPostgresSettingsStayInTheirCommit(t *testing.T) {
	t.Parallel()
	j := newJamOn(t, sharingServer, "")
	must(j.app.Exec(j.ctx, "CREATE TABLE seen(want text,got text)"))(j)
	var writes []*store.Write
	for i, tenant := range []string{"", "acme", "", "other", ""} {
		c := commitWith(fmt.Sprint("x", i), "")
		if tenant != "" {
			c.Exec("SELECT set_config('app.tenant',$1,true)", tenant)
		}
		c.Exec("INSERT INTO seen VALUES($1,coalesce(current_setting('app.tenant',true),''))", tenant)
		writes = append(writes, must(j.s.Sync().PrepareCommit(c))(j))
	}
	j.s.Sync().Apply(j.ctx, writes, func(_ int, err error) { must(0, err)(j) })
	var right int
	if must(0, j.app.QueryRow(j.ctx, "SELECT count(*) FROM seen WHERE want=got").Scan(&right))(j); right != len(writes) {
		t.Errorf("%d of %d commits saw their own setting", right, len(writes))
	}
}

// The application's statements see the settings of the server, role or connection string, and the
// store's own go on with the engine's.
func TestPostgresApplicationHasTheServersSettings(t *testing.T) {
	t.Parallel()
	const settings = "concat_ws(',',current_setting('enable_seqscan'),current_setting('enable_bitmapscan'),current_setting('enable_hashjoin')," +
		"current_setting('enable_mergejoin'),current_setting('jit'),current_setting('default_toast_compression'))"
	j := newJam(t, "")
	must(j.app.Exec(j.ctx, "CREATE TABLE seen(settings text)"))(j)
	must(0, j.commit("x", "INSERT INTO seen SELECT "+settings+" WHERE $1<>''", strings.Repeat("large", 1000))())(j)
	ws := must(workspace.New(j.ctx, j.s.Sync().Engine()))(j)
	defer ws.Close()
	must(0, ws.Transact(j.ctx, spaceOf(0), func(_ context.Context, tx *workspace.Tx) error {
		return tx.Exec(engine.Statement{SQL: "INSERT INTO seen SELECT " + settings})
	}))(j)
	var same int
	if must(0, j.app.QueryRow(j.ctx, "SELECT count(*) FROM seen WHERE settings="+settings).Scan(&same))(j); same != 2 {
		t.Errorf("%d of 2 statements had the server's settings", same)
	}
	after := must(j.s.Sync().Engine().Query(j.ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT " + settings}}))(j)
	if got := fmt.Sprint(after[0].Values); !strings.Contains(got, "off,off,off,off,off") {
		t.Errorf("afterwards the engine has %s", got)
	}

	j = newJam(t, "&enable_hashjoin=off&statement_timeout=5s")
	must(0, j.commit("x", "SELECT 1/(current_setting('enable_hashjoin')='off' AND current_setting('enable_seqscan')='on')::int")())(j)
	must(0, j.commit("slow", "SELECT pg_sleep(0.4)")())(j) // beyond what a batch allows
}
