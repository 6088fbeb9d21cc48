//go:build extra

package main

import (
	"context"
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func Example() {
	main()
	// Output:
	// import/1/41000 has failed: row 41500 has no email address
	// 199500 rows are imported
	// 200000 rows are imported after the retry
}

var quiet = fleet.WithLogger(slog.New(slog.DiscardHandler))

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestABatchStaysInTheReportUntilItSucceeds(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		customers := &table{bad: map[int]bool{1: true, 2500: true}, copied: make(map[int]bool)}
		im := NewImporter(f.Fleet, customers.copyRows)
		retry := func(want int) {
			t.Helper()
			f.Wait()
			n, err := im.Retry(ctx, "import/1")
			must(t, err)
			if n != want {
				t.Fatalf("%d batches are retried, want %d", n, want)
			}
			f.Wait()
		}
		f.Wait()
		must(t, im.Start(ctx, "import/1", 3500))
		retry(2)
		customers.correct(1)
		retry(2)
		customers.correct(2500)
		retry(1)
		retry(0)
		p, ended, err := im.Progress(ctx, "import/1")
		must(t, err)
		if customers.len() != 3500 || !ended || p != (Progress{Total: 4, Done: 2, Failed: 2}) {
			t.Errorf("%d rows are imported, and the progress is %+v", customers.len(), p)
		}
	}, quiet)
}

func TestCancelEndsTheBatchesThatWait(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		var begun atomic.Int64
		im := NewImporter(f.Fleet, func(context.Context, Batch) error {
			begun.Add(1)
			time.Sleep(time.Second)
			return nil
		})
		f.Wait()
		must(t, im.Start(ctx, "import/1", 50_000))
		time.Sleep(2500 * time.Millisecond)
		p, _, err := im.Progress(ctx, "import/1")
		must(t, err)
		must(t, im.Cancel(ctx, "import/1"))
		f.Advance(time.Minute)
		if p.Done != 8 || begun.Load() != 12 {
			t.Errorf("the progress was %+v, and %d batches have begun; want 8 done and 12 begun", p, begun.Load())
		}
	}, quiet)
}
