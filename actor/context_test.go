package actor

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// pooledContext counts its uses, like an object that a web framework has given to another request.
type pooledContext struct{ uses atomic.Int64 }

func (c *pooledContext) use() context.Context {
	c.uses.Add(1)
	return context.Background()
}

func (c *pooledContext) Deadline() (time.Time, bool) { return c.use().Deadline() }
func (c *pooledContext) Done() <-chan struct{}       { return c.use().Done() }
func (c *pooledContext) Err() error                  { return c.use().Err() }
func (c *pooledContext) Value(key any) any           { return c.use().Value(key) }

func TestAcceptedWritesDoNotUseTheirContext(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f, WithMaxBatch(1))
		defer mustClose(t, s)
		f.setScript(slow(time.Second))
		eventFor := func(id string) store.Send {
			return store.Send{DefinitionID: "order", ExecutionID: id, Event: store.Event{ID: id, Kind: "event"}}
		}

		ctx := new(pooledContext)
		first := s.Save(ctx, execution("first"))
		second := s.Save(ctx, execution("second"))
		sent := s.Send(ctx, eventFor("sent"))
		enqueued := hidden.Of(s).Enqueue(ctx, false, "", eventFor("enqueued"), nil)
		held := hidden.Of(s).Hold(ctx, eventFor("held"))
		ctx.uses.Store(0)

		held.Release()
		await(t, first)
		await(t, second)
		await(t, sent)
		await(t, enqueued)
		await(t, held.Future())
		if n := ctx.uses.Load(); n > 0 {
			t.Errorf("the context was used %d times after its calls had returned", n)
		}
	})
}
