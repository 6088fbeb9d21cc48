//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// These tests are about ids that have no work: records, and ids at which only a stray event waits.

type bill struct{ IsPaid bool }

// saveBill stores a record of the definition "invoice" with a timer, after edit has changed its execution.
func (s *shop) saveBill(id string, edit func(*store.Execution)) *store.Execution {
	s.Helper()
	_, err := actor.RecordsOf[bill](s.fleet.Store(), "invoice").Upsert(s.Context(), id, func(_ *bill, c *store.Commit) error {
		c.Timers = append(c.Timers, store.Schedule("remind", time.Now().Add(24*time.Hour)))
		edit(c.Execution)
		return nil
	}).Await(s.Context())
	s.must(err)
	x, err := s.fleet.Store().Sync().Load(s.Context(), id)
	s.must(err)
	return x
}

// offers checks the buttons of a view. Those after ! must be missing.
func (s *shop) offers(view string, buttons ...string) {
	s.Helper()
	page := s.browse(view)
	for _, do := range buttons {
		if do[0] == '!' {
			s.matches(view, page, []string{`!name="do" value="` + do[1:] + `"`})
		} else {
			s.matches(view, page, []string{`name="do" value="` + do + `"`})
		}
	}
}

func TestNoActionForWorkChangesARecord(t *testing.T) {
	testkit.Slow(t)
	namesakes := map[string]func(*shop){
		"none":    func(*shop) {},
		"a pause": func(s *shop) { s.must(s.fleet.Pause(s.Context(), "invoice")) },
		"a job": func(s *shop) {
			s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "invoice", untilCancelled) })
		},
		"a workflow": func(s *shop) {
			s.deploy(func(f *fleet.Fleet) {
				flow.Define(f, "invoice", func(*flow.Run, struct{}) (int, error) { return 0, nil })
			})
		},
	}
	for name, addNamesake := range namesakes {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(s *shop) {
				addNamesake(s)
				saved := []*store.Execution{
					s.saveBill("plain", func(*store.Execution) {}),
					s.saveBill("dated", func(x *store.Execution) { x.CreatedAt = time.Now() }),
					s.saveBill("held", func(x *store.Execution) { x.Status = store.StatusSuspended }),
				}
				for _, action := range []string{"terminate", "cancel", "suspend", "resume"} {
					s.cli(action+" -definition invoice", "Left out.* 3 records", "no such execution")
					s.browse("definition=invoice&do="+action, "Left out.* 3 records", "does not apply")
					for _, x := range saved {
						s.cli(action+" "+x.ID, "is a record")
						s.browse("sure=yes&do="+action+"&id="+x.ID, "Nothing was changed", "is a record")
						s.offers("?id="+x.ID, "!"+action)
						listed := store.Summary{ID: x.ID, DefinitionID: x.DefinitionID, Version: x.Version}
						if err := s.fleet.Do(s.Context(), fleet.Action(action), listed); !errors.Is(err, store.ErrConflict) {
							s.Errorf("Do with %s on %s: %v", action, x.ID, err)
						}
						if n, err := s.fleet.DoAll(s.Context(), fleet.Action(action), []store.Summary{listed}); n != 0 || err != nil {
							s.Errorf("DoAll with %s on %s has changed %d: %v", action, x.ID, n, err)
						}
					}
				}
				time.Sleep(2 * time.Minute)
				s.cli("purge -finished 1m", "no such execution")
				for _, x := range saved {
					in, err := s.fleet.Inspect(s.Context(), x.ID)
					s.must(err)
					if in.Execution.Version != x.Version || len(in.Timers) != 1 || len(in.Waiting) > 0 {
						s.Errorf("%s is %s, with the timers %v and the events %v", x.ID, in.Execution.Status, in.Timers, in.Waiting)
					}
				}
			})
		})
	}
}

