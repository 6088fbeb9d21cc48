//go:build extra

package shareddbtest

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestSQLSendTakesItsPriorityFromASetting(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	s.exec(`BEGIN; SET LOCAL quorate.priority=3; SELECT quorate_send('echo','urgent','{}'); COMMIT; SELECT quorate_send('echo','ordinary','{}')`)
	found, err := tables.Inbox{Store: s.Store().Sync()}.Prioritized(s.ctx, []string{"echo"}, time.Now(), 10)
	if must(t, err); len(found) != 1 || found[0].ID != "urgent" {
		t.Errorf("these have a priority: %v", found)
	}
	if got := s.text(`SELECT event::jsonb->'meta'->'quorate_priority' FROM quorate_inbox WHERE execution_id='urgent'`); got != "3" {
		t.Errorf("the priority is %q", got)
	}
	_, err = s.pool.Exec(s.ctx, `SELECT quorate_send('echo','a','{}') FROM set_config('quorate.priority','5',true)`)
	if err == nil || !strings.Contains(err.Error(), "not within 0 to 4") {
		t.Errorf("a priority of 5: %v", err)
	}
}
