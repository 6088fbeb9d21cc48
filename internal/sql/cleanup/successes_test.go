package cleanup_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store/engine"
)

// unanswered applies each write a number of times, and loses the answer.
type unanswered struct {
	engine.Engine
	applied int
}

func (u unanswered) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	for range u.applied {
		if _, err := u.Engine.Exec(ctx, stmts); err != nil {
			return nil, err
		}
	}
	return nil, &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: errors.New("the answer is lost")}
}

func TestSuccessesCountOnceWhateverBecomesOfTheirReport(t *testing.T) {
	onEachEngine(t, func(t *testing.T, d *database) {
		successes := cleanup.NewSuccesses()
		now, want := time.Now(), 0
		for applied := range 3 {
			successes.Add("mail", now)
			troubled := cleanup.Over(unanswered{d, applied}, time.Minute, func(bool, time.Duration, error) {})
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
