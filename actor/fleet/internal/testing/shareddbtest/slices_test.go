//go:build extra

package shareddbtest

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

func TestExecTakesASliceForAnArrayAndNothingElse(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	s.exec(`CREATE TABLE documents(body jsonb); INSERT INTO notes(text) VALUES('a'),('b,"c"'),('b'),('NULL'),('e')`)
	cycle := []any{nil}
	cycle[0] = cycle
	cases := map[string]struct {
		sql     string
		arg     any
		refusal string
	}{
		"texts":     {"DELETE FROM notes WHERE text=ANY($1)", []string{`b,"c"`, "NULL"}, ""},
		"numbers":   {"DELETE FROM notes WHERE n=ANY($1)", []int{5, 6}, ""},
		"none":      {"DELETE FROM notes WHERE n=ANY($1)", []int{}, ""},
		"nil JSON":  {"INSERT INTO documents SELECT unnest($1::jsonb[])", []json.RawMessage{nil, []byte("null")}, ""},
		"JSON":      {"INSERT INTO documents VALUES($1)", []string{}, "is no array"},
		"text":      {"INSERT INTO notes(text) VALUES($1)", []string{"a"}, "is no array"},
		"durations": {"SELECT $1::interval[]", []time.Duration{time.Second}, "cannot hold time.Duration"},
		"bytes":     {"SELECT $1::text[]", [][]byte{{1}}, "cannot hold"},
		"cycle":     {"SELECT $1::text[]", cycle, "cannot hold"},
		"NUL":       {"SELECT $1::text[]", []string{"\x00"}, "NUL"},
	}
	job := fleet.Job(s.Fleet, "exec", func(ctx context.Context, name string) (none, error) {
		return none{}, fleet.Exec(ctx, cases[name].sql, cases[name].arg)
	}, fleet.WithMaxAttempts(1))
	s.start()
	for name, c := range cases {
		_, err := job.Call(s.ctx, name, name).Await(s.ctx)
		stored := s.text("SELECT error FROM quorate_jobs WHERE id=$1", name)
		if (err == nil) != (c.refusal == "") || !strings.Contains(stored, c.refusal) {
			t.Errorf("%s: got %v and %q, want %q", name, err, stored, c.refusal)
		}
	}
	s.want("a b", notesInOrder)
	s.want("2 1", "SELECT concat_ws(' ',count(*),count(body)) FROM documents")
}

func TestSQLiteRefusesASlice(t *testing.T) {
	s := newService(t, sqlite.File(":memory:"), nil)
	job := fleet.Job(s.Fleet, "exec", func(ctx context.Context, ids []int) (none, error) {
		return none{}, fleet.Exec(ctx, "DELETE FROM notes WHERE n IN ($1)", ids)
	})
	s.start()
	if _, err := job.Call(s.ctx, "a", []int{1}).Await(s.ctx); err == nil || !strings.Contains(err.Error(), "json_each") {
		t.Errorf("the call has ended with %v", err)
	}
}
