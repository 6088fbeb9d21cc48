//go:build extra

package cli

import (
	"context"
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

type purchase struct {
	Customer string    `json:"customer"`
	Placed   time.Time `json:"placed"`
	Items    int       `json:"items"`
	Total    float64   `json:"total"`
	Paid     bool      `json:"paid"`
	Tags     []string  `json:"tags"`
	Dotted   string    `json:"a.b"`
	Address  struct {
		City string `json:"city"`
	} `json:"address"`
	Due *time.Time `json:"due,omitempty"`
}

const byCustomer = "purchase:customer, placed desc"

func (o operator) purchasesOn(eng engine.Engine) *actor.Records[purchase] {
	st, err := store.New(o.Context(), eng)
	harness.Must(o.T, err)
	s, err := actor.New(st)
	harness.Must(o.T, err)
	o.Cleanup(func() { _, _ = s.Close(context.Background()), st.Close() })
	return actor.RecordsOf[purchase](s, "purchase")
}

// withPurchases stores p1, p2 and p3, on as many days. The customer of p2 is not Ann.
func (o operator) withPurchases() {
	purchases := o.purchasesOn(o.store.Engine())
	for i, id := range []string{"p1", "p2", "p3"} {
		p := purchase{Customer: "Ann", Placed: time.Date(2026, 3, 1+i, 9, 0, 0, 0, time.UTC), Items: 11 - i, Total: 1.5 * float64(i), Paid: i > 0, Tags: []string{"all", id}, Dotted: id}
		if id == "p2" {
			p.Customer = `Lee, "Bob"`
		}
		_, err := purchases.Save(o.Context(), actor.Record[purchase]{ID: id, Value: p}).Await(o.Context())
		harness.Must(o.T, err)
	}
}

func (o operator) wantListed(key string, want ...string) {
	o.Helper()
	var got []string
	for line := range strings.Lines(o.expect(0, "", "list", "-json", "-key", key)) {
		var row struct{ ID string }
		harness.Must(o.T, json.Unmarshal([]byte(line), &row))
		got = append(got, row.ID)
	}
	if !slices.Equal(got, want) {
		o.Errorf("list -key %q: %q, want %q", key, got, want)
	}
}

// writeCounter counts the requests that may change something.
type writeCounter struct {
	engine.Engine
	writes int
}

func (e *writeCounter) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.writes++
	return e.Engine.Exec(ctx, stmts)
}

func TestMigrateDeclaresTheKeyThatAProgramFindsInForce(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		o.withPurchases()
		eng := &writeCounter{Engine: o.store.Engine()}
		purchases := o.purchasesOn(eng)
		for text, chosen := range map[string]string{
			"customer":              "",
			"items":                 "",
			"a.b":                   "",
			"due time asc":          "",
			"placed":                "placed time",
			"total":                 "total number",
			"paid":                  "paid bool",
			"tags":                  "tags []text",
			"address.city":          "address.city text",
			"a.b desc":              `a\.b text desc`,
			"lower(customer)":       "lower(customer) text",
			"customer ,placed DESC": "customer text, placed time desc",
			"items asc, due time":   "items number, due time",
		} {
			if chosen != "" {
				chosen = "the key is 'purchase:" + chosen + "'."
			}
			o.expect(0, chosen, "migrate", "-index", "purchase:"+text)
			before := eng.writes
			if err := purchases.EnsureIndex(o.Context(), text); err != nil || eng.writes > before {
				o.Errorf("after migrate, EnsureIndex(%q) wrote %d times: %v", text, eng.writes-before, err)
			}
		}
		o.expect(0, "'purchase:customer text, items number'", "migrate", "-unique", "purchase:customer, items")
		before := eng.writes
		if err := purchases.EnsureUnique(o.Context(), "customer, items"); err != nil || eng.writes > before {
			o.Errorf("after migrate, EnsureUnique wrote %d times: %v", eng.writes-before, err)
		}
	})
}

