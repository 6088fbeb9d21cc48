package main

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// Project is where an issue belongs. Each key begins with its fields, so no query can reach another tenant.
type Project struct {
	Tenant string `json:"tenant"`
	Name   string `json:"project"`
}

// Details is what a client may set.
type Details struct {
	Title    string   `json:"title"`
	Open     bool     `json:"open"`
	Priority int      `json:"priority"`
	Tags     []string `json:"tags"`
}

type Issue struct {
	Project
	Details
	Created time.Time `json:"created"`
}

const (
	byDate     = "tenant, project, created desc"
	byTag      = "tenant, project, tags, created desc"
	byPriority = "tenant, project, open, priority desc, created"
)

const pageSize = 20

type tracker struct{ issues *actor.Records[Issue] }

func openTracker(ctx context.Context, s *actor.Store) (*tracker, error) {
	issues := actor.RecordsOf[Issue](s, "issue")
	for _, key := range []string{byDate, byTag, byPriority} {
		if err := issues.EnsureIndex(ctx, key); err != nil {
			return nil, err
		}
	}
	return &tracker{issues}, nil
}

func (t *tracker) create(ctx context.Context, p Project, d Details) (actor.Record[Issue], error) {
	record := actor.Record[Issue]{Value: Issue{p, d, time.Now()}}
	done, err := t.issues.Save(ctx, record).Await(ctx)
	record.ID, record.Version = done.ID, done.Version
	return record, err
}

func (t *tracker) get(ctx context.Context, p Project, id string) (actor.Record[Issue], error) {
	record, err := t.issues.Load(ctx, id).Await(ctx)
	if err == nil && record.Value.Project != p {
		return actor.Record[Issue]{}, store.ErrNotFound
	}
	return record, err
}

var errChanged = errors.New("the issue has changed")

// edit changes an issue, unless ifMatch is set and is not its version.
func (t *tracker) edit(ctx context.Context, p Project, id string, ifMatch int64, change func(*Details) error) (actor.Record[Issue], error) {
	return t.issues.UpdateRecord(ctx, id, func(issue *Issue, c *store.Commit) error {
		if issue.Project != p {
			return store.ErrNotFound
		}
		if ifMatch != 0 && ifMatch != c.Execution.Version {
			return errChanged
		}
		return change(&issue.Details)
	}).Await(ctx)
}

func (t *tracker) newest(p Project) store.ListQuery { return t.issues.Where(byDate, p.Tenant, p.Name) }

func (t *tracker) tagged(p Project, tag string) store.ListQuery {
	return t.issues.Where(byTag, p.Tenant, p.Name, tag)
}

func (t *tracker) mostUrgent(p Project, isOpen bool) store.ListQuery {
	return t.issues.Where(byPriority, p.Tenant, p.Name, isOpen)
}

func (t *tracker) page(ctx context.Context, q store.ListQuery, cursor string) (actor.RecordPage[Issue], error) {
	q.Limit, q.Cursor = pageSize, cursor
	return t.issues.List(ctx, q).Await(ctx)
}

type counts struct{ Open, Closed int }

// count sends both queries before it waits, so that they can share a request.
func (t *tracker) count(ctx context.Context, p Project) (counts, error) {
	countingOpen, countingClosed := t.issues.Count(ctx, t.mostUrgent(p, true)), t.issues.Count(ctx, t.mostUrgent(p, false))
	open, openErr := countingOpen.Await(ctx)
	closed, closedErr := countingClosed.Await(ctx)
	return counts{open.N, closed.N}, errors.Join(openErr, closedErr)
}

// deleteProject can be repeated after an error.
func (t *tracker) deleteProject(ctx context.Context, p Project) (removed int, err error) {
	return t.issues.RemoveAll(ctx, t.newest(p))
}
