package actor

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/store"
)

func TestNextStepOfAGroup(t *testing.T) {
	gone := fmt.Errorf("%w: %w", store.ErrConflict, store.ErrGone)
	sent := func(err error) groupRequests { return groupRequests{isSent: true, commitErr: err} }
	for _, tc := range []struct {
		name  string
		facts groupFacts
		want  groupStep
	}{
		{"no change", groupFacts{records: 1}, finishUnchanged},
		{"a change", groupFacts{changes: 1}, sendCommit},
		{"an expired record", groupFacts{isBlocked: true}, deleteExpired},

		{"an event that the commit checks", groupFacts{changes: 1, hasUncheckedEvents: true}, sendCommit},
		{"a refused event", groupFacts{hasUncheckedEvents: true, hasRefusedEvent: true}, checkEvents},
		{"a refused event that is new", groupFacts{hasRefusedEvent: true}, finishUnchanged},
		{"an event after repeats", groupFacts{changes: 1, hasUncheckedEvents: true, expectsRepeats: true}, checkEvents},
		{"no event after repeats", groupFacts{changes: 1, expectsRepeats: true}, sendCommit},
		{"a repeat", groupFacts{changes: 1, requests: groupRequests{hasRepeat: true}}, rerunWithRepeats},
		{"a repeat after the commit", groupFacts{requests: groupRequests{hasRepeat: true, isSent: true, commitErr: gone}}, rerunWithRepeats},
		{"unreadable events", groupFacts{hasUncheckedEvents: true, requests: groupRequests{checkErr: store.ErrUnavailable}}, failAll},

		{"a success", groupFacts{hasUncheckedEvents: true, expectsRepeats: true, requests: sent(nil)}, finishCommitted},
		{"a conflict", groupFacts{changers: 2, hasUncheckedEvents: true, requests: sent(store.ErrConflict)}, rerunAfterConflict},
		{"the only change is gone", groupFacts{changers: 1, changes: 1, records: 1, hasUncheckedEvents: true, requests: sent(gone)}, failChanges},
		{"one of several events is gone", groupFacts{changers: 2, changes: 2, records: 1, hasUncheckedEvents: true, requests: sent(gone)}, checkEvents},
		{"one of several timers is gone", groupFacts{changers: 2, changes: 2, records: 1, consumes: true, requests: sent(gone)}, rerunInSmallerGroup},
		{"a transaction's timer is gone", groupFacts{changers: 1, changes: 2, records: 2, consumes: true, requests: sent(gone)}, failChanges},
		{"nothing can be gone", groupFacts{changers: 1, changes: 1, records: 2, requests: sent(gone)}, rerunAfterConflict},
		{"a taken key with an event", groupFacts{changers: 1, hasUncheckedEvents: true, requests: sent(store.ErrTaken)}, checkEvents},
		{"a taken key", groupFacts{changers: 1, requests: sent(store.ErrTaken)}, failChanges},
		{"a refusal of a tentative state", groupFacts{changers: 2, isTentative: true, requests: sent(store.ErrTaken)}, rerunAfterProof},
		{"a refusal of several updates", groupFacts{changers: 2, requests: sent(store.ErrTooLarge)}, rerunInSmallerGroup},
		{"an outage", groupFacts{changers: 2, isTentative: true, requests: sent(store.ErrUnavailable)}, failChanges},
		{"an unknown outcome", groupFacts{changers: 2, requests: sent(&store.UnknownError{})}, failChanges},
		{"a closed store", groupFacts{changers: 2, requests: sent(store.ErrClosed)}, failChanges},
		{"lost commits", groupFacts{changers: 2, requests: sent(store.ErrRolledBack)}, failChanges},
	} {
		if got := nextStep(tc.facts); got != tc.want {
			t.Errorf("%s: got %q, want %q", tc.name, got, tc.want)
		}
	}
}
