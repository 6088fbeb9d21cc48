package migration

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// upgradeWorkspaces converts the workspaces of release 0.1. Release 0.2 recorded the same
// version for today's tables, so only the columns tell the two apart.
func upgradeWorkspaces(ctx context.Context, eng engine.Engine) error {
	// Without last_position, a process of the old release can neither append nor commit.
	err := removeColumn(ctx, eng, "quorate_ws_workspaces", "last_position", func() error {
		return define(ctx, eng,
			`ALTER TABLE quorate_ws_workspaces DROP COLUMN last_position`,
			`ALTER TABLE quorate_ws_workspaces ADD COLUMN hold TEXT NOT NULL DEFAULT ''`,
			`ALTER TABLE quorate_ws_workspaces ADD COLUMN hold_us BIGINT NOT NULL DEFAULT 0`,
			`ALTER TABLE quorate_ws_events ADD COLUMN zone BIGINT NOT NULL DEFAULT 0`,
			`ALTER TABLE quorate_ws_events ADD COLUMN headers TEXT NOT NULL DEFAULT ''`)
	})
	if err != nil {
		return err
	}
	return removeColumn(ctx, eng, "quorate_ws_events", "clock", func() error {
		if err := Coordination.Run(ctx, eng); err != nil { // leases become locks
			return err
		}
		if eng.Traits().Dialect == engine.PostgreSQL {
			// Without statistics the planner may scan a whole log for each row or page.
			if err := define(ctx, eng, `ANALYZE quorate_ws_events(tenant_id,workspace_id,event_id,headers),quorate_ws_runs(tenant_id,workspace_id,id)`); err != nil {
				return err
			}
		}
		now := clock.Now(eng)
		for _, c := range []conversion{oldEvents, oldRuns(now), oldLeases(now)} {
			if err := c.run(ctx, eng, `UPDATE quorate_ws_events SET clock='' WHERE 1=0`); err != nil {
				return err
			}
		}
		return define(ctx, eng, finishWorkspaces...)
	})
}

const toDocuments = `INSERT INTO quorate_ws_documents(tenant_id,workspace_id,kind,name,body) SELECT tenant_id,workspace_id,`

// finishWorkspaces joins JSON as text, which keeps the application's bytes.
var finishWorkspaces = []string{
	`ALTER TABLE quorate_ws_events DROP COLUMN clock`,
	`ALTER TABLE quorate_ws_events DROP COLUMN entry`,
	toDocuments + `'rules:state:'||rule,scope_key,body FROM quorate_ws_states`,
	toDocuments + `'rules:progress',rule,'{"position":'||position||','||substr(body,2) FROM quorate_ws_progress`,
	toDocuments + `'rules:schedule',name,'{"position":'||position||',"ticked_at":'||ticked_at||'}' FROM quorate_ws_schedules`,
	toDocuments + `'rules:dead-letter',substr('00000000000000000000'||position,length(''||position)+1),body FROM quorate_ws_dead_letters`,
	toDocuments + `'rules:rule',name,'{"version":'||version||',"status":"'||status||'","rule":'||rule||',"provenance":'||provenance||'}' FROM quorate_ws_rules`,
	`DROP TABLE quorate_ws_states`,
	`DROP TABLE quorate_ws_progress`,
	`DROP TABLE quorate_ws_schedules`,
	`DROP TABLE quorate_ws_dead_letters`,
	`DROP TABLE quorate_ws_rules`,
	`DROP TABLE quorate_ws_leases`,
}

// oldEvents gives events their headers and time zone. Each had an actor, so one without headers
// is yet to be converted.
var oldEvents = conversion{
	page: `SELECT tenant_id,workspace_id,event_id,ts,clock,entry FROM quorate_ws_events` +
		` WHERE (tenant_id,workspace_id,event_id)>(?1,?2,?3) AND headers='' ORDER BY 1,2,3 LIMIT ?4`,
	convert: func(row query.Row) ([]engine.Statement, error) {
		headers, err := convertEntry(row.Text(5))
		if err != nil {
			return nil, unreadable("event", row, err)
		}
		written, err := time.Parse(time.RFC3339, row.Text(4))
		if err != nil {
			return nil, unreadable("event", row, err)
		}
		zone := 0
		if row.Int(3) == written.UnixMicro() { // otherwise the event has its predecessor's time, in UTC
			_, zone = written.Zone()
		}
		return []engine.Statement{statement(`UPDATE quorate_ws_events SET headers=?4,zone=?5 WHERE tenant_id=?1 AND workspace_id=?2 AND event_id=?3`,
			row.At(0), row.At(1), row.At(2), engine.Text(headers), engine.Int(int64(zone)))}, nil
	},
}

