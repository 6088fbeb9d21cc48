package coordination

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Rate configures the sustained rate and the burst size of a [Limiter].
type Rate struct {
	// Limit is how many units each key, such as a user's id, may use per Window. Each request uses
	// the number of units that you pass to [Limiter.Allow] as its cost. Limit must be at least 1.
	Limit int64
	// Window is the period to which Limit applies, from 1 ms to a year. Window/Limit must be at
	// least a microsecond.
	Window time.Duration
	// Burst is how many units a key may use at once after it has been idle. This allowance refills
	// at the rate of Limit per Window. The default is Limit.
	Burst int64
}

// Decision is the result of [Limiter.Allow] or [Limiter.Peek].
type Decision struct {
	// Allowed reports whether the request is within the rate limit. If so, Allow has deducted the
	// request's cost from the key's allowance. Peek deducts nothing.
	Allowed bool
	// Limit is the key's full allowance: the most that it can spend at once. It equals
	// [Rate.Burst].
	Limit int64
	// Remaining is how much of the allowance the key can still spend now.
	Remaining int64
	// RetryAfter is how long to wait before the same cost can be allowed. It is 0 if Allowed is
	// true.
	RetryAfter time.Duration
	// ResetAfter is how long it takes until the full burst is allowed again.
	ResetAfter time.Duration
}

// Limiter enforces a rate limit per key, across all processes. Create it with [Provider.Limiter].
// It is safe for concurrent use.
//
// It behaves like a token bucket for each key. The bucket holds up to [Rate.Burst] tokens, and
// refills at [Rate.Limit] tokens per [Rate.Window]. A request's cost is the number of tokens that
// it takes.
//
// The implementation is the generic cell rate algorithm (ITU-T I.371, virtual scheduling). For each
// key, it stores the time at which the bucket will be full again, called the theoretical arrival
// time (tat). Let e be the time to refill one token: Window/Limit, rounded up to whole microseconds
// so that the rate is never exceeded. A request of cost c is allowed if and only if
//
//	max(tat, now) + c*e - now <= Burst*e
//
// and tat then becomes max(tat, now) + c*e. Requests can overtake each other, so now is never
// earlier than it was for the key's previous request, unless the clock has been set back by more
// than 10 s. The stored tat is capped at now + Burst*e, so a clock that was ahead blocks a key for
// at most 10 s longer than an exhausted burst would.
type Limiter struct {
	p        *Provider
	name     string
	unit     int64 // e, in microseconds
	capacity int64 // Burst*e
	burst    int64
}

// A row of quorate_limits is deleted once its tat has passed, which does not change the key's allowance. stamp is the
// latest time of any call, and granted is the number of calls that the last write allowed.

// maxOvertaking is how much earlier than its row's stamp a request's time may be. A greater difference means that the
// clock was set back.
const maxOvertaking = 10 * time.Second

// allowStatements charges up to ?6 calls that cost ?4 each, as many as fit into the capacity ?5. It always returns the
// row, so the decision on a refused call is based on the state that caused the refusal. ?3 is the current time, and ?7
// is maxOvertaking later.
var allowStatements = [...]string{
	engine.SQLite:     allowStatement("", "min", "max"),
	engine.PostgreSQL: allowStatement("quorate_limits.", "least", "greatest"),
}

func allowStatement(table, least, greatest string) string {
	now := fmt.Sprintf("CASE WHEN %[1]sstamp>?3 AND %[1]sstamp<=?7 THEN %[1]sstamp ELSE ?3 END", table)
	used := fmt.Sprintf("%s(?5,%s(0,%stat-%s))", least, greatest, table, now)
	granted := fmt.Sprintf("%s(?6,(?5-%s)/?4)", least, used)
	// The parser of rqlite 8 needs the quotes.
	return `INSERT INTO quorate_limits (name,key,tat,stamp,granted) VALUES (?1,?2,?3+?4*?6,?3,?6)
ON CONFLICT(name,"key") DO UPDATE SET
 tat=` + now + `+` + used + `+?4*` + granted + `,
 granted=` + granted + `,
 stamp=` + now + `
RETURNING tat,stamp,granted`
}

const (
	peekSQL  = `SELECT tat-?3 AS gap FROM quorate_limits WHERE name=?1 AND key=?2`
	resetSQL = `DELETE FROM quorate_limits WHERE name=?1 AND key=?2`
)

// Limiter returns the named rate limiter, which applies the rate r to each key separately. All
// processes should use the same Rate for a name. Limiter can fail with [ErrInvalidName] or
// [ErrInvalid].
func (p *Provider) Limiter(name string, r Rate) (*Limiter, error) {
	if err := checkName("limiter", name); err != nil {
		return nil, err
	}
	r.Burst = cmp.Or(r.Burst, r.Limit)
	switch {
	case r.Limit < 1:
		return nil, invalid("Rate.Limit", "is less than 1")
	case r.Window < time.Millisecond || r.Window > maxLease:
		return nil, invalid("Rate.Window", "is not between 1 ms and a year")
	case r.Window.Microseconds() < r.Limit:
		return nil, invalid("Rate.Window", "is less than a microsecond for each unit of Limit")
	case r.Burst < 1:
		return nil, invalid("Rate.Burst", "is less than 1")
	}
	unit := (micros(r.Window) + r.Limit - 1) / r.Limit
	if r.Burst > 100*maxLease.Microseconds()/unit {
		return nil, invalid("Rate.Burst", "would take more than a hundred years to refill at this rate")
	}
	p.sweep()
	return &Limiter{p: p, name: name, unit: unit, capacity: unit * r.Burst, burst: r.Burst}, nil
}

