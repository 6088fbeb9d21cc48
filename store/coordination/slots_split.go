package coordination

import (
	"context"
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/lease"
)

// If there are more members than slots, slots are split by a second hash of the key. Rows do not store that hash, so
// each owner of a part reads the whole slot and skips the other owners' rows. Each part is a lock. A process that
// acquires a part waits for the holders of all overlapping parts, so the members need not agree on the number of parts.

// part is a whole slot, or a fraction of one. It covers the slot's keys whose hash begins with index, written in depth
// bits.
//
// With more members than slots, there are as many parts as members. As in linear hashing, each further member halves
// one part and leaves the others unchanged. The parts' names and the hash are stored formats.
type part struct{ slot, depth, index int }

const maxDepth = 30

// partsOf divides n slots into count parts. count must be at least n.
func partsOf(n, count int) []part {
	parts := make([]part, count)
	for i := range parts {
		node, depth := count+i, 0 // a node of a binary heap in which the slots are the nodes n to 2n-1
		for node>>depth >= 2*n {
			depth++
		}
		parts[i] = part{node>>depth - n, depth, node & (1<<depth - 1)}
	}
	return parts
}

// String returns the last segment of the part's lock name.
func (p part) String() string {
	if p == bundle {
		return lease.BundleName
	}
	if p.depth == 0 {
		return strconv.Itoa(p.slot)
	}
	return fmt.Sprintf("%d.%0*b", p.slot, p.depth, p.index)
}

func parsePart(text string) (part, bool) {
	if text == lease.BundleName {
		return bundle, true
	}
	number, bits, _ := strings.Cut(text, ".")
	slot, _ := strconv.ParseUint(number, 10, 16)
	index, _ := strconv.ParseUint(bits, 2, maxDepth)
	p := part{int(slot), min(len(bits), maxDepth), int(index)}
	return p, p.String() == text
}

// size returns how many slots the part covers, which is less than 1 for a fraction.
func (p part) size() float64 {
	if p == bundle {
		return lease.BundleSize
	}
	return 1 / float64(int(1)<<p.depth)
}

func (p part) overlaps(other part) bool {
	depth := min(p.depth, other.depth)
	return p.slot == other.slot && p.index>>(p.depth-depth) == other.index>>(other.depth-depth)
}

// Has reports whether this process is responsible for key, such as a record's id, when several
// processes share the slot: see [SlotsOptions.Split]. It always returns true if the slot is not
// split. Pass only keys that you have mapped to this slot, because Has does not check that.
func (s *Slot) Has(key string) bool {
	if s.part.depth == 0 {
		return true
	}
	h := fnv.New64a()
	h.Write([]byte(key))
	return int(h.Sum64()*0x9e3779b97f4a7c15>>(64-s.part.depth)) == s.part.index // the product mixes the high bits
}

// partCount returns the number of parts into which the slots should be divided.
func (s *Slots) partCount() int {
	if s.opts.Split {
		_, members := s.roster.rank()
		return max(s.n, members)
	}
	return s.n
}

// orderByRank orders the free parts for the case that each member gets one part. The members that have no part start at
// different positions, according to their rank, so they rarely compete for the same part.
func (s *Slots) orderByRank(parts, free []part, rows map[part]lockRow) []part {
	served := make(map[string]bool)
	for _, p := range parts {
		if !slices.Contains(free, p) {
			served[providerOf(rows[p].token)] = true
		}
	}
	ahead := 0
	for _, m := range s.roster.others {
		if m.state != memberDead && m.token < s.roster.self && !served[m.provider] {
			ahead++
		}
	}
	ahead %= max(1, len(free))
	return slices.Concat(free[ahead:], free[:ahead])
}

// isAnyFractionTaken reports whether a part that is less than a slot has a holder, live or dead.
func isAnyFractionTaken(rows map[part]lockRow) bool {
	for p, row := range rows {
		if p.depth > 0 && row.token != "" {
			return true
		}
	}
	return false
}

// awaitOverlapping waits until no process holds a part that overlaps locked, which this process has just acquired. It
// reports whether one of those holders may have died. If two processes acquire overlapping parts, at least the second
// sees the first. If both wait, they disagree on the number of members, which the next round corrects.
func (s *Slots) awaitOverlapping(ctx context.Context, locked part) (abandoned bool, err error) {
	whole := s.lockName(part{slot: locked.slot})
	res, err := s.p.reads.do(ctx, "", "", s.partsQuery(whole, whole+"/")) // the slash sorts directly after the dot
	if err != nil {
		return false, err
	}
	for p, row := range s.partRows(res) {
		if p == locked || !p.overlaps(locked) || row.token == "" {
			continue
		}
		l := &Lock{p: s.p, name: s.lockName(p), opts: s.lock}
		l.opts.RetryInterval /= 5
		before, err := s.p.lockRow(ctx, l.name)
		if err != nil {
			return false, err
		}
		held, err := l.Acquire(ctx)
		if err != nil {
			return false, err
		}
		last, err := s.p.lockRow(ctx, l.name)
		mayHaveDied := err != nil || before.token != "" && last.released == before.released
		abandoned = abandoned || mayHaveDied
		s.logReleaseError(held.Release(context.WithoutCancel(ctx)))
	}
	return abandoned, nil
}