func TestMigrateRefusesAKeyThatItCannotTell(t *testing.T) {
	o := sqliteOperator(t)
	o.withPurchases()
	o.expect(exitFailed, `write the key as 'customer text, due KIND desc'`, "migrate", "-index", "purchase:items", "-index", "purchase:customer, due desc")
	o.expect(exitFailed, `kind of "address"`, "migrate", "-index", "purchase:address")
	o.expect(exitUsage, "not a list of fields", "migrate", "-index", "purchase:items=1")
	o.expect(0, "was not declared", "migrate", "-drop-key", "purchase:items")

	o.expect(0, "", "migrate", "-index", "purchase:due time desc")
	o.expect(0, "", "migrate", "-unique", "purchase:due desc") // The declaration has the kind.
	o.expect(0, "", "migrate", "-index", "purchase:due text desc")
	const both = "'purchase:due text desc' or 'purchase:due time desc'"
	o.expect(exitUsage, both, "migrate", "-drop-key", "purchase:due desc")
	o.expect(exitUsage, both, "list", "-key", "purchase:due desc")
	o.expect(0, "  due text desc=\n  due time desc=0001-01-01T00:00:00Z\n", "show", "p1")
	o.expect(0, "", "migrate", "-drop-key", "purchase:due text desc")
	o.wantListed("purchase:due desc", "p1", "p2", "p3")
	o.expect(0, "", "migrate", "-drop-key", "purchase:due desc")
	o.expect(exitMissing, "migrate -index 'purchase:due desc'", "list", "-key", "purchase:due desc")
}

func TestMigrateShowsItsProgressEveryFewSeconds(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var lines strings.Builder
		progress := (&call{stderr: &lines}).progressOfKey(keys.Field{Definition: "user", Name: "email"})
		for page := 1; page <= 12; page++ {
			time.Sleep(time.Second)
			progress(250 * page)
		}
		if want := "The key user:email covers 1,250 records so far.\nThe key user:email covers 2,500 records so far.\n"; lines.String() != want {
			t.Errorf("got %q, want %q", &lines, want)
		}
	})
}

func TestRecordsAreListedAndShownBySortedKeys(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		o.withPurchases()
		o.expect(0, "", "migrate", "-index", byCustomer, "-index", "purchase:items asc", "-index", "purchase:tags, paid", "-index", "purchase:lower(customer)", "-index", "purchase:a.b")
		o.wantListed(byCustomer+"=Ann", "p3", "p1")
		o.wantListed(byCustomer, "p3", "p1", "p2")
		o.wantListed(byCustomer+`="Lee, ""Bob"""`, "p2")
		o.wantListed(byCustomer+"=Ann, 2026-03-01T10:00:00+01:00", "p1")
		o.wantListed(`purchase:lower(customer)=LEE, "bob"`, "p2")
		o.wantListed("purchase:items asc", "p3", "p2", "p1")
		o.wantListed("purchase:items asc=10", "p2")
		o.wantListed("purchase:tags, paid=all,true", "p2", "p3")
		o.expect(0, "These are the first 1", "list", "-limit", "1", "-key", byCustomer)

		const shown = `Keys
  a.b=p2
  customer, placed desc="Lee, ""Bob""",2026-03-02T09:00:00Z
  items asc=10
  lower(customer)=Lee, "Bob"
  tags, paid=all,true | p2,true
`
		o.expect(0, shown, "show", "-key", "purchase:tags, paid=p2")
		o.expect(0, `"items asc":"10","lower(customer)":"Lee, \"Bob\"","tags, paid":"all,true | p2,true"}`, "show", "-json", "p2")

		o.refuse(exitUsage, `"placed" is not a time such as`, "list", "-key", byCustomer+"=Ann,secret")
		o.refuse(exitUsage, `"items" is not a number`, "list", "-key", "purchase:items asc=secret")
		o.refuse(exitUsage, "is not true or false", "list", "-key", "purchase:tags, paid=secret,1")
		o.refuse(exitUsage, "at most 2 values", "list", "-key", byCustomer+"=secret,b,c")
		o.refuse(exitUsage, "value 2 of the key is missing", "list", "-key", byCustomer+"=secret,")
		o.refuse(exitUsage, "is empty", "list", "-key", byCustomer+"=")
		o.refuse(exitUsage, "needs a value for the slice", "list", "-key", "purchase:tags, paid")
		o.refuse(exitUsage, `"a.b asc"`, "list", "-key", "purchase:a.b")
	})
}