// convertEntry makes a header of each field that is set. Objects stay JSON.
func convertEntry(entry string) (string, error) {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal([]byte(entry), &fields); err != nil {
		return "", err
	}
	headers := make(map[string]string)
	for name, raw := range fields {
		var value string
		if json.Unmarshal(raw, &value) != nil {
			value = string(raw)
		}
		if value != "" {
			headers[name] = value
		}
	}
	return strictjson.Marshal(headers)
}

// oldRun is what the conversion needs to know of a run.
type oldRun struct {
	Status        string          `json:"status"`
	NextAttemptAt time.Time       `json:"next_attempt_at"`
	UpdatedAt     time.Time       `json:"updated_at"`
	Data          json.RawMessage `json:"data"` // only a converted run has it
}

// oldRuns converts runs. A running one used to be due when nobody held its lease; now its next
// attempt says when.
func oldRuns(now time.Time) conversion {
	return conversion{
		page: `SELECT r.tenant_id,r.workspace_id,r.id,r.body,l.expires_at FROM quorate_ws_runs r` +
			` LEFT JOIN quorate_ws_leases l ON l.tenant_id=r.tenant_id AND l.workspace_id=r.workspace_id AND l.name='run:'||r.id` +
			` WHERE (r.tenant_id,r.workspace_id,r.id)>(?1,?2,?3) ORDER BY 1,2,3 LIMIT ?4`,
		convert: func(row query.Row) ([]engine.Statement, error) {
			var run oldRun
			if err := json.Unmarshal([]byte(row.Text(3)), &run); err != nil {
				return nil, unreadable("run", row, err)
			}
			if run.Data != nil {
				return nil, nil
			}
			next := run.NextAttemptAt
			if run.Status == "running" {
				if expires, leased := row.At(4).Int(); leased {
					next = time.UnixMicro(expires).UTC()
				} else if next.After(now) {
					next = run.UpdatedAt
				}
			}
			body, err := convertRun(row.Text(3), next)
			if err != nil {
				return nil, unreadable("run", row, err)
			}
			return []engine.Statement{statement(`UPDATE quorate_ws_runs SET body=?4,next_attempt_at=?5 WHERE tenant_id=?1 AND workspace_id=?2 AND id=?3`,
				row.At(0), row.At(1), row.At(2), engine.Text(body), engine.Int(next.UnixMicro()))}, nil
		},
	}
}

// convertRun moves the fields that a run no longer has into its data.
func convertRun(body string, next time.Time) (string, error) {
	var data map[string]json.RawMessage
	if err := json.Unmarshal([]byte(body), &data); err != nil {
		return "", err
	}
	run := map[string]any{"data": data}
	for _, name := range []string{"id", "rule", "scope_key", "fired_seq", "matched", "status", "attempts", "next_attempt_at", "error"} {
		if value, ok := data[name]; ok {
			run[name] = value
			delete(data, name)
		}
	}
	run["next_attempt_at"] = next
	return strictjson.Marshal(run)
}

// oldLeases makes a lock of each lease that has not expired.
func oldLeases(now time.Time) conversion {
	return conversion{
		page: `SELECT tenant_id,workspace_id,name,holder,expires_at FROM quorate_ws_leases` +
			` WHERE (tenant_id,workspace_id,name)>(?1,?2,?3) ORDER BY 1,2,3 LIMIT ?4`,
		convert: func(row query.Row) ([]engine.Statement, error) {
			left := row.Int(4) - now.UnixMicro()
			if left <= 0 {
				return nil, nil
			}
			return []engine.Statement{statement(
				`INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us) VALUES(?1,?2,'',1,1,?3,?4) ON CONFLICT(name) DO NOTHING`,
				engine.Text(lease.Name(row.Text(0), row.Text(1), row.Text(2))), engine.Text(lease.Token(row.Text(3))), engine.Int(left), row.At(4))}, nil
		},
	}
}

func unreadable(what string, key query.Row, err error) error {
	return fmt.Errorf("%w: cannot convert %s %q in workspace %q of tenant %q: %w", engine.ErrSchema, what, key.Text(2), key.Text(1), key.Text(0), err)
}
