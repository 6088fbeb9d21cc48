package fleet_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// A value passes through an event, a child's result, a state and a message. The JSON methods of
// big.Int have pointer receivers.
func TestValuesSurviveEveryHop(t *testing.T) {
	type value struct {
		Sum    big.Int
		ByName map[string]big.Int
		Extra  map[string]any
		N      int
	}
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var out fleettest.Target[store.Object]
		f.Publisher("out", out.Publish)
		d := fleet.Define[value](f.Fleet, "order")
		fleet.On(d, "begin", func(_ context.Context, s *fleet.Step[value], v value) error {
			s.State.Extra = v.Extra
			s.Spawn("order", v)
			return nil
		})
		fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[value], v value) error {
			s.Result(v)
			s.Finish("done")
			return nil
		})
		fleet.OnChild(d, "order", func(_ context.Context, s *fleet.Step[value], c fleet.Child) error {
			var v value
			err := c.Result.Decode(&v)
			s.State.Sum, s.State.ByName = v.Sum, v.ByName
			s.State.N++
			s.Publish("out", s.State)
			return err
		})
		f.Send("order", "a", "begin", value{*big.NewInt(5), map[string]big.Int{"b": *big.NewInt(6)}, map[string]any{"id": int64(9007199254740993)}, 0})
		f.Advance(time.Minute)
		const want = `{"Sum":5,"ByName":{"b":6},"Extra":{"id":9007199254740993},"N":1}`
		if got, sent := f.Execution("a").Context.Raw(), out.Messages(); got != want || len(sent) == 0 || sent[0].Raw() != want {
			t.Errorf("stored %s, published %v", got, sent)
		}
	})
}

func TestValueThatWouldBeLostIsRefused(t *testing.T) {
	type state struct{ Cause error }
	lost := state{errors.New("declined")}
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		uses := map[string]func(*fleet.Step[state]){
			"state":   func(s *fleet.Step[state]) { s.State = lost },
			"event":   func(s *fleet.Step[state]) { s.Send("order", "b", "go", lost) },
			"message": func(s *fleet.Step[state]) { s.Publish("out", lost) },
			"result":  func(s *fleet.Step[state]) { s.Result(lost) },
		}
		fleet.On(fleet.Define[state](f.Fleet, "order"), "go", func(_ context.Context, s *fleet.Step[state], _ struct{}) error {
			uses[s.ID](s)
			return nil
		})
		for id := range uses {
			f.Send("order", id, "go", nil)
			if w := f.Waiting(id); len(w) != 1 || !w[0].Parked || !strings.Contains(w[0].Error, "field Cause") {
				t.Errorf("%s: %v", id, w)
			}
		}
	})
}

// cartProgram is a version of a program whose event "go" changes each item, and whose event "seal"
// finishes the execution.
func cartProgram[Item any](edit func(*Item), retired ...string) func(*fleet.Fleet) {
	type cart struct{ Items []Item }
	return func(f *fleet.Fleet) {
		d := fleet.Define[cart](f, "order")
		d.RetireFields(retired...)
		fleet.On(d, "go", func(_ context.Context, s *fleet.Step[cart], _ struct{}) error {
			for i := range s.State.Items {
				edit(&s.State.Items[i])
			}
			return nil
		})
		fleet.On(d, "seal", func(_ context.Context, s *fleet.Step[cart], _ struct{}) error { s.Finish("sealed"); return nil })
	}
}

func TestEventWaitsForAProgramThatKnowsTheState(t *testing.T) {
	testkit.Slow(t)
	type oldItem struct{ Qty int }
	type newItem struct {
		Qty  float64
		Size string
	}
	increment := func(i *oldItem) { i.Qty++ }
	newer := cartProgram(func(i *newItem) { i.Qty++ })
	const sized = `[{"Qty":1,"Size":"S"},{"Qty":2,"Size":"XL"}]`
	for name, c := range map[string]struct {
		stored, reason string
		next           func(*fleet.Fleet)
		want           string
	}{
		"added":   {sized, "field Items.Size", newer, `[{"Qty":2,"Size":"S"},{"Qty":3,"Size":"XL"}]`},
		"widened": {`[{"Qty":1.5}]`, "field Items[0].Qty", newer, `[{"Qty":2.5,"Size":""}]`},
		"retired": {sized, `RetireFields("Items.Size")`, cartProgram(increment, "Items.Size"), `[{"Qty":2},{"Qty":3}]`},
	} {
		t.Run(name, func(t *testing.T) {
			onSQLite(t, func(t *testing.T, eng engine.Engine) {
				f := fleetOn(t, eng)
				x := store.NewExecution("order")
				x.ID, x.Status = "a", store.StatusRunning
				must(t, x.Context.UnmarshalJSON([]byte(`{"Items":`+c.stored+`}`)))
				_, err := f.Store().Save(t.Context(), x).Await(t.Context())
				must(t, err)
				defer process(t, storeOn(t, eng), cartProgram(increment))()
				send(t, f, "a", "go", nil)
				send(t, f, "a", "seal", nil)
				time.Sleep(40 * time.Second)
				if w := inbox(t, f); len(w) != 2 || w[0].Attempts != 0 || !strings.Contains(w[0].Error, c.reason) {
					t.Fatalf("waiting: %+v", w)
				}
				defer process(t, storeOn(t, eng), c.next)()
				time.Sleep(70 * time.Second)
				x, err = f.Store().Load(t.Context(), "a").Await(t.Context())
				must(t, err)
				if x.Context.Raw() != `{"Items":`+c.want+`}` || x.Outcome != "sealed" {
					t.Errorf("%s, outcome %q", x.Context.Raw(), x.Outcome)
				}
			})
		})
	}
}

