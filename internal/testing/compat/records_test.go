//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
)

// The fixture "records" has customers with a unique key, an index and a watch. One customer has expired, and one expires
// in the year 2200. A bookmark holds a watcher's position, after which customers have changed.

type customer struct {
	Email string `json:"email"`
	Team  int    `json:"team"`
}

type bookmark struct{ Position actor.Position }

var farFuture = time.Date(2200, 3, 1, 12, 0, 0, 0, time.UTC)

// registry is the store of that fixture.
type registry struct {
	*actor.Store

	t         *testing.T
	customers *actor.Records[customer]
	bookmarks *actor.Records[bookmark]
}

func openRegistry(t *testing.T, db compat.Database) registry {
	s := must(actor.New(must(store.New(t.Context(), db.Open(t)))(t)))(t)
	t.Cleanup(func() { check(t, s.Close(context.Background())) })
	return registry{s, t, actor.RecordsOf[customer](s, "customer"), actor.RecordsOf[bookmark](s, "bookmark")}
}

func (r registry) declare() {
	check(r.t, r.customers.EnsureUnique(r.t.Context(), "email"))
	check(r.t, r.customers.EnsureIndex(r.t.Context(), "team"))
}

func (r registry) create(id, email string, team int) error {
	ctx := r.t.Context()
	_, err := r.customers.Save(ctx, actor.Record[customer]{ID: id, Value: customer{email, team}}).Await(ctx)
	return err
}

func (r registry) loadBy(email string) (actor.Record[customer], error) {
	return r.customers.LoadBy(r.t.Context(), "email", email).Await(r.t.Context())
}

func (r registry) team(number string) (ids []string) {
	for record, err := range r.customers.All(r.t.Context(), r.customers.Where("team", number)) {
		check(r.t, err)
		ids = append(ids, record.ID)
	}
	slices.Sort(ids)
	return ids
}

// catchUp returns the changes since a position, and the position after them. It leaves out the customer that has expired,
// whose row may be deleted at any time.
func (r registry) catchUp(from actor.Position) (lines []string, to actor.Position, err error) {
	for changes, err := range r.customers.Watch(r.t.Context(), from) {
		if err != nil {
			return nil, "", err
		}
		for _, record := range changes.Records {
			lines = append(lines, fmt.Sprint(record.ID, ":", record.Value.Team))
		}
		for _, id := range changes.Deleted {
			lines = append(lines, id+":deleted")
		}
		if to = changes.Position; changes.Complete {
			break
		}
	}
	lines = slices.DeleteFunc(lines, func(line string) bool { return line == "gone:1" || line == "gone:deleted" })
	slices.Sort(lines)
	return slices.Compact(lines), to, nil
}

func TestRecordRecords(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx, db := t.Context(), compat.NewDatabase(t, name)
		t.Run("writer", func(t *testing.T) { writeCustomers(t, openRegistry(t, db)) }) // Its end stops the sweep.
		expired := store.NewExecution("customer")
		expired.ID, expired.ExpiresAt = "gone", noon
		expired.Context = must(store.NewObject(customer{"gone@x", 1}))(t)
		must(must(store.New(ctx, db.Open(t)))(t).Save(ctx, expired))(t)
		db.RecordFixture(t, "records")
	})
}

func writeCustomers(t *testing.T, r registry) {
	ctx := t.Context()
	check(t, r.create("ann", "o'änn@x", 1))
	r.declare()
	check(t, errors.Join(r.create("bob", "bob@x", 1), r.create("cat", "cat@x", 2)))
	_, position, err := r.catchUp("")
	check(t, err)
	must(r.bookmarks.Save(ctx, actor.Record[bookmark]{ID: "bookmark", Value: bookmark{position}}).Await(ctx))(t)

	must(r.customers.Remove(ctx, "cat").Await(ctx))(t)
	must(r.Transact(ctx, func(tx *actor.Tx) error {
		move := r.customers.In(tx).Upsert("bob", func(bob *customer, _ *store.Commit) error {
			bob.Team = 2
			return nil
		})
		invite := r.customers.In(tx).Upsert("guest", func(guest *customer, c *store.Commit) error {
			*guest = customer{"guest@x", 1}
			c.Execution.ExpiresAt = farFuture
			return nil
		})
		return errors.Join(move, invite)
	}, "bob", "guest").Await(ctx))(t)
}

func TestKeysAndExpiriesOfAReleaseHold(t *testing.T) {
	t.Parallel()
	compat.EachFixture(t, "records", func(t *testing.T, f compat.Fixture) {
		r := openRegistry(t, f.Restore(t))
		useKeys := func(when string) {
			expect(t, "by a unique key "+when, "ann", must(r.loadBy("o'änn@x"))(t).ID)
			expect(t, "by an index "+when, "[ann guest] [bob]", r.team("1"), r.team("2"))
			expect(t, "a duplicate is refused "+when, "true", errors.Is(r.create("twin", "bob@x", 3), store.ErrTaken))
		}
		useKeys("as restored")
		r.declare()
		useKeys("after a new declaration")

		expect(t, "the expiry is kept", "true", must(r.loadBy("guest@x"))(t).ExpiresAt.Equal(farFuture))
		_, err := r.loadBy("gone@x")
		expect(t, "the expired customer is missed", "true", errors.Is(err, store.ErrNotFound))
		check(t, errors.Join(r.create("heir", "gone@x", 3), r.create("kit", "cat@x", 3)))
		expect(t, "the new holders of free keys", "[heir kit]", r.team("3"))
	})
}

func TestAWatchOfAReleaseResumes(t *testing.T) {
	t.Parallel()
	compat.EachFixture(t, "records", func(t *testing.T, f compat.Fixture) {
		ctx, r := t.Context(), openRegistry(t, f.Restore(t))
		stored := must(r.bookmarks.Load(ctx, "bookmark").Await(ctx))(t).Value.Position
		want := "[bob:2 cat:deleted guest:1]"
		changes, position, err := r.catchUp(stored)
		if f.Engine == compat.Postgres { // A position counts transactions, and a dump has those of another server.
			expect(t, "the position is lost", "true", errors.Is(err, store.ErrPositionLost))
			want = "[ann:1 bob:2 guest:1]"
			changes, position, err = r.catchUp("")
		}
		expect(t, "changes", want+" <nil>", changes, err)

		check(t, r.create("dan", "dan@x", 3))
		changes, _, err = r.catchUp(position)
		expect(t, "later changes", "[dan:3] <nil>", changes, err)
	})
}
