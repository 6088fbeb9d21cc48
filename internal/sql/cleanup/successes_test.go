package cleanup_test

import (
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

func TestSuccessesCountOnceWhateverBecomesOfTheirReport(t *testing.T) {
	onEachEngine(t, func(t *testing.T, d *database) {
		successes := cleanup.NewSuccesses()
		now, want := time.Now(), 0
		for applied := range 3 {
			successes.Add("mail", now)
			link := &wire.Wire{Engine: d}
			link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
				for range applied {
					_, err := send()
					if err != nil {
						return nil, err
					}
				}
				return nil, &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: errors.New("the answer is lost")}
			})
			troubled := cleanup.Over(link, time.Minute, func(bool, time.Duration, error) {})
			if err := successes.Post(t.Context(), troubled); err == nil {
				t.Fatal("a report without an answer has succeeded")
			}
			successes.Add("mail", now)
			check(t, successes.Post(t.Context(), d.tables()))
			want += 2
			if got := len(d.look("mail").Definitions[0].Unrecorded); got != want {
				t.Fatalf("after a report that was applied %d times, %d successes count, want %d", applied, got, want)
			}
		}
	})
}
