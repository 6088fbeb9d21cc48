package store

import (
	"errors"
	"testing"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

func refusedStatement(outcome engine.Outcome) error {
	return &engine.Error{Op: "exec", Outcome: outcome, Err: &engine.StatementError{Message: "constraint failed"}}
}

func TestNextStepAfterResponse(t *testing.T) {
	refused := refusedStatement(engine.NotApplied)
	locked := fakeRefusal(engine.ErrLocked)
	tooLarge := fakeRefusal(engine.ErrTooLarge)
	unavailable := fakeRefusal(engine.ErrUnavailable)
	for _, c := range []struct {
		name     string
		response response
		want     batchStep
	}{
		{"success", response{}, reportResults},
		{"applied without rows", response{err: &engine.Error{Outcome: engine.Applied, Err: failure.ErrRowsMissing}}, recoverWithoutRows},
		{"statements cannot share a transaction", response{err: fakeRefusal(appsql.ErrUnshared)}, splitOffStatements},

		{"conflict of a single write", response{err: refused, isAborted: true, isSingleWrite: true}, readBackBatch},
		{"conflict of a single write, conditional", response{err: refused, isAborted: true, isSingleWrite: true, isConditional: true}, readBackBatch},
		{"conflict of a single write, optimistic on PostgreSQL", response{err: refused, isAborted: true, isSingleWrite: true, isPostgresOptimistic: true}, resendConditional},
		{"conflict in an optimistic batch", response{err: refused, reason: refused, isAborted: true, canBisect: true}, resendConditional},
		{"conflict in a conditional batch", response{err: refused, isAborted: true, isConditional: true}, resendWithoutLosers},

		{"locked row", response{err: locked, reason: locked, canBisect: true}, splitHeldUp},
		{"slow statement", response{err: fakeRefusal(engine.ErrInterrupted)}, splitHeldUp},
		{"locked row, out of time", response{err: locked, reason: locked, isExpired: true}, decideEachWrite},

		{"refused on a server", response{err: refused, reason: refused, canSplitConcurrently: true, canBisect: true}, splitRefused},
		{"refused on a server, out of time", response{err: refused, reason: refused, canSplitConcurrently: true, canBisect: true, isExpired: true}, splitInHalves},
		{"refused in a synchronous call", response{err: refused, reason: refused, canBisect: true}, splitInHalves},
		{"refused at COMMIT, by a deferred constraint", response{err: fakeRefusal(nil), reason: refused, canBisect: true}, splitInHalves},
		{"refused alone", response{err: refused, reason: refused, isSingleWrite: true}, decideEachWrite},
		{"too large", response{err: tooLarge, reason: tooLarge, canSplitConcurrently: true, canBisect: true}, splitInHalves},
		{"no leader", response{err: unavailable, reason: unavailable, canSplitConcurrently: true, canBisect: true}, decideEachWrite},

		{"lost response", response{err: fakeUnknown()}, resendUnchanged},
		{"unclassified error", response{err: errFake}, resendUnchanged},
		{"unreadable results", response{err: mismatchedResultsError()}, resendUnchanged},
		{"refused, perhaps without a rollback", response{err: refusedStatement(engine.Unknown)}, giveUpAsUnknown},
	} {
		if got := afterResponse(c.response); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestNextStepAfterNotApplied(t *testing.T) {
	refused := refusedStatement(engine.NotApplied)
	unavailable := fakeRefusal(engine.ErrUnavailable)
	uncertain := plan.Write{Uncertain: true}
	aborted := plan.Write{Aborted: true}
	for _, c := range []struct {
		name      string
		write     plan.Write
		reason    error
		isExpired bool
		want      writeStep
	}{
		{name: "first request, unavailable", reason: unavailable, want: reportNotApplied},
		{name: "first request, refused", reason: refused, want: reportNotApplied},
		{name: "uncertain, unavailable", write: uncertain, reason: unavailable, want: resendWrite},
		{name: "uncertain, out of time", write: uncertain, reason: unavailable, isExpired: true, want: readBackWrite},
		{name: "uncertain, closed", write: uncertain, reason: errors.Join(unavailable, ErrClosed), want: readBackWrite},
		{name: "uncertain, refused", write: uncertain, reason: refused, want: readBackWrite},
		{name: "aborted, unavailable", write: aborted, reason: unavailable, want: readBackWrite},
		{name: "aborted, refused", write: aborted, reason: refused, want: reportNotApplied},
	} {
		if got := afterNotApplied(&Write{encoded: c.write}, c.reason, c.isExpired); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestNextStepAfterReadBack(t *testing.T) {
	unchanged := versionRow{version: 5, token: "base"}
	overwritten := versionRow{version: 8, token: "other"}
	takesEvent := plan.SideRows{Takes: []plan.InboxRow{{Seq: 1}}}
	directCall := plan.SideRows{Ahead: new(plan.Ahead)}
	for _, c := range []struct {
		name            string
		row             versionRow
		effects         plan.SideRows
		reason          error
		mayBeDuplicated bool
		// wantUncertain is the step if the response to an earlier request was lost.
		want, wantUncertain writeStep
	}{
		{name: "our token", row: versionRow{version: 6, token: "ours"}, want: reportApplied, wantUncertain: reportApplied},
		{name: "our token, one commit ago", row: versionRow{version: 7, previousToken: "ours"}, reason: errFake, want: reportApplied, wantUncertain: reportApplied},
		{name: "another token", row: versionRow{version: 6, token: "other"}, want: reportConflict, wantUncertain: reportConflict},
		{name: "another base", row: versionRow{version: 5, token: "other"}, reason: errFake, want: reportConflict, wantUncertain: reportConflict},
		{name: "invalid version", row: versionRow{hasInvalidVersion: true}, want: reportBadRow, wantUncertain: reportUnknown},
		{name: "rolled back", row: versionRow{version: 3, rollback: ErrRolledBack}, want: reportBadRow, wantUncertain: reportUnknown},
		{name: "deleted", row: versionRow{version: NoVersion}, want: reportConflict, wantUncertain: reportUnknown},

		{name: "overwritten", row: overwritten, mayBeDuplicated: true, want: reportConflict, wantUncertain: reportUnknown},
		{name: "overwritten, not applied", row: overwritten, reason: errFake, want: reportUnknown, wantUncertain: reportUnknown},
		{name: "overwritten, direct call", row: overwritten, effects: directCall, want: reportConflict, wantUncertain: reportUnknown},
		{name: "overwritten, direct call over HTTP", row: overwritten, effects: directCall, mayBeDuplicated: true, want: reportUnknown, wantUncertain: reportUnknown},

		{name: "unchanged", row: unchanged, want: reportConflict, wantUncertain: resendWrite},
		{name: "unchanged, event gone", row: unchanged, effects: takesEvent, want: reportConflict, wantUncertain: reportConflict},
		{name: "unchanged, direct call", row: unchanged, effects: directCall, want: reportConflict, wantUncertain: reportUnknown},
		{name: "unchanged, not applied", row: unchanged, effects: takesEvent, reason: errFake, want: reportNotApplied, wantUncertain: reportUnknown},
	} {
		for isUncertain, want := range map[bool]writeStep{false: c.want, true: c.wantUncertain} {
			commit := &plan.Commit{Base: 5, BaseToken: "base", BaseKnown: true, SideEffects: &plan.SideEffects{SideRows: c.effects}}
			w := &Write{encoded: plan.Write{Token: "ours", Uncertain: isUncertain, Commit: commit}}
			if got := afterReadBack(w, c.row, c.reason, c.mayBeDuplicated); got != want {
				t.Errorf("%s, uncertain %t: got %q, want %q", c.name, isUncertain, got, want)
			}
		}
	}
}
