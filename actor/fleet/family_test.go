package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// brood is the state of a parent.
type brood struct {
	Spawned, Listed []string // ids
	Heard           []string // outcomes
	Running         int
}

type spawnRequest struct {
	Definition string
	N          int
	Broken     bool // their Start is parked
}

// defineFamily defines the parent "order", and the children "parcel" and "halting", which end with
// the event "end".
func defineFamily(f *fleet.Fleet) {
	orders := fleet.Define[brood](f, "order", fleet.WithMaxAttempts(1))
	fleet.On(orders, "spawn", func(_ context.Context, s *fleet.Step[brood], e spawnRequest) error {
		for range e.N {
			s.State.Spawned = append(s.State.Spawned, s.Spawn(e.Definition, e))
		}
		return nil
	})
	fleet.On(orders, "list", func(_ context.Context, s *fleet.Step[brood], _ struct{}) error {
		s.State.Listed, s.State.Running = nil, s.Running()
		for _, c := range s.Children() {
			s.State.Listed = append(s.State.Listed, c.ID+c.Outcome)
		}
		return nil
	})
	for name, opt := range map[string]fleet.Option{"parcel": nil, "halting": fleet.WithHalt()} {
		fleet.OnChild(orders, name, func(_ context.Context, s *fleet.Step[brood], c fleet.Child) error {
			if s.ID == "deaf" {
				return errors.New("broken")
			}
			s.State.Heard = append(s.State.Heard, c.Outcome)
			return nil
		})
		fleet.On(fleet.Define[item](f, name, opt), fleet.AnyKind, func(_ context.Context, s *fleet.Step[item], e spawnRequest) error {
			if e.Broken {
				return fleet.Permanent(errors.New("broken"))
			}
			if s.Kind == "end" {
				s.Finish("sent")
			}
			return nil
		})
	}
}

func spawnChildren(f *fleettest.Fleet, id string, e spawnRequest) []string {
	f.Send("order", id, "spawn", e)
	return fleettest.State[brood](f, id).Spawned
}

func wantHeard(t *testing.T, f *fleettest.Fleet, id string, want ...string) {
	t.Helper()
	until(t, id+" hears", func() bool { return len(fleettest.State[brood](f, id).Heard) >= len(want) })
	f.Wait()
	if got := fleettest.State[brood](f, id).Heard; !slices.Equal(got, want) {
		t.Errorf("%s has heard %q, want %q", id, got, want)
	}
}

func storedChildren(t *testing.T, f *fleet.Fleet, id string) int {
	t.Helper()
	rows, err := f.Store().Sync().Children(t.Context(), store.ChildQuery{ParentID: id})
	must(t, err)
	return len(rows)
}

var withoutLog = fleet.WithLogger(slog.New(slog.DiscardHandler))

func TestParentHearsOfAChildWhoseStartIsParked(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		defineFamily(f.Fleet)
		for _, how := range []string{"parcel", "parcel created by another event", "halting"} {
			definition := strings.Fields(how)[0]
			for op, outcome := range map[string]string{"cancel": "cancelled", "terminate": "terminated", "discard": "discarded", "delete": "deleted"} {
				if op == "delete" && how == "parcel" {
					continue // nothing is stored
				}
				id := how + "/" + op
				child := spawnChildren(f, id, spawnRequest{definition, 1, true})[0]
				until(t, "its start is parked", func() bool { return f.Waiting(child)[0].Parked })
				_, start := eventsFor(t, f.Fleet, child)
				if how != definition {
					f.Send(definition, child, "other", nil)
				}
				x, _ := load(t, f.Fleet, child)
				if op != "discard" {
					surely(t, func() error {
						return f.Do(t.Context(), fleet.Action(op), store.Summary{ID: child, DefinitionID: definition, Version: x.Version})
					})
					wantHeard(t, f, id, outcome)
				}
				must(t, f.Discard(t.Context(), start...))
				wantHeard(t, f, id, outcome)
			}
		}
	}, withoutLog)
}

func TestDiscardedEndOfAChildCounts(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		defineFamily(f.Fleet)
		f.Send("parcel", spawnChildren(f, "deaf", spawnRequest{"parcel", 2, false})[0], "end", nil)
		_, parked := eventsFor(t, f.Fleet, "deaf")
		must(t, f.Discard(t.Context(), parked...))
		must(t, f.Resume(t.Context(), "deaf"))
		f.Send("order", "deaf", "list", nil)
		if s := fleettest.State[brood](f, "deaf"); len(parked) != 1 || s.Running != 1 {
			t.Errorf("after discarding %v: %+v", parked, s)
		}
	}, withoutLog)
}

