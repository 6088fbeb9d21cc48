package coordination

import (
	"context"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/engine"
)

// Package fleettest restarts its fleet at each jump of the clock, and would spend most of that time acquiring 64 locks
// for each definition. While that fleet is the only member, it therefore takes a single lock for all slots, called the
// bundle. It releases the bundle as soon as it sees another member, and shares the slots as usual from then on.
//
// Other members take no slot while the bundle is held. They join before they read the bundle's row, and its holder
// reads the members after acquiring it, so at least one side sees the other. Production never takes a bundle.

var bundle = part{slot: lease.BundleNumber}

// parts returns the locks that the members share.
func (s *Slots) parts() []part {
	if hidden.Of(s).WantsBundle {
		return []part{bundle}
	}
	return partsOf(s.n, s.partCount())
}

// isAnyTaken reports whether a slot other than the bundle has a holder, live or dead. A process that is leaving holds
// its slots for longer than its membership.
func isAnyTaken(rows map[part]lockRow) bool {
	for p, row := range rows {
		if p != bundle && row.token != "" {
			return true
		}
	}
	return false
}

// isOnlyMember reports whether this process is certainly the only live member.
func (s *Slots) isOnlyMember(ctx context.Context) bool {
	res, err := s.p.reads.do(ctx, "", "", []engine.Statement{statement(memberRowsSQL, engine.Text(s.name), s.p.expiryCutoff())})
	if err != nil {
		return false
	}
	members := 0
	for i := range res[0].Len() {
		if remaining, _ := res[0].Fields(i, 4)[3].Int(); remaining > 0 {
			members++
		}
	}
	return members == 1
}
