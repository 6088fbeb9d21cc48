package fleet_test

import (
	"context"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/sqlite"
)

// BenchmarkEvent sends and handles events for executions that exist, with states of half a kilobyte.
func BenchmarkEvent(b *testing.B) {
	const executions = 1000
	type counter struct {
		N    int
		Note string
	}
	f, err := fleet.Open(b.Context(), sqlite.File(":memory:"))
	if err != nil {
		b.Fatal(err)
	}
	var handled, running sync.WaitGroup
	defer running.Wait()
	defer f.Close(context.Background())
	note := strings.Repeat("n", 500)
	fleet.On(fleet.Define[counter](f, "counter"), "add", func(_ context.Context, s *fleet.Step[counter], e counter) error {
		s.State = counter{s.State.N + e.N, note}
		handled.Done()
		return nil
	})
	running.Go(func() { _ = f.Run(b.Context()) })
	send := func(events int) {
		for i := range events {
			handled.Add(1)
			f.Send(b.Context(), "counter", strconv.Itoa(i%executions), "add", counter{N: 1})
			if (i+1)%executions == 0 {
				handled.Wait()
			}
		}
		handled.Wait()
	}
	send(executions)
	runtime.GC()
	b.ReportAllocs()
	b.ResetTimer()
	send(b.N)
}
