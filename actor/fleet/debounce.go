package fleet

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Debounce defines executions that run a function once nothing has been sent to their id for the time
// quiet, with the last payload. One that is sent during or after the run begins a new wait. A
// [Method.Call] is answered when the wait has begun. A run that has failed is replaced by the next payload.
//
// The options and panics are those of [Define]; it also panics unless quiet is positive. [WithLimit] counts only the runs.
func Debounce[In any](f *Fleet, name string, quiet time.Duration, run func(ctx context.Context, last In) error, opts ...Option) *Method[In, struct{}] {
	if quiet <= 0 {
		must("define "+name, &store.InvalidError{Field: "quiet", Reason: "is not positive"})
	}
	mustHaveFunction(name, run != nil)
	d := Define[store.Object](f, name, append([]Option{WithReuse()}, opts...)...)
	OnTimer(d, "quiet", func(ctx context.Context, s *Step[store.Object]) error {
		var last In
		if err := unpackInput(s.State, &last); err != nil {
			return Permanent(fmt.Errorf("the last payload: %w", err))
		}
		s.Finish(record.Done)
		return run(ctx, last)
	})
	return OnCall(d, Start, func(_ context.Context, s *Step[store.Object], _ In) (struct{}, error) {
		s.State = s.to.Event.Data
		s.to.Postpone("quiet", quiet)
		return struct{}{}, nil
	}, unwrapped)
}
