package mending

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/store"
)

// Subject is what an action knows about an execution.
type Subject struct {
	store.Summary // as it was listed
	unreadable    error
	x             *store.Execution // nil if only events wait, and for a publisher's messages
	run           *Run
	// events holds the events that have failed or hang, in order. If the execution has failed, it holds all of its
	// events.
	events []*store.InboxEntry
}

func (s *Subject) hasFailed() bool { return s.x != nil && s.x.Status == store.StatusFailed }

// stuckEvents returns the events that are parked, or wait for another attempt or for a value that m accepts.
func (m Mender) stuckEvents(s *Subject) []*store.InboxEntry {
	return slices.DeleteFunc(slices.Clone(s.events), func(e *store.InboxEntry) bool {
		isAccepted := m.Accepts(record.RefusedValue(e))
		return !e.Parked && e.RetryAt.IsZero() && !isAccepted
	})
}

// find returns the first event that matches, or nil.
func (s *Subject) find(match func(*store.InboxEntry) bool) *store.InboxEntry {
	if i := slices.IndexFunc(s.events, match); i >= 0 {
		return s.events[i]
	}
	return nil
}

// awaits reports whether a due event of a kind is waiting for the failed execution. Events for a later time do not
// count, such as the request to cancel that implements a run's deadline.
func (s *Subject) awaits(kind string) bool {
	now := time.Now()
	return s.find(func(e *store.InboxEntry) bool { return e.Event.Kind == kind && !e.Parked && !e.At.After(now) }) != nil
}

func (m Mender) read(ctx context.Context, list []store.Summary) ([]*Subject, error) {
	loads := process.LoadAll(ctx, m.Store, list, func(it store.Summary) string { return it.ID })
	subjects := make([]*Subject, len(list))
	var journals errgroup.Group
	journals.SetLimit(8)
	for i, it := range list {
		s := &Subject{Summary: it}
		subjects[i] = s
		journals.Go(func() error {
			switch x, err := loads[i].Await(ctx); {
			case errors.Is(err, store.ErrNotFound), strings.HasPrefix(it.DefinitionID, record.PublisherPrefix):
			case errors.Is(err, store.ErrInvalidData), errors.Is(err, store.ErrInvalid):
				s.unreadable = err
			case err != nil:
				return err
			default:
				s.x, s.DefinitionID = x, x.DefinitionID
				s.run, err = m.ReadRun(ctx, x)
				return err
			}
			return nil
		})
	}
	if err := journals.Wait(); err != nil {
		return nil, err
	}
	return subjects, m.readEvents(ctx, subjects)
}

func (m Mender) readEvents(ctx context.Context, subjects []*Subject) error {
	type group struct {
		definition string
		failed     bool
	}
	ids := make(map[group][]string)
	for _, s := range subjects {
		if s.unreadable == nil {
			g := group{s.DefinitionID, !s.hasFailed()}
			ids[g] = append(ids[g], s.ID)
		}
	}
	events := make(map[[2]string][]*store.InboxEntry)
	for g, ids := range ids {
		refs, err := lookup.OfMany{Store: m.Store.Sync(), Definition: g.definition, IDs: ids, Failed: g.failed}.Find(ctx)
		if err == nil {
			err = m.VisitEntries(ctx, refs, func(e *store.InboxEntry) {
				of := [2]string{e.DefinitionID, e.ExecutionID}
				events[of] = append(events[of], e)
			})
		}
		if err != nil {
			return err
		}
	}
	for _, s := range subjects {
		s.events = events[[2]string{s.DefinitionID, s.ID}]
		slices.SortFunc(s.events, func(a, b *store.InboxEntry) int { return cmp.Compare(a.Seq, b.Seq) })
	}
	return nil
}
