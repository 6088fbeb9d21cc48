//go:build extra

package examples

import (
	"context"
	"iter"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// importAll saves any number of records, and holds at most 8,192 futures. It stops at the first error.
func importAll(ctx context.Context, s *actor.Store, records iter.Seq[*store.Execution]) error {
	var window []*actor.CommitFuture
	for record := range records {
		window = append(window, s.Save(ctx, record))
		if len(window) == 8192 {
			if _, err := window[0].Await(ctx); err != nil {
				return err
			}
			window[0] = nil // releases its payload
			window = window[1:]
		}
	}
	_, err := actor.AwaitAll(ctx, window...)
	return err
}

func TestImportKeepsMemoryBounded(t *testing.T) {
	testkit.Slow(t)
	s, err := actor.Open(t.Context(), sqlite.File(filepath.Join(t.TempDir(), "store.db")))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close(t.Context())
	const count, size = 40_000, 1000
	var early, late int64
	err = importAll(t.Context(), s, func(yield func(*store.Execution) bool) {
		for i := range count {
			record := store.NewExecution("row")
			if err := record.Context.Set("text", strings.Repeat("x", size)); err != nil {
				t.Fatal(err)
			}
			if !yield(record) {
				return
			}
			if i == count/4 {
				early = liveBytes()
			}
		}
		late = liveBytes()
	})
	if sent := s.Stats().Writes.Items; err != nil || sent != count {
		t.Errorf("%d records were sent: %v", sent, err)
	}
	// Keeping all futures would take more than twice as much.
	if late-early > count*size {
		t.Errorf("the heap grew from %d to %d bytes", early, late)
	}
}

func liveBytes() int64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}
