package overload

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
)

func TestLifetimeKeepsItsContextsDeadline(t *testing.T) {
	check := func(t *testing.T) {
		if got := LifetimeOf(t.Context()).Caller(); got != (Caller{Waits: true}) {
			t.Errorf("without a deadline, the caller is %+v", got)
		}
		soon := time.Now().Add(time.Hour)
		ctx, cancel := context.WithDeadline(t.Context(), soon)
		lifetime := LifetimeOf(ctx)
		if got := lifetime.Caller(); !got.Waits || !got.Deadline.Equal(soon) {
			t.Errorf("the caller is %+v, want the deadline %v", got, soon)
		}
		cancel()
		if lifetime.Caller().Waits {
			t.Error("the caller still waits after its context has ended")
		}

		ctx, cancel = context.WithDeadline(t.Context(), time.Now().AddDate(1000, 0, 0))
		defer cancel()
		if got := LifetimeOf(ctx).Caller(); !got.WaitsUntil(soon) {
			t.Errorf("with a very distant deadline, the caller is %+v", got)
		}
	}
	t.Run("real time", check)
	t.Run("fake time", func(t *testing.T) { faketime.Test(t, check) })
}
