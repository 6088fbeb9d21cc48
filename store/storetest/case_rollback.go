package storetest

import (
	"errors"

	"github.com/quorate/quorate/store"
)

// A database that lost commits is one that was restored: its rows are as they were.
func (e *env) backUp() {
	e.Helper()
	e.define("CREATE TABLE storetest AS SELECT * FROM executions")
}

func (e *env) restore() {
	e.Helper()
	e.foreign("DELETE FROM executions")
	e.foreign("INSERT INTO executions SELECT * FROM storetest")
}

func (e *env) wantRolledBack(err error, known, found int64) {
	e.Helper()
	var back *store.RolledBackError
	tellsVersions := errors.As(err, &back) && *back == (store.RolledBackError{ID: "x", Known: known, Found: found})
	onlyRolledBack := errors.Is(err, store.ErrRolledBack) && !errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrOutcomeUnknown)
	if !tellsVersions || !onlyRolledBack {
		e.Errorf("got %v, want a rollback from version %d to %d", err, known, found)
	}
}

var rollbackCases = []storeCase{
	{promise: "a load that finds an earlier version than an acknowledged one says so, once", run: func(e *env) {
		e.create("x")
		e.backUp()
		e.ok(e.Save(e.ctx, e.ok(e.Save(e.ctx, e.load("x"))).Execution()))
		e.restore()
		_, err := e.Load(e.ctx, "x")
		e.wantRolledBack(err, 3, 1)
		e.ok(e.Save(e.ctx, e.load("x")))
		if e.load("x").Version != 2 {
			e.Error("the version in the database does not count")
		}
		if n := e.st.Stats().RolledBack; n != 1 {
			e.Errorf("%d rollbacks were counted", n)
		}
	}},
	{promise: "a version that was only loaded is remembered too", run: func(e *env) {
		e.create("x")
		e.backUp()
		e.foreign("UPDATE executions SET version=7 WHERE id='x'")
		if loaded, err := e.LoadForEvent(e.ctx, "x", "event"); err != nil || loaded.Execution.Version != 7 {
			e.Fatal(loaded, err)
		}
		e.restore()
		_, err := e.LoadForEvent(e.ctx, "x", "event")
		e.wantRolledBack(err, 7, 1)
	}},
	{promise: "a commit on a version that the database has lost is no conflict", run: func(e *env) {
		e.create("x")
		e.backUp()
		lost := e.ok(e.Save(e.ctx, e.load("x"))).Execution()
		e.restore()
		before := e.dump()
		_, err := e.Commit(e.ctx, full(lost, "a"))
		e.wantRolledBack(err, 2, 1)
		_, err = e.Commit(e.ctx, full(lost, "a"))
		e.wantConflict(err, "x", 2, 1)
		e.unchanged(before)
	}},
	{promise: "an update does not build on a restored state before it has said so", run: func(e *env) {
		e.create("x")
		e.backUp()
		change := func(c *store.Commit) error { c.Execution.Priority = 1; return nil }
		e.ok(e.Update(e.ctx, "x", change))
		e.restore()
		before := e.dump()
		_, err := e.Update(e.ctx, "x", change)
		e.wantRolledBack(err, 2, 1)
		e.unchanged(before)
		e.ok(e.Update(e.ctx, "x", change))
	}},
	{promise: "an execution that was deleted and created again is not rolled back", run: func(e *env) {
		again := func() {
			e.Helper()
			if x := e.load("x"); x.Version != 1 {
				e.Errorf("version %d", x.Version)
			}
			e.ok(e.Save(e.ctx, e.ok(e.Save(e.ctx, e.load("x"))).Execution()))
			e.foreign("DELETE FROM executions")
		}
		e.create("x")
		again()
		e.create("x")
		again()
		// Services in other languages write no time of creation beside the JSON.
		for i, created := range []string{"1700000000.25", "1700000000.5", `"today"`, "null", "{}", "1e300"} {
			e.foreign("INSERT INTO executions(id,definition_id,data,version) VALUES('x','d',?,?)", `{"id":"x","definition_id":"d","status":"RUNNING","created_at":`+created+`}`, 9-i)
			if _, err := e.Load(e.ctx, "x"); errors.Is(err, store.ErrRolledBack) {
				e.Error(err)
			}
			e.foreign("DELETE FROM executions")
		}
	}},
	{promise: "an execution that another service created can be rolled back too", run: func(e *env) {
		e.foreign("INSERT INTO executions(id,definition_id,data,version) VALUES('x','d',?,1)", `{"id":"x","definition_id":"d","status":"RUNNING","created_at":1700000000.25}`)
		e.backUp()
		e.foreign("UPDATE executions SET version=2")
		e.load("x")
		e.restore()
		_, err := e.Load(e.ctx, "x")
		e.wantRolledBack(err, 2, 1)
	}},
}
