//go:build extra

package jobstest

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestBadInputIsInvalidAndNotApplied(t *testing.T) {
	nested := func(levels int) json.RawMessage {
		return json.RawMessage(strings.Repeat(`{"a":`, levels) + "1" + strings.Repeat("}", levels))
	}
	type input struct {
		id   string
		data any
	}
	inputs := map[string]input{
		"too deep":          {"x", nested(2000)},
		"not UTF-8":         {"x", map[string]string{"name": "\xff"}},
		"a key, not UTF-8":  {"x", map[string]int{"\xff": 1}},
		"broken JSON":       {"x", json.RawMessage(`{"a"`)},
		"a channel":         {"x", map[string]any{"c": make(chan int)}},
		"an id, not UTF-8":  {"\xff", struct{}{}},
		"an id of 1 MB":     {strings.Repeat("x", 1<<20), struct{}{}},
		"below a long name": {"x", map[string]string{strings.Repeat("k", 1<<20): "\xff"}},
	}
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := open(t, eng), t.Context()
		m := fleet.NewMethod[any, struct{}](f, "d", "k")
		ways := map[string]func(in input) error{
			"Send": func(in input) error {
				_, err := f.Send(ctx, "d", in.id, "k", in.data).Await(ctx)
				return err
			},
			"SendStatements": func(in input) error {
				_, err := f.SendStatements(ctx, "d", in.id, "k", in.data)
				return err
			},
			"Method.Send": func(in input) error {
				_, err := m.Send(ctx, in.id, in.data).Await(ctx)
				return err
			},
			"Method.Call": func(in input) error {
				// Nothing handles a call that is wrongly accepted, so it would wait for ever.
				ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
				defer cancel()
				_, err := m.Call(ctx, in.id, in.data).Await(ctx)
				return err
			},
			"Object.Set, then Save": func(in input) error {
				x := store.NewExecution("d")
				x.ID = in.id
				if err := x.Context.Set("value", in.data); err != nil {
					return err
				}
				_, err := f.Store().Save(ctx, x).Await(ctx)
				return err
			},
		}
		for way, try := range ways {
			for name, in := range inputs {
				err := try(in)
				if !errors.Is(err, store.ErrInvalid) || engine.OutcomeOf(err) != engine.NotApplied {
					t.Errorf("%s, %s: %.200v (%v)", way, name, err, engine.OutcomeOf(err))
				} else if len(err.Error()) > 2000 {
					t.Errorf("%s, %s: the error has %d bytes", way, name, len(err.Error()))
				}
			}
		}
		if _, err := f.Send(ctx, "d", "x", "k", 4).Await(ctx); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("data that is no object: %v", err)
		}
		if n := count(t, f, "quorate_inbox"); n != 0 {
			t.Errorf("%d events were sent", n)
		}
	})
}
