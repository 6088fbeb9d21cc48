package actor

import (
	"cmp"
	"context"
	"log/slog"

	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/store"
)

// Option sets up a [Store] or a [Log]: see [Open], [New] and [NewLog]. A nil Option
// is skipped.
type Option func(*options)

type options struct {
	maxBatch                    int
	maxPending, maxPendingBytes int
	writeInFlight, readInFlight int
	onFailure                   func(context.Context, Failure)
	log                         *slog.Logger
	store                       []store.Option
}

// WithMaxBatch bounds the operations that share a request. 0 means the default of
// 1,024. The size of a batch of writes is also bounded in bytes, by what the engine
// handles well.
func WithMaxBatch(operations int) Option {
	return func(o *options) { o.maxBatch = operations }
}

// WithMaxPending bounds the operations of each lane (writes, loads, scans, updates)
// that are queued or in flight, and the bytes they hold. 0 means the defaults of
// 65,536 and 256 MiB. When either is reached, calls block, or fail with
// [store.ErrOverloaded] on a store made by [Store.Try].
func WithMaxPending(operations, bytes int) Option {
	return func(o *options) { o.maxPending, o.maxPendingBytes = operations, bytes }
}

// WithInFlight bounds the requests that are under way at the same time. Fewer
// requests carry more operations each. 0 means what suits the engine; a
// near rqlite then gets small writes one at a time.
func WithInFlight(writes, reads int) Option {
	return func(o *options) { o.writeInFlight, o.readInFlight = writes, reads }
}

// WithOnFailure sets a function that is called with each write that did not
// succeed, whether or not its future is looked at, unless it was cancelled. Its
// context has the values of the write's context and never ends. The function may be
// called by several goroutines at once; it holds up other writes, so it must return
// soon, and must not close the store. Default: none.
//
// Failures whose futures are not looked at are also logged: one line for those
// of 10 seconds, and one when the store closes.
func WithOnFailure(f func(ctx context.Context, failure Failure)) Option {
	return func(o *options) { o.onFailure = f }
}

// WithLogger sets where the store logs what an operator must know; with [Open] also
// the store beneath. Nil means the default, [slog.Default].
func WithLogger(l *slog.Logger) Option {
	return func(o *options) { o.log = l }
}

// WithStore sets up the synchronous store that [Open] opens beneath.
func WithStore(opts ...store.Option) Option {
	return func(o *options) { o.store = append(o.store, opts...) }
}

// newOptions checks options and fills in the defaults.
func newOptions(opts []Option) (*options, error) {
	o := &options{}
	option.Apply(o, opts)
	o.log = cmp.Or(o.log, slog.Default())
	return o, cmp.Or(
		option.Default("WithMaxBatch", &o.maxBatch, 1024),
		option.Default("WithMaxPending", &o.maxPending, 65536),
		option.Default("WithMaxPending", &o.maxPendingBytes, 256<<20),
		option.Default("WithInFlight", &o.writeInFlight, 0),
		option.Default("WithInFlight", &o.readInFlight, 0),
	)
}

func (o *options) failures() *failures { return &failures{hook: o.onFailure, log: o.log} }
