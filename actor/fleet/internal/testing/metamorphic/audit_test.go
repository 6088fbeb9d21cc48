//go:build extra

package metamorphic

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// This file is the operation audit. A run with a Finally ends with a call that it never awaits, of a job that is put off until then.

const audit kind = "audit"

func init() {
	features[audit] = feature{
		sensitive: true,
		add: func(g *generator) {
			if g.seed%5 == 2 {
				g.workflow = append(g.workflow, operation{kind: audit, name: g.name(string(audit)), final: true})
				g.fails = g.fails || g.oneIn(2)
			}
		},
		define:  (*process).defineAudit,
		operate: (*function).audit,
	}
}

func closingOf(o operation) string { return "closing of " + o.name }

func (p *process) defineAudit(o operation) {
	fleet.Job(p.fleet, "audit", func(ctx context.Context, _ struct{}) (string, error) {
		if !p.outside.stands(tenantOf(ctx), closingOf(o)) {
			return "", fleet.Again(longPause)
		}
		return o.name, fleet.Exec(ctx, insertEffect, tenantOf(ctx), o.name)
	})
}

func (f *function) audit(o operation) error {
	f.r.Finally(o.name, f.cleanup(closingOf(o)))
	flow.Call(f.r, o.name, fleet.NewMethod[struct{}, string](f.fleet, "audit", fleet.Start), f.tenant+"/"+o.name, struct{}{})
	// The call is sent with the run's next commit.
	return flow.Sleep(f.r, o.name+" rest", 2*moment)
}