// Allow checks whether a request is within the rate limit of key, such as a user's id, and if so
// charges it to that key. [Decision.Allowed] has the answer. cost is the number of units of
// [Rate.Limit] that the request uses, from 1 to [Rate.Burst]. Keys follow the same rules as in a
// [Cache]. Allow takes one request, in which concurrent calls with the same key and cost share a
// statement.
//
// If the response is lost, Allow does not retry, because it could charge twice. It returns
// [engine.ErrOutcomeUnknown], and the key may have been charged. Other errors are [ErrInvalid], or
// an [*Error] that wraps the engine's error. You decide whether to let a request through after an
// error.
func (l *Limiter) Allow(ctx context.Context, key string, cost int64) (Decision, error) {
	if err := checkText("key", key); err != nil {
		return Decision{}, err
	}
	if cost < 1 || cost > l.burst {
		return Decision{}, invalid("cost", "is not between 1 and the burst")
	}
	c := charge{l.name, key, l.unit * cost, l.capacity}
	times := func(n int) []engine.Statement { return []engine.Statement{l.p.charging(c, int64(n))} }
	// The name sorts the charges of a request by key, so that all requests lock rows in the same order.
	a := l.p.doOn(ctx, l.p.bulkWrites, "charge limiter", l.name+"/"+key, payload{stmts: times(1), identity: c, times: times})
	if a.err != nil {
		return Decision{}, a.err
	}
	row := a.results[0].Fields(0, 3)
	tat, _ := row[0].Int()
	stamp, _ := row[1].Int()
	granted, ok := row[2].Int()
	if !ok {
		return Decision{}, &Error{"charge limiter", l.name, errStored}
	}
	// Each call that shared the statement gets the decision that it would have got if the calls had run in order of
	// rank.
	rank := int64(a.rank)
	chargedLater := max(granted-1-rank, 0) * c.amount
	return l.decide(tat-chargedLater-stamp, c.amount, rank < granted), nil
}

// charge is one call of Allow. Its numbers are microseconds.
type charge struct {
	limiter, key     string
	amount, capacity int64
}

// charging returns the statement that charges c up to n times.
func (p *Provider) charging(c charge, n int64) engine.Statement {
	return engine.Statement{SQL: allowStatements[p.traits.Dialect], Returning: true, Args: []engine.Value{
		engine.Text(c.limiter), stored(c.key), p.now(0),
		engine.Int(c.amount), engine.Int(c.capacity), engine.Int(min(n, c.capacity/c.amount)), p.now(maxOvertaking),
	}}
}

// Peek returns the remaining allowance of key, without using any of it. [Decision.Allowed] reports
// whether a cost of 1 would be allowed.
func (l *Limiter) Peek(ctx context.Context, key string) (Decision, error) {
	if err := checkText("key", key); err != nil {
		return Decision{}, err
	}
	gap, err := l.gap(ctx, key)
	if err != nil {
		return Decision{}, err
	}
	d := l.decide(gap, l.unit, false)
	d.Allowed = d.RetryAfter == 0
	return d, nil
}

// Reset clears the recorded usage of key, so that its full [Rate.Burst] is available again.
func (l *Limiter) Reset(ctx context.Context, key string) error {
	if err := checkText("key", key); err != nil {
		return err
	}
	_, err := l.p.doBulk(ctx, "reset limiter", l.name+"/"+key, statement(resetSQL, engine.Text(l.name), stored(key)))
	return err
}

// gap returns how far the key's tat is ahead of the current time, in microseconds.
func (l *Limiter) gap(ctx context.Context, key string) (int64, error) {
	res, err := l.p.readBulk(ctx, "read limiter", l.name, statement(peekSQL, engine.Text(l.name), stored(key), l.p.now(0)))
	if err != nil || res[0].Len() == 0 {
		return 0, err
	}
	gap, ok := res[0].Fields(0, 1)[0].Int()
	if !ok {
		return 0, &Error{"read limiter", l.name, errStored}
	}
	return gap, nil
}

// decide returns the decision for a key whose tat is gap microseconds ahead. If the call was allowed, gap includes its
// charge.
func (l *Limiter) decide(gap, charge int64, allowed bool) Decision {
	gap = min(max(gap, 0), l.capacity)
	d := Decision{
		Allowed: allowed, Limit: l.burst, Remaining: (l.capacity - gap) / l.unit,
		ResetAfter: time.Duration(gap) * time.Microsecond,
	}
	if !allowed {
		d.RetryAfter = time.Duration(max(gap+charge-l.capacity, 0)) * time.Microsecond
	}
	return d
}
