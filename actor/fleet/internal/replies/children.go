package replies

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/store"
)

// maxExamined is for how many calls one audit looks for a parked child. Replies wait meanwhile.
const maxExamined = 16

// findParkedChildren ends the calls whose runs wait for a parked child. It looks at up to budget, each less
// often as it gets older, and returns how many.
func findParkedChildren(ctx context.Context, s *store.Store, calls []*Call, results []Result, budget int) (n int) {
	for i, c := range calls {
		age := time.Since(c.sent)
		if n == budget || !c.Starts || results[i].State != Waiting || age < auditAfter || time.Since(c.examined) < min(age/2, time.Minute) {
			continue
		}
		n, c.examined = n+1, time.Now()
		if x, err := s.Load(ctx, c.Execution); err == nil && x.DefinitionID == c.Definition {
			if why := lookup.ParkedChild(ctx, s, x); why != "" {
				results[i] = Result{State: Parked, Text: why}
			}
		}
	}
	return n
}
