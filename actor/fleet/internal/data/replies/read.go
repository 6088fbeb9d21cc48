package replies

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store"
)

// MaxSize is the size of the largest reply.
const MaxSize = 1 << 20

// A page is how many calls one request reads. All their replies have to fit into one response of every engine.
const (
	page = tables.CallsPerStatement
	// A wide page leaves out replies of more than shortReply characters, which have up to four bytes each.
	widePage   = 2048
	shortReply = MaxSize * page / widePage / 4
)

// read finds out how the calls of a wide page stand. Only an audit tells that one is lost.
func read(ctx context.Context, s *store.Store, calls []*Call, audit bool) ([]Result, error) {
	if len(calls) <= page {
		return readPage(ctx, s, calls, audit, anyLength)
	}
	results, err := readPage(ctx, s, calls, audit, shortReply)
	if err != nil {
		return nil, err
	}
	var long []int
	for i, r := range results {
		if r.State == Answered && r.Text == "" {
			long = append(long, i)
		}
	}
	for places := range slices.Chunk(long, page) {
		part := make([]*Call, len(places))
		for k, i := range places {
			part[k] = calls[i]
		}
		whole, err := readPage(ctx, s, part, audit, anyLength)
		if err != nil {
			return nil, err
		}
		for k, i := range places {
			results[i] = whole[k]
		}
	}
	return results, nil
}

const anyLength = 0

// readPage reads on one snapshot.
func readPage(ctx context.Context, s *store.Store, calls []*Call, audit bool, longest int64) ([]Result, error) {
	asked := make([]tables.Call, len(calls))
	for i, c := range calls {
		asked[i] = tables.Call{Definition: c.Definition, Execution: c.Execution, ID: c.ID, Since: c.Since}
	}
	// A caller acts on its reply, so a failover must not lose that.
	found, err := tables.Replies{Store: s}.Of(enginectx.Replicated.Mark(ctx), asked, audit, longest)
	if err != nil {
		return nil, err
	}
	results := make([]Result, len(calls))
	for i, answer := range found {
		switch {
		case answer.HasReply:
			results[i] = Result{State: Answered, Text: answer.Text}
		case answer.IsParked:
			results[i] = Result{State: Parked, Text: answer.Text}
		case answer.IsLost:
			results[i].State = Lost
		}
	}
	return results, nil
}

// Latest is [tables.Replies.Latest].
func Latest(ctx context.Context, s *store.Store, id string) ([]store.Reply, error) {
	return tables.Replies{Store: s}.Latest(ctx, id)
}

// maxExamined is for how many calls one audit looks for a parked child. Replies wait meanwhile.
const maxExamined = 16

// findParkedChildren ends the calls whose runs wait for a parked child. It looks at up to budget, each less
// often as it gets older, and returns how many.
func findParkedChildren(ctx context.Context, s *store.Store, calls []*Call, results []Result, budget int) (n int) {
	for i, c := range calls {
		age := time.Since(c.sent)
		awaitsRun := c.Starts && results[i].State == Waiting
		due := age >= auditAfter && time.Since(c.examined) >= min(age/2, time.Minute)
		if n == budget || !awaitsRun || !due {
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
