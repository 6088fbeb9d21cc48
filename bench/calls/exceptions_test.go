//go:build extra

package calls

import (
	"go/types"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// exempt lists, by reason, the rows of the table that need not share requests.
var exempt = map[string][]string{
	"a write of a synchronous store, which sends its own request by design": {
		"store.Store.AckOutbox", "store.Store.AckSpawn", "store.Store.AppendTrace", "store.Store.Commit", "store.Store.Delete",
		"store.Store.DeleteTimer", "store.Store.Save", "store.Store.Update",
		"workspace.Store.Append", "workspace.Store.SaveCursor", "workspace.Store.Transact",
	},
	"an operator's bulk action, which takes any number of events in one call":            {"fleet.Fleet.Discard", "fleet.Fleet.Replay"},
	"an operator's setting, which is a synchronous write with an entry in the audit log": {"fleet.Fleet.ResetLimit", "fleet.Fleet.SetLimit"},
	// The statements of a request run one after the other, so many such reads in one would outlast the time limit.
	"searches a backlog, because a plain event has no index by id": {
		"fleet.Fleet.MendJob", "fleet.Fleet.Terminate/queued", "store.Store.Waiting",
	},
	"an operator's report, which counts thousands of rows": {"fleet.Fleet.Inspect", "store.Store.Errors"},
}

// unmeasured lists, by reason, the calls that take a context and have no row.
var unmeasured = map[string][]string{
	"opens, closes, checks or migrates, once per process": {
		"actor.Log.Close", "actor.Open", "actor.Records.Cache", "actor.Records.EnsureIndex", "actor.Records.EnsureUnique", "actor.Store.Close",
		"coordination.New", "coordination.Provider.Close",
		"fleet.Fleet.Close", "fleet.Fleet.Ready", "fleet.Open", "flow.Check",
		"store.Migrate", "store.MigrateDown", "store.New", "store.Open", "workspace.New",
	},
	"tests whether a request of its own gets through": {"store.Store.Ping"},
	"is a loop that runs until it is stopped": {
		"actor.Records.RunTimers", "actor.Records.Watch", "actor.Store.Relay",
		"coordination.Election.Campaign", "coordination.Election.Lead", "coordination.Election.Resign", "coordination.Runner.Run",
		"coordination.Slots.Run", "fleet.Fleet.Run", "workspace.Store.Consume",
	},
	"is an operator's bulk action, which covers a whole selection, definition or database": {
		"fleet.Fleet.CancelJobs", "fleet.Fleet.DoAll", "fleet.Fleet.Erase", "fleet.Fleet.ErasePrefix", "fleet.Fleet.EraseRawPrefix",
		"fleet.Fleet.Pause", "fleet.Fleet.RetryJobs", "fleet.Fleet.Unpause",
		"store.Store.ForgetEvents", "store.Store.Purge", "workspace.Store.Erase",
	},
	"surveys the whole database, so there are no ids to call it with": {"coordination.LookAtSlots", "fleet.Fleet.Status", "workspace.Store.Workspaces"},
	"sends a batch that its caller has collected": {
		"store.Store.Apply", "store.Store.Fetch", "store.Store.FetchEach", "workspace.Store.Apply",
	},
	"prepares a Commit, Load or LoadForEvent, which have rows": {
		"actor.Store.PrepareCommit", "actor.Store.PrepareLoad", "actor.Store.PrepareLoadForEvent",
	},
	"repeats a commit whose response was lost": {"actor.Store.Settle", "store.Store.Settle"},
	"belongs to the caller's own transaction": {
		"fleet.Fleet.SendStatements", "fleet.Fleet.SendTx", "fleet.Method.EnqueueStatements", "fleet.Method.EnqueueTx",
		"fleet.Method.SendAllTx", "fleet.Method.SendStatements", "fleet.Method.SendTx", "store.Store.SendStatements", "store.Store.SendTx",
		"workspace.Load", "workspace.Tx.Append", "workspace.Tx.At", "workspace.Tx.ByID", "workspace.Tx.Get", "workspace.Tx.List",
		"workspace.Tx.Query", "workspace.Tx.Read",
	},
	"adds to the writes of its handler, and sends no request": {
		"fleet.Emit", "fleet.EnqueueTo", "fleet.Exec", "fleet.Label", "fleet.Publish", "fleet.SendTo",
	},
	"waits for a call that has a row": {
		"actor.AwaitAll", "actor.CommitFuture.Await", "actor.Future.Await", "fleet.CallFuture.Await",
	},
	"does not reach the database": {
		"fleet.Carried", "fleet.Carry", "fleet.Current", "fleet.NoObserver.Begin", "fleet.NoObserver.End",
		"fleet.NoObserver.Traceparent", "workspace.Store.Outside",
	},
}

func isExempt(call string) bool {
	for _, calls := range exempt {
		if slices.Contains(calls, call) {
			return true
		}
	}
	return false
}

func withoutCase(call string) string {
	name, _, _ := strings.Cut(call, "/")
	return name
}

func TestEveryCallIsAccountedFor(t *testing.T) {
	testkit.Slow(t)
	listed, recorded := make(map[string]bool), readTable(t)
	for row := range recorded {
		listed[withoutCase(row.call)] = true
	}
	for _, calls := range exempt {
		for _, call := range calls {
			if _, found := recorded[row{call, smallValue}]; !found {
				t.Errorf("%s is exempt, but has no row", call)
			}
		}
	}
	for _, calls := range unmeasured {
		for _, call := range calls {
			if listed[call] {
				t.Errorf("%s is listed twice", call)
			}
			listed[call] = true
		}
	}
	for _, call := range publicCalls(t) {
		if !listed[call] {
			t.Errorf("%s needs a row in a script and in %s, or a reason in the list of unmeasured calls", call, tableFile)
		}
		delete(listed, call)
	}
	for call := range listed {
		t.Errorf("%s is listed, but does not exist", call)
	}
}

// publicCalls returns the exported functions and methods that take a context, as all do that may reach the database.
func publicCalls(t *testing.T) (calls []string) {
	config := &packages.Config{Mode: packages.NeedName | packages.NeedTypes, Dir: "../..", Context: t.Context()}
	loaded := must(packages.Load(config, "./actor", "./actor/fleet", "./actor/fleet/flow", "./store", "./store/coordination", "./store/workspace"))
	add := func(prefix string, object types.Object) {
		f, isFunction := object.(*types.Func)
		if isFunction && f.Exported() && slices.ContainsFunc(slices.Collect(f.Signature().Params().Variables()), isContext) {
			calls = append(calls, prefix+"."+f.Name())
		}
	}
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			t.Fatal(p.Errors)
		}
		for _, name := range p.Types.Scope().Names() {
			object := p.Types.Scope().Lookup(name)
			add(p.Name, object)
			if typeName, isType := object.(*types.TypeName); isType && typeName.Exported() && !typeName.IsAlias() {
				for method := range types.NewMethodSet(types.NewPointer(object.Type())).Methods() {
					add(p.Name+"."+name, method.Obj())
				}
			}
		}
	}
	return calls
}

func isContext(v *types.Var) bool { return v.Type().String() == "context.Context" }