func TestChildrenEndedWithoutTheFleet(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		defineFamily(f.Fleet)
		why := func() string {
			in, err := f.Inspect(t.Context(), "a")
			must(t, err)
			return in.Why
		}
		children := spawnChildren(f, "a", spawnRequest{"parcel", 4, false})
		x := f.Execution(children[0])
		x.Status, x.Outcome = store.StatusDone, "saved"
		_, err := f.Store().Save(t.Context(), x).Await(t.Context())
		must(t, err)
		execute(t, f.Fleet, engine.Statement{SQL: `DELETE FROM executions WHERE id=?`, Args: []engine.Value{engine.Text(children[1])}})
		if why := why(); !strings.Contains(why, children[0]) || !strings.Contains(why, "resume") {
			t.Errorf("why: %s", why)
		}
		must(t, f.Resume(t.Context(), "a"))
		wantHeard(t, f, "a", "saved", "deleted")
		if why := why(); why != "Children of it that have not finished: 2." {
			t.Errorf("why: %s", why)
		}
		setStatusBySQL(t, f, children[2], store.StatusDone)
		wantHeard(t, f, "a", "saved", "deleted", "")
		setStatusBySQL(t, f, "a", store.StatusCancelled)
		until(t, "the last child is cancelled", func() bool { return f.Execution(children[3]).Status == store.StatusCancelled })
	})
}

func TestResumeFindsAMissedEndBehindRunningChildren(t *testing.T) {
	testkit.Slow(t)
	// The parent's JSON holds the smaller family. The larger one is in rows, and takes two pages.
	for _, size := range []int{15, 520} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			defineFamily(f.Fleet)
			children := spawnChildren(f, "a", spawnRequest{"parcel", size, false})
			must(t, f.Store().Sync().Delete(t.Context(), f.Execution(children[size-1])))
			must(t, f.Resume(t.Context(), "a"))
			wantHeard(t, f, "a", "deleted")
		})
	}
}

func TestResumeTakesNoQueuedChildForDeleted(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		defineFamily(f.Fleet)
		children := spawnChildren(f, "a", spawnRequest{"parcel", 12, false})
		must(t, f.Pause(t.Context(), "parcel"))
		f.Advance(time.Minute)
		spawnChildren(f, "a", spawnRequest{"parcel", 12, false})
		child := f.Execution(children[11])
		surely(t, func() error { return f.Store().Sync().Delete(t.Context(), child) })
		must(t, f.Resume(t.Context(), "a"))
		wantHeard(t, f, "a", "deleted")
	})
}

func TestLiftingASuspensionChecksOnlyTheOldestChildren(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		defineFamily(f.Fleet)
		children := spawnChildren(f, "a", spawnRequest{"parcel", 30, false})
		must(t, f.Suspend(t.Context(), "a"))
		must(t, f.Store().Sync().Delete(t.Context(), f.Execution(children[0])))
		must(t, f.Store().Sync().Delete(t.Context(), f.Execution(children[29])))
		must(t, f.Resume(t.Context(), "a"))
		f.Wait()
		wantHeard(t, f, "a", "deleted")
		must(t, f.Resume(t.Context(), "a"))
		wantHeard(t, f, "a", "deleted", "deleted")
	})
}

func TestBrokenJSONCanBeEnded(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		defineFamily(f.Fleet)
		damage := func(id string) {
			execute(t, f.Fleet, engine.Statement{SQL: `UPDATE executions SET data='{'||data,version=9 WHERE id=? AND version<9`, Args: []engine.Value{engine.Text(id)}})
		}
		children := spawnChildren(f, "a", spawnRequest{"parcel", 4, false})
		for i, a := range []fleet.Action{fleet.ActionTerminate, fleet.ActionCancel, fleet.ActionDelete} {
			damage(children[i])
			surely(t, func() error {
				return f.Do(t.Context(), a, store.Summary{ID: children[i], DefinitionID: "parcel", Version: 9})
			})
			wantHeard(t, f, "a", []string{"terminated", "cancelled", "deleted"}[:i+1]...)
		}
		damage("a")
		must(t, f.Terminate(t.Context(), "a"))
		f.Wait()
		var kept string
		_, err := f.Execution("a").History.Get("unreadable", &kept)
		if status := f.Execution(children[3]).Status; err != nil || !strings.HasPrefix(kept, "{{") || !strings.HasSuffix(kept, "}") || status != store.StatusCancelled {
			t.Errorf("kept %q, %v; its child is %s", kept, err, status)
		}
	})
}

// manyChildren are too many for the JSON of their parent.
const manyChildren = 130

