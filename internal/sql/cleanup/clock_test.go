package cleanup_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store/engine"
)

// ahead is an engine in a process whose clock is ahead of the database's, as can be on PostgreSQL.
type ahead struct {
	engine.Engine
	by time.Duration
}

func (a ahead) TimeOfDay() time.Time { return time.Now().Add(a.by) }

func TestRetentionWaitsForTheClockOfTheDatabase(t *testing.T) {
	onEachEngine(t, func(t *testing.T, d *database) {
		d.finish("job", "old", "DONE", 3, time.Now().Add(-31*day), 0)
		d.finish("job", "young", "DONE", 2, time.Now().Add(-day), 0)
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			r := cleanup.Retention{Definition: "job", Ending: cleanup.Done, Keep: 30 * day}
			r.Run(ctx, cleanup.Over(ahead{d, 365 * day}, time.Minute, func(bool, time.Duration, error) {}), func(err error) { t.Error(err) })
		}()
		d.await("executions WHERE id LIKE 'old%'", 0)
		stop()
		<-ended
		d.want("executions", 2)
	})
}
