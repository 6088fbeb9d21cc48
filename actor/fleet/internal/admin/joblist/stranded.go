package joblist

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// mostStranded is how many waiting events are read, which is as many as the fleet's status counts.
const mostStranded = 5000

// Stranded finds the runs of one list that wait for other code, or for any worker. Its zero value is ready for use, and
// looks for each at most once.
type Stranded struct {
	reasons map[string]string
	served  standing.Served
}

// Mark sets [Row.AwaitedCode], and corrects [Row.Step].
func (st *Stranded) Mark(ctx context.Context, s *store.Store, row *Row) error {
	if !row.IsRun { // A job's own row says what it waits for.
		return nil
	}
	if st.reasons == nil {
		events, err := tables.Inbox{Store: s}.Delegated(ctx, mostStranded)
		if err != nil {
			return fmt.Errorf("look for runs that wait for code: %w", err)
		}
		st.reasons = make(map[string]string)
		for _, e := range events {
			if reason := record.CodeAwaited(e.Error); reason != "" && !e.HasBegun {
				st.reasons[e.Execution] = reason
			}
		}
	}
	row.AwaitedCode = st.reasons[row.ID]
	st.served.Store = s
	return st.served.CorrectStep(ctx, row.Definition, &row.Step)
}
