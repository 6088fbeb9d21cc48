//go:build extra

package erasure_test

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/ncruces/go-sqlite3"
	_ "github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// copiesIn counts a text in a database file and in its write-ahead log.
func copiesIn(t *testing.T, path, text string) (n int) {
	t.Helper()
	for _, name := range []string{path, path + "-wal"} {
		data, err := os.ReadFile(name)
		if !os.IsNotExist(err) {
			must(t, err)
		}
		n += bytes.Count(data, []byte(text))
	}
	return n
}

func TestSQLiteFilesLoseTheErasedText(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	const customers, records = 10, 600
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "shop.db")
	f := open(t, harness.OpenEngine(t, sqlite.File(path, sqlite.WithDurability(sqlite.Normal))))
	s, random := f.Store().Sync(), rand.New(rand.NewPCG(1, 2))
	secret := func(customer int) string { return fmt.Sprintf("secret-of-%d.", customer) }

	// Rows that grow and shrink make SQLite split and merge pages, and a few need overflow pages.
	all := make([]*store.Execution, records)
	change := func(i int) {
		if all[i] == nil {
			all[i] = &store.Execution{ID: fmt.Sprintf("customer/%d/%d", i%customers, i), DefinitionID: "order", Status: store.StatusRunning}
		}
		text := strings.Repeat(secret(i%customers), 1+random.IntN(1<<random.IntN(10)))
		must(t, all[i].Context.Set("text", text))
		event, err := store.NewEvent("changed", note{Text: text})
		must(t, err)
		labels := []store.Label{{Name: "name", Value: fmt.Sprint(random.Int(), secret(i%customers))}}
		_, err = s.Commit(ctx, &store.Commit{Execution: all[i], Labels: labels, Emits: []store.Emit{{Event: event}}})
		must(t, err)
		all[i], err = s.Load(ctx, all[i].ID)
		must(t, err)
	}
	for range 5 * records {
		change(random.IntN(records))
	}

	for customer := range customers {
		if copiesIn(t, path, secret(customer)) == 0 {
			t.Fatalf("the files lack the text of customer %d before the erasure", customer)
		}
		erasePrefix(t, f, fmt.Sprintf("customer/%d/", customer))
		if n := copiesIn(t, path, secret(customer)); n > 0 {
			t.Errorf("the files hold the text of customer %d %d times", customer, n)
		}
		// These writes log the pages that the erased rows were in.
		for i := customer + 1; customer+1 < customers && i < records; i += customers {
			if all[i] != nil {
				change(i)
			}
		}
		if n := copiesIn(t, path, secret(customer)); n > 0 {
			t.Errorf("later writes have brought the text of customer %d back %d times", customer, n)
		}
	}
}

// manualParameters returns those of the connection string in the manual.
func manualParameters(t *testing.T) string {
	t.Helper()
	page, err := os.ReadFile("../../../../docs/engines.md")
	must(t, err)
	parts := regexp.MustCompile(`PathEscape\(path\) \+ "(.*)" \+\s+"(.*)"\)`).FindStringSubmatch(string(page))
	if parts == nil {
		t.Fatal("the manual has no connection string")
	}
	return parts[1] + parts[2]
}

func TestSQLiteFilesLoseInputsThatTheApplicationWrote(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	const customers = 10
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "shop.db")
	f := open(t, harness.OpenEngine(t, sqlite.File(path, sqlite.WithDurability(sqlite.Normal))))
	mail := fleet.Job(f, "mail", func(context.Context, note) (none, error) { return none{}, nil })
	db := harness.OpenSQL(t, "sqlite3", "file:"+url.PathEscape(path)+manualParameters(t))
	random := rand.New(rand.NewPCG(1, 2))
	secret := func(customer int) string { return fmt.Sprintf("secret-of-%d.", customer) }
	tx, err := db.BeginTx(ctx, nil)
	must(t, err)
	for range 1000 {
		customer := random.IntN(customers)
		input := note{Text: strings.Repeat(secret(customer), 1+random.IntN(1<<random.IntN(7)))}
		_, err := mail.EnqueueTx(ctx, tx, input, fleet.Under(secret(customer)+"/"), fleet.At(time.Now().Add(time.Hour)))
		must(t, err)
	}
	must(t, tx.Commit())

	for customer := range customers {
		erasePrefix(t, f, secret(customer)+"/")
		if n := copiesIn(t, path, secret(customer)) - 1; n > 0 { // The audit log keeps the prefix.
			t.Errorf("the files hold the text of customer %d %d times", customer, n)
		}
	}
}

func TestErasureReportsALogThatIsInUse(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	var log harness.Logbook
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "shop.db")
	f := open(t, harness.OpenEngine(t, sqlite.File(path)), log.Option())
	await(t, actor.RecordsOf[note](f.Store(), "order").Save(ctx, actor.Record[note]{ID: "ann", Value: note{Text: "secret"}}))
	reader, err := sqlite3.Open(path)
	must(t, err)
	defer reader.Close()
	must(t, reader.Exec("BEGIN; SELECT count(*) FROM executions"))

	n, err := f.Erase(ctx, "ann")
	if warnings := log.Lines("write-ahead log"); err != nil || n.Executions != 1 || len(warnings) != 1 {
		t.Fatalf("%+v, %v, warnings: %q", n, err, warnings)
	}
	must(t, reader.Exec("COMMIT"))
	_, err = f.Erase(ctx, "ann")
	if n := copiesIn(t, path, "secret"); err != nil || n > 0 {
		t.Errorf("%d copies after the second erasure, %v", n, err)
	}
}
