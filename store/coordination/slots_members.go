package coordination

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

const (
	memberRowsSQL = `SELECT token,version,lease_us,deadline_us-?2 AS remaining FROM quorate_rwlock_holders WHERE name=?1 AND kind='r'`
	memberRowSQL  = memberRowsSQL + ` AND token=?3`
)

// memberState is what a process concludes from another member's row.
type memberState uint8

const (
	memberGone    memberState = iota // it has left, or its lease has expired
	memberHealthy                    // it renews in time
	memberLate                       // its lease is about to expire
	memberSkewed                     // its deadline is too far ahead to be trusted
	memberDead                       // it has ended, although its deadline has not passed
)

// member is a process that participates in the [Slots] of one name.
type member struct {
	token, provider string
	state           memberState
	lease           time.Duration
	seen            watched
}

// updated returns the member after a read of its row.
func (m member) updated(row []engine.Value, processes *liveness) member {
	m.token, _ = row[0].Text()
	m.provider = providerOf(m.token)
	m.lease = microseconds(row[2])
	version, _ := row[1].Int()
	remaining, _ := row[3].Int()
	stillSkewed := m.state == memberSkewed && m.seen.version == version
	switch {
	case remaining <= 0:
		m.state = memberGone
	case m.seen.unchangedFor(m.token, version) >= m.lease || processes.dead(m.token):
		m.state = memberDead
	case stillSkewed || remaining > micros(m.lease+m.lease/16):
		m.state = memberSkewed
	case remaining < micros(m.lease/renewShare):
		m.state = memberLate
	default:
		m.state = memberHealthy
	}
	return m
}

// alike reports whether two members have the same provider, lease and state, so that probing one of them is enough.
func (m member) alike(other member) bool {
	return m.provider == other.provider && m.lease == other.lease && m.state == other.state
}

// roster is one member's view of the others.
type roster struct {
	self   string            // this member's token
	others map[string]member // by token; excludes members in the state memberGone
	epoch  int64             // the epoch at which the members were read: see slotWatch
}

// update replaces the roster with the result of memberRowsSQL, and reports whether any member or state has changed.
func (r *roster) update(self string, epoch int64, rows *engine.Result, processes *liveness) bool {
	others := make(map[string]member, rows.Len())
	for i := range rows.Len() {
		row := rows.Fields(i, 4)
		token, _ := row[0].Text()
		if m := r.others[token].updated(row, processes); token != self && m.state != memberGone {
			others[token] = m
		}
	}
	same := self == r.self && maps.EqualFunc(others, r.others, func(a, b member) bool { return a.state == b.state })
	*r = roster{self, others, epoch}
	return !same
}

// rank returns this member's position by token among the living members, and their number.
func (r *roster) rank() (rank, members int) {
	for _, m := range r.others {
		if m.state == memberDead {
			continue
		}
		members++
		if m.token < r.self {
			rank++
		}
	}
	return rank, members + 1
}

// share returns how many of n slots this member should have. The remainder goes to the first ranks.
func (r *roster) share(n int) int {
	rank, members := r.rank()
	if rank < n%members {
		return n/members + 1
	}
	return n / members
}

// skewed reports whether some member's leases can only be timed by watching their rows.
func (r *roster) skewed() bool {
	for _, m := range r.others {
		if m.state == memberSkewed {
			return true
		}
	}
	return false
}

// successors is how many healthy members each member probes. One would be enough to detect every failure, but more
// detect it sooner.
const successors = 3

// probed returns the members that this member must probe. These are all unhealthy members, its successors in a ring of
// the healthy members, and its successors on this host, whose death it can detect immediately. The ring is ordered by
// provider, so a process has the same successors under all names.
func (r *roster) probed() []member {
	var probed, ring []member
	for _, m := range r.others {
		if m.state == memberHealthy {
			ring = append(ring, m)
		} else {
			probed = append(probed, m)
		}
	}
	order := func(a, b member) int {
		return cmp.Or(cmp.Compare(a.provider, b.provider), cmp.Compare(a.token, b.token))
	}
	slices.SortFunc(ring, order)
	first, _ := slices.BinarySearchFunc(ring, member{token: r.self, provider: providerOf(r.self)}, order)
	local := 0
	for i := range ring {
		m := ring[(first+i)%len(ring)]
		if local < successors && hostOf(m.token) == hostOf(r.self) {
			local++
		} else if i >= successors {
			continue
		}
		probed = append(probed, m)
	}
	return probed
}
