package workspace_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// link is an engine whose responses take time, and may be limited in size.
type link struct {
	engine.Engine
	latency, perByte time.Duration
	maxBytes         int // 0 means no limit

	mu                  sync.Mutex
	mostRows, mostBytes int // in one response that has arrived
}

func (l *link) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := l.Engine.Query(ctx, level, stmts)
	if err != nil {
		return nil, err
	}
	bytes, rows := 0, 0
	for _, res := range results {
		rows = max(rows, res.Len())
		for _, v := range res.Values {
			bytes += v.Size()
		}
	}
	if l.maxBytes > 0 && bytes > l.maxBytes {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrTooLarge}
	}
	if !retry.Sleep(ctx, l.latency+time.Duration(bytes)*l.perByte) {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: ctx.Err()}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.mostRows, l.mostBytes = max(l.mostRows, rows), max(l.mostBytes, bytes)
	return results, nil
}

// behindLink returns a store whose log has events of 50 kB, followed by small ones.
func behindLink(t *testing.T, l *link, large, small int) *workspace.Store {
	l.Engine = openEngine(t, "")
	entries := make([]workspace.Entry, large+small)
	for i := range entries {
		entries[i] = entry(name("e", i))
		if i < large {
			entries[i].Event = []byte(`{"type":"blob:stored","data":"` + strings.Repeat("x", 50_000) + `"}`)
		}
	}
	_, err := openStore(t, l.Engine).Append(t.Context(), ref, entries...)
	must(t, err)
	return openStore(t, l)
}

func TestPagesShrinkAndGrowAgain(t *testing.T) {
	testkit.Slow(t)
	const large, small = 40, 1200
	for name, l := range map[string]*link{
		"too large":    {maxBytes: 200_000},
		"too slow":     {perByte: 20 * time.Microsecond},
		"high latency": {latency: 6 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				s := behindLink(t, l, large, small)
				seq, last := int64(0), time.Now()
				for e, err := range s.Subscribe(t.Context(), ref, 0) {
					must(t, err)
					seq++
					if gap := time.Since(last); e.Seq != seq || gap > 25*time.Second {
						t.Fatalf("got event %d after %v, want event %d", e.Seq, gap, seq)
					}
					if seq == large+small {
						break
					}
					last = time.Now()
				}
				if l.mostRows != 500 {
					t.Errorf("the largest page had %d events", l.mostRows)
				}
			})
		})
	}
}

func TestSingleEventThatIsTooLargeEndsTheSubscription(t *testing.T) {
	var last error
	for _, last = range behindLink(t, &link{maxBytes: 40_000}, 1, 0).Subscribe(t.Context(), ref, 0) {
		break
	}
	testkit.WantErr(t, last, engine.ErrTooLarge)
}
