package selection

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// seeksCauses reports whether q's Error may be one that the error of a halted or held-up execution quotes. Lists show
// that one, so it has to find them.
func (q Executions) seeksCauses() bool {
	mayBeQuoted := q.Error != "" && !q.ownError && record.Causes(q.Error) == nil
	return mayBeQuoted && (q.allows(store.StatusRunning) || q.allows(store.StatusSuspended))
}

func (q Executions) allows(s store.Status) bool {
	return q.Status == nil || slices.Contains(q.Status, s)
}

// nextError returns the next error of the store's index by which q may find executions that are held up or halted. It is
// empty after the last.
func (q Executions) nextError(ctx context.Context, f *fleet.Fleet, after string) (_ string, err error) {
	if q.Error == "" {
		return standing.NextError(ctx, f.Store().Sync(), q.DefinitionID, after)
	}
	wanted := errortext.Mask(store.ErrorGroup(q.Error))
	for _, prefix := range record.CausePrefixes {
		for group := after; ; {
			if group, err = standing.NextErrorWith(ctx, f.Store().Sync(), prefix, group); err != nil {
				return "", err
			} else if group == "" {
				break
			}
			if slices.ContainsFunc(record.Causes(group), func(cause string) bool {
				cause = errortext.Mask(cause) // The index keeps the parts of a UUID that have no digit.
				return cause == wanted || len(group) > summaryError-utf8.UTFMax && strings.HasPrefix(wanted, cause)
			}) {
				return group, nil
			}
		}
	}
	return "", nil
}
