//go:build extra

package erasure_test

import (
	"context"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/ops/transfer"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// interrupted leaves an erasure of "root" that has removed it, but not all of its descendants. One of those is at the id
// "shared", where bob's job has emitted before it.
func interrupted(t *testing.T, eng engine.Engine) {
	link := &wire.Wire{Engine: eng}
	ctx, f, operator := t.Context(), open(t, eng), open(t, link)
	say := fleet.Job(f, "say", func(ctx context.Context, text string) (string, error) { return text, fleet.Emit(ctx, text) })
	var chain *fleet.Method[note, string]
	chain = flow.Define(f, "chain", func(r *flow.Run, n note) (string, error) {
		if n.Depth == 0 {
			return flow.SpawnAs(r, "say", say, "shared", n.Text).Await()
		}
		return flow.Spawn(r, "next", chain, note{n.Text, n.Depth - 1}).Await()
	})
	stop := run(t, f)
	await(t, say.Call(ctx, "shared", "bob"))
	await(t, chain.Call(ctx, "root", note{"alice", 3}))
	stop()
	cut := false
	link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if cut {
			return nil, wire.ErrNotTaken
		}
		results, err := send()
		cut = err == nil && wire.Has(stmts, "erase")
		return results, err
	})
	for !cut {
		if _, err := operator.Erase(ctx, "root"); err == nil {
			t.Fatal("it was not interrupted")
		}
	}
	if left, _ := having(t, eng, "alice"); len(left) == 0 || count(t, f, "executions WHERE id='root'") > 0 {
		t.Fatalf("it has left %q", left)
	}
}

func TestUnfinishedErasureGoesOnInACopy(t *testing.T) {
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		if harness.HasFaults(t) {
			t.Skip("a copy ends with the first election")
		}
		interrupted(t, eng)
		copied, err := sqlite.File(":memory:")(t.Context())
		must(t, err)
		t.Cleanup(func() { must(t, copied.Close()) })
		_, err = transfer.Copy(t.Context(), harness.Borrowed(eng), harness.Borrowed(copied), func(string, string, int64, int64) {})
		must(t, err)
		f := open(t, copied)
		_, err = f.Erase(t.Context(), "root")
		must(t, err)
		if wantNone(t, copied, "alice"); strings.Join(followed(t, f, "shared"), " ") != "bob" {
			t.Error("the other's stream is lost")
		}
	})
}
