package actor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

type benchOrder struct {
	Customer string
	Total    int
	Placed   time.Time
	Lines    []invoiceLine
}

var sampleOrder = benchOrder{"ann", 1200, time.Unix(1e9, 0).UTC(), []invoiceLine{{"tea"}, {"milk"}, {"sugar"}}}

// orderStore is what a small service needs of its orders.
type orderStore interface {
	create(ctx context.Context, id string) error
	load(ctx context.Context, id string) (benchOrder, error)
	raise(ctx context.Context, id string) (benchOrder, error)
	list(ctx context.Context, prefix string) ([]benchOrder, error)
}

type typedOrders struct{ records *Records[benchOrder] }

func (o typedOrders) create(ctx context.Context, id string) error {
	return errOf(o.records.Save(ctx, Record[benchOrder]{ID: id, Value: sampleOrder}).Await(ctx))
}

func (o typedOrders) load(ctx context.Context, id string) (benchOrder, error) {
	record, err := o.records.Load(ctx, id).Await(ctx)
	return record.Value, err
}

func (o typedOrders) raise(ctx context.Context, id string) (benchOrder, error) {
	return o.records.Update(ctx, id, func(order *benchOrder, _ *store.Commit) error {
		order.Total++
		return nil
	}).Await(ctx)
}

func (o typedOrders) list(ctx context.Context, prefix string) (orders []benchOrder, err error) {
	page, err := o.records.List(ctx, store.ListQuery{IDPrefix: prefix}).Await(ctx)
	for _, record := range page.Items {
		orders = append(orders, record.Value)
	}
	return orders, err
}

// wrappedOrders is a handwritten wrapper of the untyped calls. It drops the stored fields that it does not know.
type wrappedOrders struct{ s *Store }

func (o wrappedOrders) create(ctx context.Context, id string) (err error) {
	e := execution(id)
	if e.Context, err = store.NewObject(sampleOrder); err != nil {
		return err
	}
	return errOf(o.s.Save(ctx, e).Await(ctx))
}

func (o wrappedOrders) load(ctx context.Context, id string) (order benchOrder, err error) {
	e, err := o.s.Load(ctx, id).Await(ctx)
	if err == nil {
		err = e.Context.Decode(&order)
	}
	return order, err
}

func (o wrappedOrders) raise(ctx context.Context, id string) (order benchOrder, err error) {
	_, err = o.s.Update(ctx, id, func(c *store.Commit) (err error) {
		order = benchOrder{}
		if err := c.Execution.Context.Decode(&order); err != nil {
			return err
		}
		order.Total++
		c.Execution.Context, err = store.NewObject(order)
		return err
	}).Await(ctx)
	return order, err
}

func (o wrappedOrders) list(ctx context.Context, prefix string) ([]benchOrder, error) {
	page, err := o.s.List(ctx, store.ListQuery{DefinitionID: "order", IDPrefix: prefix}).Await(ctx)
	var loads []*Future[*store.Execution]
	for _, item := range page.Items {
		loads = append(loads, o.s.Load(ctx, item.ID))
	}
	executions, loadErr := AwaitAll(ctx, loads...)
	if err := errors.Join(err, loadErr); err != nil {
		return nil, err
	}
	orders := make([]benchOrder, len(executions))
	for i, e := range executions {
		if err := e.Context.Decode(&orders[i]); err != nil {
			return nil, err
		}
	}
	return orders, nil
}

const (
	benchCallers    = 256
	ordersPerCaller = 10
)

// BenchmarkRecords compares typed calls with a handwritten wrapper, with 256 callers on a SQLite file. Each iteration
// is one round of both, in alternating order. "typed/wrapper" is the median ratio of their rates, so run it with
// something like -benchtime=31x.
func BenchmarkRecords(b *testing.B) {
	// Each caller has its own orders, whose ids begin with its prefix.
	calls := map[string]func(ctx context.Context, orders orderStore, prefix string) error{
		"create": func(ctx context.Context, orders orderStore, _ string) error { return orders.create(ctx, store.NewID()) },
		"load": func(ctx context.Context, orders orderStore, prefix string) error {
			return errOf(orders.load(ctx, prefix+"0"))
		},
		"update": func(ctx context.Context, orders orderStore, prefix string) error {
			return errOf(orders.raise(ctx, prefix+"0"))
		},
		"update one record": func(ctx context.Context, orders orderStore, _ string) error {
			return errOf(orders.raise(ctx, "caller 0/0"))
		},
		"list": func(ctx context.Context, orders orderStore, prefix string) error {
			return errOf(orders.list(ctx, prefix))
		},
	}
	for _, name := range slices.Sorted(maps.Keys(calls)) {
		b.Run(name, func(b *testing.B) {
			ctx := b.Context()
			s, err := Open(ctx, sqlite.File(filepath.Join(b.TempDir(), "store.db")), quiet)
			if err != nil {
				b.Fatal(err)
			}
			defer mustClose(b, s)
			typed, wrapped := typedOrders{RecordsOf[benchOrder](s, "order")}, wrappedOrders{s}
			rateOf(b, func(prefix string, i int) error { return typed.create(ctx, fmt.Sprint(prefix, i)) })
			round := func(orders orderStore) float64 {
				return rateOf(b, func(prefix string, _ int) error { return calls[name](ctx, orders, prefix) })
			}
			var rates, ratios []float64
			for b.Loop() {
				var typedRate, wrappedRate float64
				if len(rates)%2 == 0 {
					typedRate, wrappedRate = round(typed), round(wrapped)
				} else {
					wrappedRate, typedRate = round(wrapped), round(typed)
				}
				rates = append(rates, typedRate)
				ratios = append(ratios, typedRate/wrappedRate)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(medianOf(rates), "typed-calls/s")
			b.ReportMetric(medianOf(ratios), "typed/wrapper")
		})
	}
}

// rateOf lets each caller make one call for each of its orders, and returns the calls per second.
func rateOf(b *testing.B, call func(prefix string, i int) error) float64 {
	began := time.Now()
	var wg sync.WaitGroup
	for caller := range benchCallers {
		wg.Go(func() {
			prefix := fmt.Sprintf("caller %d/", caller)
			for i := range ordersPerCaller {
				if err := call(prefix, i); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
	return benchCallers * ordersPerCaller / time.Since(began).Seconds()
}

func medianOf(values []float64) float64 {
	slices.Sort(values)
	return values[len(values)/2]
}

// BenchmarkDelete has 256 callers that each delete loaded records, one after the other. "deletes/s" is the median rate of
// the rounds.
func BenchmarkDelete(b *testing.B) {
	for _, name := range slices.Sorted(maps.Keys(chainEngines)) {
		b.Run(name, func(b *testing.B) {
			ctx := b.Context()
			s, err := Open(ctx, chainEngines[name](b), quiet)
			if err != nil {
				b.Fatal(err)
			}
			defer mustClose(b, s)
			orders := typedOrders{RecordsOf[benchOrder](s, "order")}
			var rates []float64
			for b.Loop() {
				var loaded sync.Map
				rateOf(b, func(prefix string, i int) error {
					id := store.NewID()
					createErr := orders.create(ctx, id)
					record, loadErr := orders.records.Load(ctx, id).Await(ctx)
					loaded.Store(fmt.Sprint(prefix, i), record)
					return errors.Join(createErr, loadErr)
				})
				rates = append(rates, rateOf(b, func(prefix string, i int) error {
					record, _ := loaded.Load(fmt.Sprint(prefix, i))
					return orders.records.Delete(ctx, record.(Record[benchOrder]))
				}))
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(medianOf(rates), "deletes/s")
		})
	}
}
