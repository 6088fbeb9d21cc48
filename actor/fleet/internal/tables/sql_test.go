//go:build extra

package tables_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// farAhead leads from the fake time into the future of the databases' own clocks.
const farAhead = 200 * 365 * 24 * time.Hour

func TestInsertedJobsHaveTheirStates(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		insert := func(id, kind, in string, due time.Time) {
			event := fmt.Sprintf(`{"id":%q,"kind":%q,"data":{"$value":%s}}`, id, kind, in)
			w.exec(`INSERT INTO quorate_inbox(definition_id,execution_id,event,due) VALUES('j',?,?,?)`, engine.Text(id), engine.Text(event), engine.Int(due.UnixMilli()))
		}
		insert("later", "start", `"ok"`, time.Now().Add(time.Hour))
		insert("done", "start", `"ok"`, time.Now())
		insert("retrying", "start", `"retry"`, time.Now())
		insert("undecodable", "start", `4`, time.Now())
		settle()
		w.want(jobs{"later": "scheduled", "done": "done", "retrying": "retrying", "undecodable": "parked"})
	})
}

func TestAnInsertOfAnotherKindIsNoJob(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.exec(`INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('j','a','{"id":"1","kind":"strat","data":{}}')`)
		settle()
		w.want(jobs{"a": ""})
	})
}

func TestAJobAtTheIDOfAnotherDefinitionHidesNothing(t *testing.T) {
	try(t, func(w *world) {
		other := fleet.Job(w.f, "other", func(context.Context, int) (int, error) { return 1, nil })
		w.run()
		_, err := other.Call(w.ctx, "a", 1).Await(w.ctx)
		w.ok(err)
		w.send("a", "ok")
		w.wantView(jobs{"a": "parked"})
		w.definition = "other"
		w.wantInfo(jobs{"a": "done"})
		w.wantView(jobs{"a": "done"})
	})
}

func TestOddIDsHaveTheirStates(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		all := jobs{}
		for _, id := range []string{"a b", "a%", "a_", "A", "ü/😀", `a"'\`, "a&b=c#d", "<b>", "a,b:c|d", "-1", "007", strings.Repeat("x", 200)} {
			w.store(id, "park")
			w.store(id+"!", "ok")
			all[id] = "parked"
			all[id+"!"] = "done"
		}
		settle()
		w.want(all)
		if got := w.list("parked", joblist.Query{Prefix: "a%"}); !slices.Equal(got, []string{"a%"}) {
			w.Errorf("the prefix selects %q", got)
		}
	})
}

func TestTheViewHasOddValuesAndErrorsOnEachEngine(t *testing.T) {
	inputs := []string{`null`, `""`, `false`, `9007199254740993`, `0.1234567890123456789`, `"\\u0000"`, `"{\"a\":1}"`, `[]`}
	reasons := []string{"running since noon", "a\nb", `{"a":"\u0000"}`, "100% ü"}
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		w.definition = "refuse"
		echo := fleet.Job(w.f, "echo", func(_ context.Context, in json.RawMessage) (json.RawMessage, error) { return in, nil })
		refuse := fleet.Job(w.f, "refuse", func(_ context.Context, reason string) (int, error) { return 0, fmt.Errorf("%s", reason) }, backoff(farAhead))
		w.run()
		for i, in := range inputs {
			id := fmt.Sprint("echo/", i)
			_, err := echo.Call(w.ctx, id, json.RawMessage(in)).Await(w.ctx)
			w.ok(err)
			for _, column := range []string{"input", "result"} {
				got := w.column(`SELECT coalesce(CAST(`+column+` AS TEXT),'null') AS x FROM quorate_jobs WHERE id=?`, engine.Text(id))
				if !slices.Equal(got, []string{in}) {
					w.Errorf("the %s is %q, want %q", column, got, in)
				}
			}
		}
		for i, reason := range reasons {
			id := fmt.Sprint("refuse/", i)
			_, err := refuse.Send(w.ctx, id, reason).Await(w.ctx)
			w.ok(err)
			harness.Until(t, "the failure", func() bool { return w.info(id).Attempts == 1 })
			got := w.column(`SELECT state||' '||coalesce(error,'') AS x FROM quorate_jobs WHERE id=?`, engine.Text(id))
			if want := "retrying " + reason; !slices.Equal(got, []string{want}) {
				w.Errorf("the view has %q, want %q", got, want)
			}
		}
	})
}