func TestChildrenMoveToRows(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		defineFamily(f.Fleet)
		second := spawnChildren(f, "a", spawnRequest{"parcel", 3, false})[1]
		f.Send("parcel", second, "end", nil)
		if n := f.Execution("a").Children.Len(); n != 3 {
			t.Errorf("%d of 3 children are in the JSON", n)
		}
		children := spawnChildren(f, "a", spawnRequest{"parcel", manyChildren - 3, false})
		if inline, rows := f.Execution("a").Children.Len(), storedChildren(t, f.Fleet, "a"); inline != 0 || rows != manyChildren {
			t.Errorf("%d children are in the JSON, %d in rows", inline, rows)
		}
		want := slices.Clone(children)
		for _, i := range []int{0, 1, 70} {
			f.Send("parcel", children[i], "end", nil)
			want[i] += "sent"
		}
		// Its repeated end is a stray.
		f.Waiting(second)
		f.Send("order", "a", "child:parcel", fleet.Child{ID: children[70], Definition: "parcel", Finished: true}) // a repetition
		f.Send("order", "a", "list", nil)
		if s := fleettest.State[brood](f, "a"); !slices.Equal(s.Listed, want) || len(s.Heard) != 3 || s.Running != manyChildren-3 {
			t.Errorf("%+v", s)
		}
		in, err := f.Inspect(t.Context(), "a")
		must(t, err)
		if len(in.Children) != 100 || !in.MoreChildren || !strings.Contains(in.Why, fmt.Sprint(manyChildren-3)) {
			t.Errorf("%d children are shown: %s", len(in.Children), in.Why)
		}
		must(t, f.Terminate(t.Context(), "a"))
		remove(t, f, f.Execution("a"))
		f.Wait()
		n, err := f.Count(t.Context(), store.ListQuery{DefinitionID: "parcel", Status: []store.Status{store.StatusCancelled}})
		if rows := storedChildren(t, f.Fleet, "a"); err != nil || n.N != manyChildren-3 || rows != 0 {
			t.Errorf("%d are cancelled, %v; %d rows are left", n.N, err, rows)
		}
	}, withoutLog)
}

// The results together are larger than a state may be.
func TestChildrenWithLargeResults(t *testing.T) {
	children, size, limit := 8, 20<<10, 64<<10
	if testkit.Long() {
		children, size, limit = 40, 1<<20, 0
	}
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.On(fleet.Define[item](f.Fleet, "order"), fleet.AnyKind, func(_ context.Context, s *fleet.Step[item], _ struct{}) error {
			if s.State.N++; s.State.N <= children {
				s.Spawn("parcel", nil)
				return nil
			}
			s.Finish(fmt.Sprint(len(slices.DeleteFunc(s.Children(), func(c fleet.Child) bool { return len(c.Result.Raw()) < size }))))
			return nil
		})
		fleet.On(fleet.Define[item](f.Fleet, "parcel"), fleet.Start, func(_ context.Context, s *fleet.Step[item], _ struct{}) error {
			s.Result(map[string]string{"text": strings.Repeat("x", size)})
			s.Finish("sent")
			return nil
		})
		f.Send("order", "a", "go", nil)
		if got := f.Execution("a").Outcome; got != fmt.Sprint(children) {
			t.Errorf("it has %q of %d results", got, children)
		}
		if page := storedChildren(t, f.Fleet, "a"); page == 0 || page*size > 5<<20 {
			t.Errorf("a page has %d rows", page)
		}
	}, fleet.WithStore(actor.WithStore(store.WithLimits(store.Limits{MaxState: limit}))))
}

func TestReadsOfChildrenFail(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var fail atomic.Int64
		f := fleetOn(t, failingReads(eng, "children", &fail))
		defineFamily(f)
		run(t, f)
		state := func() (s brood) {
			x, _ := load(t, f, "a")
			must(t, x.Context.Decode(&s))
			return s
		}
		send(t, f, "a", "spawn", spawnRequest{"elsewhere", manyChildren, false})
		send(t, f, "a", "spawn", spawnRequest{"parcel", 1, false})
		until(t, "it has spawned", func() bool { return len(state().Spawned) > manyChildren })
		fail.Store(2)
		send(t, f, "a", "list", nil)
		until(t, "it lists all, with its only attempt", func() bool { return len(state().Listed) == manyChildren+1 })
		if fail.Swap(2) > 0 {
			t.Error("no read has failed")
		}
		f.Send(t.Context(), "parcel", state().Spawned[manyChildren], "end", nil)
		until(t, "it hears, with its only attempt", func() bool { return len(state().Heard) == 1 })
	})
}

// An earlier release that terminates a parent sees none of its rows, and only wakes the owner.
func TestOwnerCancelsTheRemainingChildren(t *testing.T) {
	children := manyChildren
	if testkit.Long() {
		children = 20_100 // more than one commit cancels
	}
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		defineFamily(f)
		run(t, f)
		send(t, f, "a", "spawn", spawnRequest{"elsewhere", children, false})
		time.Sleep(3 * time.Second)
		for range 2 {
			_, err := f.Store().Update(t.Context(), "a", func(c *store.Commit) error {
				c.Execution.Status = store.StatusCancelled
				c.Sends = []store.Send{{DefinitionID: "order", ExecutionID: "a", At: time.UnixMilli(1), Event: store.Event{ID: store.NewID(), Kind: "fleet:wake"}}}
				return nil
			}).Await(t.Context())
			must(t, err)
			time.Sleep(3 * time.Second)
			cancels, err := f.Store().Sync().Inbox(t.Context(), store.InboxQuery{Delayed: true, Limit: 3 * children})
			if err != nil || len(cancels) != children {
				t.Errorf("%d of %d children are asked to end, %v", len(cancels), children, err)
			}
		}
	})
}
