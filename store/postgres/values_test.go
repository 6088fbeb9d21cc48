package postgres

import (
	"log/slog"
	"math"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestValuesDoNotDependOnSettings(t *testing.T) {
	direct := postgrestest.Database(t)
	u, err := url.Parse(direct)
	must(t, err)
	admin := open(t, direct)
	for _, setting := range []string{"extra_float_digits=0", "bytea_output=escape", "array_nulls=off", "quote_all_identifiers=on", "transform_null_equals=on", "DateStyle=German", "client_encoding=LATIN1"} {
		exec(t, admin, st("ALTER DATABASE "+u.Path[1:]+" SET "+setting))
	}
	const moment, blob = 1766000000.1234567, "\\x00\x00\xff"
	query := st("SELECT ?::float8,?::float8,0.1::float4,?,?,(?::float8)::text", moment, math.SmallestNonzeroFloat64, engine.Blob(blob), "é\U0001F600", moment)
	want := testkit.Values(moment, math.SmallestNonzeroFloat64, float64(float32(0.1)), engine.Blob(blob), "é\U0001F600", "1766000000.1234567")
	with := func(target, settings string) string {
		if strings.Contains(target, "?") {
			return target + "&" + settings
		}
		return target + "?" + settings
	}
	for name, connect := range map[string]func(*testing.T) *Engine{
		"prepared":   func(t *testing.T) *Engine { return open(t, direct) },
		"unprepared": func(t *testing.T) *Engine { return open(t, direct, WithUnpreparedStatements()) },
		"pgbouncer":  func(t *testing.T) *Engine { return open(t, pgcluster.NewBouncer(t, direct).URL) },
		"in the URL": func(t *testing.T) *Engine {
			return open(t, with(pgcluster.NewBouncer(t, direct).URL, "Extra_Float_Digits=-3&options=-cbytea_output%3Descape"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := connect(t)
			check := func(call string, results []engine.Result, err error) {
				t.Helper()
				if err != nil {
					t.Errorf("%s: %v", call, err)
				} else if got := results[len(results)-1].Row(0); !slices.Equal(got, want) {
					t.Errorf("%s: got %v, want %v", call, got, want)
				}
			}
			results, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{query})
			check("Query", results, err)
			results, err = e.Exec(t.Context(), []engine.Statement{st("SHOW jit"), query}) // nothing after SHOW is prepared
			check("Exec", results, err)
			tx, err := e.Begin(t.Context())
			must(t, err)
			defer tx.Rollback()
			results, err = tx.Exec(t.Context(), []engine.Statement{query})
			check("Begin", results, err)
		})
	}
}

func TestCommitsThatDoNotWaitForTheDiskAreReported(t *testing.T) {
	for setting, want := range map[string]int{"off": 1, "local": 0} {
		var log testkit.Buffer
		e := open(t, postgrestest.Schema(t)+"&synchronous_commit="+setting, noReuse, WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		number(t, e, "SELECT 1")
		if got := strings.Count(log.String(), "synchronous_commit is off"); got != want {
			t.Errorf("%s: logged %q", setting, log.String())
		}
	}
}