// gift has a JSON method that knows only its own fields.
type gift struct{ Text string }

func (g *gift) UnmarshalJSON(text []byte) error {
	return json.Unmarshal(text, (*struct{ Text string })(g))
}

func TestTypeThatHoldsLessThanIsStoredWaits(t *testing.T) {
	testkit.Slow(t)
	type item struct {
		Qty   int
		ID    float64
		Price float32
		Sizes [1]int
		Gift  gift
	}
	for stored, field := range map[string]string{
		`{"ID":9007199254740993}`:                            "Items.ID",
		`{"Price":0.123456789}`:                              "Items.Price",
		`{"Gift":{"Text":"a","Paper":"red"}}`:                "Items.Gift.Paper",
		`{"Sizes":[1,2]}`:                                    "Items.Sizes",
		`{"ID":0.10000000000000001,"Price":1.10,"Sizes":[]}`: "",
	} {
		onSQLite(t, func(t *testing.T, eng engine.Engine) {
			f := harness.Open(t, eng)
			cartProgram(func(i *item) { i.Qty++ })(f)
			run(t, f)
			x := store.NewExecution("order")
			x.ID, x.Status = "a", store.StatusRunning
			must(t, x.Context.UnmarshalJSON([]byte(`{"Items":[`+stored+`]}`)))
			_, err := f.Store().Save(t.Context(), x).Await(t.Context())
			must(t, err)
			send(t, f, "a", "go", nil)
			time.Sleep(5 * time.Second)
			waiting := inbox(t, f)
			if waits := len(waiting) == 1 && strings.Contains(waiting[0].Error, "field "+field); waits != (field != "") {
				t.Errorf("%s: waiting are %v", stored, waiting)
			}
		})
	}
}

// set is a type whose fields do not show in its JSON.
type set struct{ members map[string]bool }

func (s set) MarshalJSON() ([]byte, error) { return json.Marshal(s.members) }

func (s *set) UnmarshalJSON(text []byte) error { return json.Unmarshal(text, &s.members) }

// A type that encodes itself keeps what a handler did to it.
func TestStateThatEncodesItself(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	type state struct {
		Seen set `json:"seen"`
	}
	fleet.On(fleet.Define[state](f, "order"), "see", func(_ context.Context, s *fleet.Step[state], e item) error {
		if s.State.Seen.members == nil {
			s.State.Seen.members = make(map[string]bool)
		}
		s.State.Seen.members[fmt.Sprint(e.N)] = true
		return nil
	})
	run(t, f)
	for n := range 2 {
		send(t, f, "a", "see", item{n})
		until(t, "the event is handled", func() bool { e, _ := load(t, f, "a"); return e.Version == int64(n+1) })
	}
	if e, _ := load(t, f, "a"); e.Context.Raw() != `{"seen":{"0":true,"1":true}}` {
		t.Error(e.Context.Raw())
	}
}

// Kind and Place are embedded in the state of the next test.
type Kind string

type Place struct{ City string }

// Embedded fields are merged as package encoding/json encodes them.
func TestEmbeddedFields(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	type state struct {
		Kind
		Place `json:"place"`
	}
	fleet.On(fleet.Define[state](f, "order"), "item", func(_ context.Context, s *fleet.Step[state], e item) error {
		s.State.Kind, s.State.Place.City = Kind(fmt.Sprint(e.N)), "Oslo"
		return nil
	})
	e := store.NewExecution("order")
	e.ID, e.Status = "a", store.StatusRunning
	var err error
	if e.Context, err = store.ParseObject(`{"Kind":"0","City":"unknown","place":{"City":"Rome","zip":"1"}}`); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Store().Save(t.Context(), e).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	send(t, f, "a", "item", item{1})
	run(t, f)
	until(t, "the event is handled", func() bool { e, _ := load(t, f, "a"); return e.Version == 2 })
	if e, _ := load(t, f, "a"); e.Context.Raw() != `{"Kind":"1","City":"unknown","place":{"City":"Oslo","zip":"1"}}` {
		t.Error(e.Context.Raw())
	}
}
