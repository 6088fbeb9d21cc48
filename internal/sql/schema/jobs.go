package schema

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// viewNames lists the store's views.
var viewNames = []string{jobrows.ViewName, jobrows.DemandName, jobrows.HistoryName}

// jobObjects returns the views and the function for other programs, and what those need. They come after all tables and columns.
func jobObjects(d engine.Dialect) []object {
	jobs := object{jobrows.ViewName, jobrows.View(d)}
	demand := object{jobrows.DemandName, jobrows.Demand(d)}
	history := object{jobrows.HistoryName, jobrows.History(d)}
	if d != engine.PostgreSQL {
		return []object{jobs, demand, history}
	}
	return []object{
		{"quorate_value", quorateValue},
		jobs.guarded("executions", "quorate_inbox", "quorate_journal"),
		demand.guarded("executions", "quorate_inbox"),
		history.guarded("executions", "quorate_history"),
		{plan.SendCalls, plan.CreateSendCalls},
		definerObject(quorateSend),
	}
}

// guarded returns a view that refuses the roles which those tables keep out.
func (o object) guarded(tables ...string) object {
	return object{o.name, migration.GuardView(o.name, o.ddl, tables...)}
}

// quorateSend runs with its owner's rights, so that a sender needs none on a table.
var quorateSend = migration.Definer{
	Name:      plan.SendFunction,
	Types:     plan.SendTypes,
	Header:    plan.SendHeader,
	Body:      migration.GuardSend(plan.SendBody),
	Tables:    []string{"quorate_inbox", "quorate_sent"},
	Sequences: []string{plan.SendCalls},
	IsGranted: true,
}

// quorateValue defines quorate_value(data, field): the JSON value for which the field stands, or null.
const quorateValue = `CREATE OR REPLACE FUNCTION quorate_value(data text,field text) RETURNS jsonb` + readField + `
	DECLARE j jsonb;
	BEGIN
		j:=v::jsonb;
		IF jsonb_typeof(j)<>'object' THEN
			RETURN j;
		ELSIF j<>'{}' AND j-'` + inboxrow.Packed + `'='{}' THEN
			RETURN j->'` + inboxrow.Packed + `';
		END IF;
		RETURN j;
	EXCEPTION WHEN data_exception THEN
		RETURN NULL;
	END;
END$$`
