//go:build extra

package calls

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store/workspace"
)

func workspaceCalls(m *meter) {
	ctx, ws := m.Context(), must(workspace.New(m.Context(), m.far))
	log := must(actor.NewLog(ws))
	m.Cleanup(func() { check(errors.Join(log.Close(context.Background()), ws.Close())) })
	ref := func(i int) workspace.Ref { return workspace.Ref{Tenant: "t", Workspace: id("w", i)} }
	value := []byte(m.object().Raw())
	entry := func() workspace.Entry { return must(workspace.NewEntry("e", m.object())) }
	put := func(_ context.Context, tx *workspace.Tx) error {
		return tx.Put("kind", workspace.Document{Name: "name", Value: value})
	}
	var appended [subjects][]workspace.Envelope

	m.sizedRow("actor.Log.Append", func(i int) error { return into(&appended[i])(log.Append(ctx, ref(i), entry()).Await(ctx)) })
	m.sizedRow("workspace.Store.Read", func(i int) error { return errOf(ws.Read(ctx, ref(i), workspace.Query{Limit: 10})) })
	m.row("workspace.Store.ByID", func(i int) error { return errOf(ws.ByID(ctx, ref(i), appended[i][0].ID)) })
	m.row("workspace.Store.At", func(i int) error { return errOf(ws.At(ctx, ref(i), 1)) })
	m.row("workspace.Store.HeadSeq", func(i int) error { return errOf(ws.HeadSeq(ctx, ref(i))) })
	m.row("workspace.Store.Subscribe", func(i int) error { return first(ws.Subscribe(ctx, ref(i), 0)) })
	m.row("workspace.Store.Append", func(i int) error { return errOf(ws.Append(ctx, ref(i), entry())) })
	m.sizedRow("workspace.Store.Transact", func(i int) error { return ws.Transact(ctx, ref(i), put) })
	m.row("workspace.Store.Resolve", func(i int) error { return errOf(ws.Resolve(ctx, workspace.CommitRef{Ref: ref(i), Token: "lost"})) })
	m.sizedRow("workspace.Store.Get", func(i int) error { return errOf(ws.Get(ctx, ref(i), "kind", "name")) })
	m.row("workspace.Store.Documents", func(i int) error { return errOf(ws.Documents(ctx, ref(i), "kind")) })
	m.row("workspace.Store.SaveCursor", func(i int) error { return ws.SaveCursor(ctx, ref(i), "c", 1) })
	m.row("workspace.Store.Cursor", func(i int) error { return errOf(ws.Cursor(ctx, ref(i), "c")) })
	m.row("workspace.Store.AcquireLease", func(i int) error { return errOf(ws.AcquireLease(ctx, ref(i), "key", "me", time.Hour)) })
	m.row("workspace.Store.ReleaseLease", func(i int) error { return ws.ReleaseLease(ctx, ref(i), "key", "me") })
}