func TestARecordIsNotShownAsWork(t *testing.T) {
	inShop(t, func(s *shop) {
		bills := actor.RecordsOf[bill](s.fleet.Store(), "invoice")
		for id, expiry := range map[string]time.Time{"kept": {}, "brief": time.Now().Add(10 * time.Second)} {
			_, err := bills.Save(s.Context(), actor.Record[bill]{ID: id, ExpiresAt: expiry}).Await(s.Context())
			s.must(err)
		}
		s.cli("show brief", "brief: record,", "!expired")
		time.Sleep(20 * time.Second) // The sweep comes later.

		s.cli("show kept", "kept: record,", "It is a record", "!pending", "!waits for an event")
		s.browse("?id=kept", "Status record Created", "It is a record", "!pending", "!waits for an event")
		s.cli("show brief", `brief: record \(expired\)`, "has expired")
		s.browse("?id=brief", `Status record \(expired\)`, "has expired")
		s.cli("list", `kept +invoice +record +\d`, `brief +invoice +record \(expired\)`, "!pending")
		s.browse("?view=executions", `kept invoice record \d`, `brief invoice record \(expired\)`)
		s.offers("?view=executions", "!terminate", "!cancel", "!delete")
	})
}

// defineOrders has an order that "placed" creates, and "shipped" ends.
func defineOrders(f *fleet.Fleet) {
	orders := fleet.Define[struct{}](f, "order", fleet.WithCreatedBy("placed"))
	for _, kind := range []string{"placed", "paid", "shipped"} {
		fleet.On(orders, kind, func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			if kind == "shipped" {
				s.Finish("shipped")
			}
			return nil
		})
	}
}

func (s *shop) sendToOrder(id string, kinds ...string) {
	s.Helper()
	for _, kind := range kinds {
		_, err := s.fleet.Send(s.Context(), "order", id, kind, nil).Await(s.Context())
		s.must(err)
		time.Sleep(5 * time.Second)
	}
}

func TestAnIDWithoutWorkCannotBeEnded(t *testing.T) {
	for first, define := range map[string]func(*fleet.Fleet){
		"placed": defineOrders,
		fleet.Start: func(f *fleet.Fleet) {
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) { return 0, flow.Sleep(r, "rest", time.Hour) })
		},
	} {
		t.Run(first, func(t *testing.T) {
			inShop(t, func(s *shop) {
				s.deploy(define)
				s.sendToOrder("o", "paid")
				for _, action := range []string{"terminate", "cancel", "suspend", "resume", "delete"} {
					s.offers("?id=o", "!"+action)
					s.browse("id=o&sure=yes&do="+action, "Nothing was changed", "has no execution")
					s.cli(action+" o", "has no execution")
				}
				for _, do := range []func(context.Context, string) error{s.fleet.Terminate, s.fleet.Suspend} {
					if err := do(s.Context(), "o"); !errors.Is(err, store.ErrNotFound) {
						s.Errorf("the error is %v", err)
					}
				}
				s.sendToOrder("o", first)
				s.has(1, store.StatusRunning)
			})
		})
	}
}

func TestALateEventSaysThatItWasNeverApplied(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(defineOrders)
		s.sendToOrder("o", "placed", "shipped", "paid")
		parked, err := s.fleet.Parked(s.Context(), 0, 1)
		s.must(err)
		number := fmt.Sprint(parked[0].Seq)

		const late = `came too late.* never applied.* check whether`
		s.cli("show o", late)
		s.browse("?id=o", late)
		s.cli("replay "+number, late)
		s.offers("?id=o", "!replay", "discard")
		s.matches("the list", s.browse("?view=events", "never applied"), []string{`!aria-label="Retry`})

		removes := `also deletes 1 parked event, never applied: "paid" for o \(no. ` + number
		s.browse("do=delete&id=o", removes)
		s.browse("do=delete&definition=order", removes)
		s.cliReading(strings.NewReader("n\n"), "delete -definition order", removes)
		s.cliReading(strings.NewReader("n\n"), "delete o", removes)
		s.has(1, store.StatusDone)

		s.browse("do=discard&id=o&sure=yes&seq=" + number)
		s.browse("?view=audit", `discard “paid” for o \(no. `+number+`\)`)
		s.sendToOrder("o", "paid")
		s.cli("discard -definition order")
		s.cli("audit", `discard -definition order \(no. \d+\)`)
	})
}