func TestCheckFindsBrokenSortedKeys(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		const cure = "quorate migrate -index 'purchase:customer text, placed time desc'\n"
		o.withPurchases()
		o.expect(0, "", "migrate", "-index", byCustomer)
		o.expect(0, "sorted keys belong to executions", "check")

		o.sql(`UPDATE quorate_sorted_fields SET ready=0`)
		o.expect(exitAlarm, cure, "check")
		o.expect(0, "", "migrate", "-index", byCustomer)

		drop := `DROP TRIGGER quorate_sorted_keys_deleted`
		if o.store.Traits().Dialect == engine.PostgreSQL {
			drop += ` ON executions`
		}
		harness.Must(o.T, o.store.Engine().Define(o.Context(), []string{drop}))
		o.sql(`DELETE FROM executions WHERE id='p1'`)
		o.expect(exitAlarm, `miss the writes to "purchase"`, "check")
		o.expect(exitAlarm, "DELETE FROM quorate_sorted_keys WHERE", "check")
		o.expect(exitAlarm, cure, "check")
		o.expect(0, "", "migrate", "-index", "purchase:customer text, placed time desc")
		o.expect(0, "", "check")
		o.wantListed(byCustomer, "p3", "p2")
	})
}

func TestMigrateChecksOrDropsTheKeysOfThePreviousRelease(t *testing.T) {
	const unchecked = `"exceptions":1,"holds":"declared keys have been checked","result":"note"`
	o := sqliteOperator(t)
	o.withPurchases()
	o.expect(0, "", "migrate", "-unique", "purchase:items")
	o.sql(`DELETE FROM quorate_keys_checked`)
	o.expect(0, unchecked, "check", "-json")
	o.expect(0, "", "migrate")
	o.expect(0, `"exceptions":0,"holds":"declared keys have been checked"`, "check", "-json")

	// The old triggers have missed a duplicate.
	o.sql(`DELETE FROM quorate_keys_checked`)
	o.sql(`DELETE FROM quorate_keys WHERE execution_id='p1'`)
	o.sql(`UPDATE executions SET data=json_set(data,'$.context.items',11) WHERE id='p2'`)
	o.expect(exitFailed, "have the same key", "migrate")
	o.expect(0, "", "migrate", "-drop-key", "purchase:items")
}

func TestCopiesAndBackupsHaveTheSortedKeys(t *testing.T) {
	testkit.Slow(t)
	wantKeys := func(o operator) {
		o.Helper()
		o.wantListed(byCustomer+"=Ann", "p3", "p1")
		o.expect(0, "sorted keys belong to executions", "check")
		duplicate := actor.Record[purchase]{Value: purchase{Customer: "ANN", Items: 11}}
		_, err := o.purchasesOn(o.store.Engine()).Save(o.Context(), duplicate).Await(o.Context())
		testkit.WantErr(o.T, err, store.ErrTaken)
	}
	source := sqliteOperator(t)
	source.withPurchases()
	source.expect(0, "", "migrate", "-index", byCustomer, "-unique", "purchase:lower(customer), items")
	backup := filepath.Join(t.TempDir(), "backup.db")
	source.expect(0, "", "backup", backup)
	wantKeys(newOperator(t, backup, sqlite.File(backup)))

	operateEverywhere(t, func(target operator) {
		back := filepath.Join(target.TempDir(), "back.db")
		for _, ends := range [][]string{{source.db, target.db}, {source.db, target.db}, {target.db, back}} {
			if out := target.expect(0, "complete and verified", "copy", ends[0], ends[1]); strings.Contains(out, "sorted") {
				target.Errorf("the copy speaks of the keys' tables:\n%s", out)
			}
		}
		wantKeys(target)
		wantKeys(newOperator(target.T, back, sqlite.File(back)))
	})
}
