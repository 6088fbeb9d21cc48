//go:build extra

package metamorphic

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// This file is the operation offer. An Answer times out, and its caller comes while the next step is in backoff.

const offer kind = "offer"

func init() {
	features[offer] = feature{
		sensitive: true,
		add: func(g *generator) {
			if g.seed%5 == 3 {
				g.insert(operation{kind: offer, name: g.name(string(offer)), final: true})
			}
		},
		define:  (*process).defineQuestion,
		operate: (*function).offer,
		use:     (*tenant).callLate,
	}
}

func (f *function) offer(o operation) error {
	_, err := flow.Answer(f.r, f.questions[o.name], moment, func(int) (string, error) { return "accepted", nil })
	if !errors.Is(err, flow.ErrTimeout) {
		return err
	}
	body := f.writing(o.name)
	return f.learn(flow.Do(f.r, o.name+" lapses", func(ctx context.Context, key string) (string, error) {
		if !f.outside.stands(f.tenant, o.name) {
			f.witness(ctx, o.name)
			return "", fleet.Again(longPause)
		}
		return body(ctx, key)
	}))
}

func (t *tenant) callLate(running context.Context, o operation) {
	if !t.outside.await(running, t.name, o.name) || rest(t.ctx, moment) != nil {
		return
	}
	ctx, stop := context.WithTimeout(t.ctx, longPause-time.Second)
	defer stop()
	_, err := fleet.NewMethod[int, string](t.client, "workflow", o.name).Call(ctx, runOf(t.name), 0).Await(ctx)
	t.see("the late caller of %s gets %s", o.name, outcome(err))
}
