package permitdb

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// A limit's name, and whether it has a By, are part of the key of its ledgers. So a deployment that changes either has two
// limits for a while. They cannot be counted together: the old processes know nothing of the new ledgers, and the new ones
// lack the old By. This file finds such limits, so that a worker can warn of them.
//
// If a definition leaves a name that another one keeps, those ledgers stay in use after the deployment. So their writers
// sign for their definitions, which tells whether an old process is still among them.

// groupsPage is how many ledgers of a bound one request reads.
const groupsPage = 500

// sign notes in the ledger of a named limit which definitions this process runs under it.
func (t *table) sign(row *permit.Row) {
	if row.UsedBy == nil {
		row.UsedBy = make(map[string]permit.Holder)
	}
	for _, definition := range t.uses[*row.Key.Limit] {
		row.UsedBy[definition] = t.me
	}
}

// of returns the definitions that count in the ledgers with a [permit.Limit.Definition] and a stored name.
func (u Uses) of(owner, name string) []string {
	for l, definitions := range u {
		if l.Definition == owner && stored(l.Name) == name {
			return definitions
		}
	}
	return nil
}

// OtherLimits names the limits of a definition that are in use, and that this process does not give it. It reads the
// ledgers of no others.
func (c *Client) OtherLimits(ctx context.Context, definition string) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.store.TimeLimit())
	defer cancel()
	t := &table{Client: c, ctx: ctx}
	others, err := t.otherBounds(definition, definition)
	if err != nil {
		return nil, err
	}
	// Other programs may keep a name in use, so it counts only if a worker has lately used it for this definition.
	uses, err := c.permits().NamesUsedBy(ctx, stored(definition), useLife-2*UseInterval)
	if err != nil {
		return nil, err
	}
	for _, use := range uses {
		bounds, err := t.otherBounds(record.NamedLimitPrefix+use, definition)
		if err != nil {
			return nil, err
		}
		if len(bounds) > 0 {
			others = append(others, use)
		}
	}
	return others, nil
}

// otherBounds returns the names of the bounds that are in use and that a definition lacks here, among the ledgers whose
// [permit.Limit.Definition] is owner.
func (t *table) otherBounds(owner, definition string) (others []string, _ error) {
	for name := ""; ; {
		next, found, err := t.permits().NextBound(t.ctx, stored(owner), name)
		if !found {
			return others, err
		}
		name = next
		users := t.uses.of(owner, name)
		if slices.Contains(users, definition) {
			continue
		}
		isUnknown := len(users) == 0
		isOfOtherProgram := func(l permit.Ledger) bool {
			signer, isSigned := l.UsedBy[definition]
			return isUnknown || isSigned && t.Alive(signer)
		}
		isUsed, err := t.isInUse(owner, name, isOfOtherProgram)
		if err != nil {
			return nil, err
		}
		if isUsed {
			others = append(others, name)
		}
	}
}

// isInUse reports whether, in any ledger of a bound that counts, a live process holds permits or a rate is not at rest.
func (t *table) isInUse(owner, name string, counts func(permit.Ledger) bool) (bool, error) {
	holdsPermits := func(a permit.Account) bool { return a.Held > 0 && t.Alive(a.Holder) }
	for from := (tables.PermitKey{Definition: stored(owner), Name: name}); ; {
		rows, err := t.permits().Groups(t.ctx, from, groupsPage)
		if err != nil {
			return false, err
		}
		for _, row := range rows {
			from.Group = row.Group
			var l permit.Ledger
			if !row.InUse || decode(row.Ledger, &l) != nil { // Whoever uses a damaged ledger reports it.
				continue
			}
			isRate := l.Next > 0
			isUsed := isRate || slices.ContainsFunc(l.Accounts, holdsPermits)
			if isUsed && counts(l) {
				return true, nil
			}
		}
		if len(rows) < groupsPage {
			return false, nil
		}
	}
}
