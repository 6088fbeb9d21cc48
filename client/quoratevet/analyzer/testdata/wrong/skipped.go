package wrong

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
)

type skippedLedger struct {
	Charges map[string]int
	Pages   int
}

func changesWhatARetrySkips(ctx context.Context, s *fleet.Step[skippedLedger]) error {
	cents, err := fleet.Memo(ctx, "charge", func(context.Context, string) (int, error) {
		s.State.Charges["card"] = 500 // want `a retry skips this change of the state: return the value`
		return 500, nil
	})
	s.State.Charges["bank"] = cents
	page, _, _ := fleet.Recall[int](ctx, "page")
	for ; page < 5 && err == nil; page++ {
		s.State.Pages++ // want `keep the value in the cursor`
		err = fleet.Progress(ctx, "page", page+1)
	}
	s.State.Pages = page
	for _, name := range []string{"a", "b"} {
		cents, err = fleet.Memo(ctx, name, func(context.Context, string) (int, error) { return 1, nil })
		s.State.Charges[name] = cents
	}
	return err
}
