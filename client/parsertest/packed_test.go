package parsertest

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// writeLargeBatches makes each kind of write that sends a list of rows and has RETURNING.
func writeLargeBatches(t *testing.T, c *rqlitetest.Cluster) {
	const size = 50
	ctx := t.Context()
	f, err := fleet.Open(ctx, client.Cluster(c.URLs(), client.WithDialContext(c.DialContext)))
	check(t, err)
	defer func() { check(t, f.Close(context.Background())) }()

	mail := fleet.NewMethod[string, string](f, "mail", fleet.Start)
	for _, option := range []func(string) fleet.SendOption{fleet.Once, fleet.For} {
		var enqueues []*actor.Future[fleet.Receipt]
		for i := range size {
			enqueues = append(enqueues, mail.Enqueue(ctx, "", option(fmt.Sprint(i))))
		}
		_, err = actor.AwaitAll(ctx, enqueues...)
		check(t, err)
	}
	var commits []*actor.CommitFuture
	for i := range size {
		send := store.Send{DefinitionID: "mail", ExecutionID: fmt.Sprint(i), Event: store.Event{ID: fmt.Sprint(i), Kind: "touch"}}
		commits = append(commits, f.Store().Commit(ctx, &store.Commit{Execution: store.NewExecution("record"), Sends: []store.Send{send}}))
	}
	for _, commit := range commits {
		_, err = commit.Await(ctx)
		check(t, err)
	}
}

// The client rewrites a long list of rows as JSON, so these statements differ from those in the file.
func TestServersFindReturningAfterPacking(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Latency(time.Millisecond, 0))
		writeLargeBatches(t, c)
		var stmts []string
		for _, request := range c.LogOf(rqlitetest.KindExecute) {
			var sent []any
			check(t, json.Unmarshal(request.Body, &sent))
			for _, statement := range sent {
				withArgs, hasArgs := statement.([]any)
				if hasArgs && strings.Contains(withArgs[0].(string), "RETURNING") {
					stmts = append(stmts, withArgs[0].(string))
				}
			}
		}
		if !slices.ContainsFunc(stmts, func(sql string) bool { return strings.Contains(sql, "json_each") }) {
			t.Error("no statement with RETURNING was packed")
		}
		checkReturning(t, stmts)
	})
}
