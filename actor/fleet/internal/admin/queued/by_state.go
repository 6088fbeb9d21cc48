package queued

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// InState returns a page of the queued executions that q selects, and at whose id a job is in an open state. It reads
// about as many events as a page holds, so the page may be short or empty even if it is not the last. The earliest jobs
// of each definition come first. keepsError gets the whole last error of each.
func (r Reader) InState(ctx context.Context, q store.ListQuery, state jobrows.State, keepsError func(string) bool) (page store.Page, err error) {
	at, err := parsePlace(q.Cursor)
	if err != nil {
		return page, err
	}
	if len(q.Labels) > 0 || !q.FinishedBefore.IsZero() { // a job that has not ended has neither
		return page, nil
	}
	search := jobrows.Search{Store: r.Store.Sync(), State: state, Definition: q.DefinitionID}
	starts, next, err := search.Page(ctx, at, min(cmp.Or(q.Limit, 100), storedPage))
	if err != nil {
		return page, err
	}
	var refs []lookup.Ref
	for _, start := range starts {
		if strings.HasPrefix(start.ID, q.IDPrefix) {
			refs = append(refs, lookup.Ref{Definition: start.Definition, ID: start.ID, Seq: start.Seq, Parked: state == jobrows.Parked})
		}
	}
	var found []*Execution
	err = r.each(ctx, refs, func(x *Execution) bool {
		found = append(found, x)
		return true
	})
	if err != nil {
		return page, err
	}
	slices.SortFunc(found, func(a, b *Execution) int {
		return cmp.Or(strings.Compare(a.First.DefinitionID, b.First.DefinitionID), cmp.Compare(a.First.Seq, b.First.Seq))
	})
	for _, x := range found {
		isInState := x.First.Event.Kind == record.StartKind && lifecycle.StateOfJob(x.Stored, x.First, time.Now()) == state
		_, lastError := lifecycle.FailuresOf(x.First)
		it := x.summary()
		if isInState && matches(&q, &it) && keepsError(lastError) {
			page.Items = append(page.Items, it)
		}
	}
	if next != nil {
		text, _ := json.Marshal(next) // a text and numbers always encode
		page.Next = base64.RawURLEncoding.EncodeToString(text)
	}
	return page, nil
}

func parsePlace(cursor string) (at jobrows.Place, err error) {
	if cursor == "" {
		return at, nil
	}
	text, err := base64.RawURLEncoding.DecodeString(cursor)
	if err == nil {
		err = json.Unmarshal(text, &at)
	}
	if err != nil {
		return jobrows.Place{}, &store.InvalidError{Field: "Cursor", Reason: "is not one that a list with these filters returned"}
	}
	return at, nil
}
