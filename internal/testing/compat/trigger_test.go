//go:build extra

package compat_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// foreignWrites take an id and a document.
var foreignWrites = []string{
	`INSERT OR IGNORE INTO executions(id,definition_id,version,data) VALUES(?1,'a',1,?2)`,
	`INSERT OR REPLACE INTO executions(id,definition_id,version,data) VALUES(?1,'a',0,?2)`,
	`INSERT INTO executions(id,definition_id,version,data) VALUES(?1,'a',1,?2) ON CONFLICT(id) DO UPDATE SET version=version+1,data=excluded.data`,
	`UPDATE executions SET version=version+1,data=?2 WHERE id=?1`,
	`UPDATE executions SET version=version+1,data=CAST(?2 AS BLOB) WHERE id=?1`,
	`UPDATE OR IGNORE executions SET version=version+1,data=?2 WHERE id>=?1`,
	`UPDATE OR FAIL executions SET version=version+2,definition_id='b',data=?2 WHERE id=?1`,
	`UPDATE executions SET data=?2 WHERE id=?1`,
	`UPDATE executions SET quorate_listed=-1,data=?2 WHERE id=?1`,
	// This one stands for a commit of Quorate.
	`UPDATE executions SET version=version+1,quorate_listed=version+1,commit_token='t',quorate_list='DONE+',quorate_moved=7,data=?2 WHERE id=?1`,
}

// foreignDocument returns one whose fields are right, missing or of any other type, or now and then no object at all.
func foreignDocument(random *rand.Rand) string {
	oneOf := func(texts ...string) string { return texts[random.IntN(len(texts))] }
	if random.IntN(12) == 0 {
		return oneOf(``, `{"status":"DONE"`, `null`, `[1]`, `"DONE"`, `{status:"DONE"}`)
	}
	if random.IntN(6) == 0 {
		return `{"status":"DONE"}` // which keeps the time of an execution that has finished before
	}
	var fields []string
	add := func(name string, usual ...string) {
		value := oneOf(usual...)
		if random.IntN(4) == 0 {
			value = oneOf(`null`, `true`, `false`, `""`, `0`, `1`, `-5`, `1e11`, `1.7e12`, `"17"`, `"done"`, `[1]`, `{"a":"b"}`)
		}
		if random.IntN(5) > 0 {
			fields = append(fields, `"`+name+`":`+value)
		}
	}
	add("status", `"PENDING"`, `"RUNNING"`, `"DONE"`, `"D\u004fNE"`, `"CANCELLED"`, `"SUSPENDED"`, `"CANCELLING"`, `"FAILED"`)
	for _, name := range []string{"created_at", "updated_at", "finished_at"} {
		add(name, `null`, `1700000000`, fmt.Sprint(1e9+random.Float64()))
	}
	for _, name := range []string{"parent_id", "outcome", "active_path", "error"} {
		add(name, `null`, `"`+name+`"`, `"a\"\n\u00e9"`, `"`+strings.Repeat("é", 210)+`"`)
	}
	return "{" + strings.Join(fields, ",") + "}"
}

// PostgreSQL's triggers have not changed.
func TestForeignWritesHaveTheEffectsOf06(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	const (
		trigger = `SELECT sql FROM sqlite_master WHERE name='quorate_others_updated'`
		columns = `SELECT json_array(id,version,quorate_listed,quorate_created,quorate_moved,quorate_list,quorate_summary) AS listed FROM executions`
		labels  = `SELECT json_array(execution_id,name,value) AS label FROM quorate_labels`
	)
	for _, name := range []string{compat.SQLite, compat.Rqlite} {
		t.Run(name, func(t *testing.T) {
			open := func() engine.Engine {
				db := restore(t, libraryFixture(t, release06, name))
				// Another service's columns may have the names of the trigger's aliases.
				db.Script(t, "DELETE FROM executions;\n\nDELETE FROM quorate_labels;\n\nALTER TABLE executions ADD COLUMN status TEXT")
				return db.Open(t)
			}
			then, now := open(), open()
			check(t, store.Migrate(t.Context(), now))
			if diff(compat.Texts(t, then, trigger), compat.Texts(t, now, trigger)) == "" {
				t.Fatal("the trigger was not replaced")
			}

			random := rand.New(rand.NewPCG(1, 2))
			var seen strings.Builder
			for range testkit.Size(400, 1500) {
				sql, document := foreignWrites[random.IntN(len(foreignWrites))], foreignDocument(random)
				write := engine.Statement{SQL: sql, Args: []engine.Value{engine.Text(fmt.Sprint("x", random.IntN(3))), engine.Text(document)}}
				effects := func(eng engine.Engine) []string {
					results := must(eng.Exec(t.Context(), []engine.Statement{write}))(t)
					return append(compat.Texts(t, eng, columns, labels), fmt.Sprint(results[0].RowsAffected, " rows affected"))
				}
				want := effects(then)
				if changes := diff(want, effects(now)); changes != "" {
					t.Fatalf("%s\nwith %s:\n%s", sql, document, changes)
				}
				fmt.Fprint(&seen, want)
			}
			for _, effect := range []string{".parent", ".error", ".changed:a", ".changed:b", "FAILED+", `,7,"DONE"`} {
				if !strings.Contains(seen.String(), effect) {
					t.Errorf("no write has led to %s", effect)
				}
			}
		})
	}
}
