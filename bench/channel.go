package main

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// mailing is the asynchronous store for callers that send commits and loads through its channel.
// Updates have no such form, so they remain calls.
type mailing struct{ awaiting }

func openChannel(ctx context.Context, env *environment) (target, error) {
	t, err := openStore(ctx, env, 0)
	if err != nil {
		return nil, err
	}
	t.steps = t.callers(mailing{awaiting{t.store}})
	return t, nil
}

func (m mailing) Commit(ctx context.Context, c *store.Commit) (store.Committed, error) {
	request, future, err := m.s.PrepareCommit(ctx, c)
	if err != nil {
		return store.Committed{}, err
	}
	if err := m.send(ctx, request); err != nil {
		return store.Committed{}, err
	}
	return future.Await(ctx)
}

func (m mailing) Load(ctx context.Context, id string) (*store.Execution, error) {
	request, future, err := m.s.PrepareLoad(ctx, id)
	if err != nil {
		return nil, err
	}
	if err := m.send(ctx, request); err != nil {
		return nil, err
	}
	return future.Await(ctx)
}

func (m mailing) send(ctx context.Context, request *actor.Request) error {
	select {
	case m.s.Mailbox() <- request:
		return nil
	case <-m.s.Done():
		return store.ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
}
