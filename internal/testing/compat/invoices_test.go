//go:build extra

package compat_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// Either release enqueues the work of tenants, makes its first attempt, or retries it.
func TestRetriesAcrossReleasesLoseNoSend(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "invoices")
	programs := map[string]string{"old": newest, "new": current}
	for _, name := range []string{compat.SQLite, compat.Postgres} {
		for _, order := range []string{"old old new", "old new old", "old new new", "new old new", "new new old", "new new new"} {
			t.Run(name+" "+order, func(t *testing.T) {
				db, by := compat.NewDatabase(t, name), strings.Fields(order)
				eng := db.Open(t)
				check(t, store.Migrate(t.Context(), eng))
				check(t, eng.Define(t.Context(), []string{"CREATE TABLE mails(line TEXT NOT NULL)"}))
				for i, step := range []string{"enqueue", "fail", "finish"} {
					compat.RunTool(t, ".", programs[by[i]], db.Engine, db.Address, step)
				}
				checkMails(t, compat.Texts(t, eng, "SELECT line FROM mails"))
				for _, left := range []string{
					"SELECT execution_id FROM quorate_inbox",
					"SELECT name FROM quorate_checkpoints",
					"SELECT id FROM quorate_jobs WHERE state<>'done'",
					"SELECT id FROM executions WHERE data LIKE '%sends%'",
				} {
					if rows := compat.Texts(t, eng, left); len(rows) > 0 {
						t.Errorf("%s: %q", left, rows)
					}
				}
			})
		}
	}
}

// checkMails wants the mails of two attempts.
func checkMails(t *testing.T, lines []string) {
	times := make(map[string]int)
	for _, line := range lines {
		times[line]++
	}
	for _, sender := range []string{"acme parked", "acme failed", "acme run", "globex parked", "globex failed", "globex run"} {
		got := fmt.Sprint(times[sender+" plain"], times[sender+" committed"], times[sender+" keyed"])
		if got != "2 1 1" {
			t.Errorf("%s has sent its plain, committed and keyed mails %s times", sender, got)
		}
	}
}
