package workspace_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

func TestMigratedLongNamesCanBeRead(t *testing.T) {
	ctx, long := t.Context(), strings.Repeat("x", 1024)
	s := openStore(t, openEngine(t, ""))
	must(t, s.Transact(ctx, ref, func(_ context.Context, tx *workspace.Tx) error {
		return tx.Put("kind", workspace.Document{Name: "scope", Value: []byte("1")})
	}))
	appendTo(t, s, ref, "a")
	must(t, s.SaveCursor(ctx, ref, "consumer", 1))
	_, err := s.Engine().Exec(ctx, []engine.Statement{
		testkit.Statement("UPDATE quorate_ws_workspaces SET tenant_id=?1", long),
		testkit.Statement("UPDATE quorate_ws_events SET tenant_id=?1", long),
		testkit.Statement("UPDATE quorate_ws_cursors SET tenant_id=?1,name=?1", long),
		testkit.Statement("UPDATE quorate_ws_documents SET tenant_id=?1,kind='rules:state:'||?1", long),
	})
	must(t, err)
	old := workspace.Ref{Tenant: long, Workspace: ref.Workspace}
	docs, err := s.Documents(ctx, old, "rules:state:"+long)
	prints(t, "1 1 <nil>")(len(denseLog(t, s, old)), len(docs), err)
	prints(t, "1 <nil>")(s.Cursor(ctx, old, long))
	prints(t, "1 <nil>")(s.HeadSeq(ctx, old))
	_, err = s.Append(ctx, old, entry("b"))
	testkit.WantErr(t, err, workspace.ErrInvalid)
}

// prints returns a function that fails unless its arguments print as want.
func prints(t *testing.T, want string) func(got ...any) {
	return func(got ...any) {
		t.Helper()
		if text := fmt.Sprintln(got...); text != want+"\n" {
			t.Errorf("got %swant %s", text, want)
		}
	}
}
