package source

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

const past = 6 * auditRows

// age lets events pass under an old snapshot, and returns the pages of the table.
func age(r *rig, url, due string) (pages int) {
	connect(r.T, url).exec(`ALTER TABLE quorate_inbox SET (autovacuum_enabled=false)`) // it would recount the dead rows at any moment
	connect(r.T, url).exec(`BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1`)
	s := connect(r.T, url)
	s.fill("other", past, due)
	r.run(5 * time.Second)
	s.exec(`DELETE FROM quorate_inbox`)
	must(r.T, s.conn.Close(r.Context())) // or the server counts the dead rows some seconds later
	for s = connect(r.T, url); s.exec(`SELECT pg_stat_get_dead_tuples('quorate_inbox'::regclass)`) == "0"; {
		time.Sleep(10 * time.Millisecond)
	}
	_, err := fmt.Sscan(s.exec(`SELECT pg_relation_size('quorate_inbox')/8192`), &pages)
	must(r.T, err)
	r.run(time.Minute)
	return pages
}

func TestDeadRowsAreNotWalkedAgain(t *testing.T) {
	for name, c := range map[string]struct {
		due       string
		plainRole bool
	}{
		"events":                   {due: "0"},
		"timers":                   {due: "1000000000000+i"},
		"requests to cancel":       {due: "1"},
		"no right to the sequence": {due: "0", plainRole: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			url := postgrestest.Schema(t)
			reader := url
			if c.plainRole {
				reader = asRole(t, url)
			}
			r := newRig(t, reader)
			table := age(r, url, c.due)
			r.meter.on = true
			r.run(time.Minute)
			s := connect(t, url)
			s.fill("order", 1, "0")
			s.fill("order", 1, fmt.Sprint(r.now.Add(20*time.Second).UnixMilli()))
			r.run(25 * time.Second)
			r.wantDelivered(past+1, past+2)
			if t.Logf("%d pages of %d", r.meter.pages, table); r.meter.pages > table {
				t.Error("that is more than one walk through the table")
			}
		})
	}
}

// The audit goes in small steps, and still comes to every row.
func TestTheAuditFindsARowFarBehind(t *testing.T) {
	for name, leave := range map[string]func(*rig, string){
		"dead rows": func(r *rig, url string) { age(r, url, "0") },
		"timers": func(r *rig, url string) {
			s := connect(r.T, url)
			s.fill("other", past, "9000000000000")
			s.exec(`DELETE FROM quorate_inbox WHERE seq=%d`, past/2)
			r.run(5 * time.Second)
		},
	} {
		t.Run(name, func(t *testing.T) {
			url := postgrestest.Schema(t)
			r := newRig(t, url)
			leave(r, url)
			s := connect(t, url)
			s.fill("other", 1, "0") // an idle process does not audit
			s.exec(`INSERT INTO quorate_inbox(seq,definition_id,execution_id,slot,event) VALUES(%d,'order','o',%d,'{"id":"a"}')`, past/2, store.Slot("order", "o"))
			if r.run(time.Minute); r.delivered != nil {
				t.Errorf("one audit went through more than %d rows", auditRows)
			}
			if r.run(4 * time.Minute); !slices.Equal(r.delivered, []int64{past / 2}) || len(r.resets) != 1 {
				t.Errorf("delivered %v; rollbacks: %q", r.delivered, r.resets)
			}
		})
	}
}
