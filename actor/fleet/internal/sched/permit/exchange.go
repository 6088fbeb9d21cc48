package permit

import (
	"errors"
	"slices"
	"time"
)

// Exchange answers asks in their order, with one read and at most one write. It returns a grant for each, also with an
// error. Rarely, a second exchange has to give back starts that were stored for only some of an ask's rates.
func Exchange(t Table, me Holder, asks []Ask) ([]Grant, error) {
	x := exchange{table: t, me: me, byKey: make(map[Key]*draft, len(asks))}
	grants := make([]Grant, len(asks))
	if err := x.read(asks); err != nil {
		return grants, err
	}
	for i, ask := range asks {
		grants[i] = x.answer(ask)
	}
	err := x.write()
	var returns []Ask
	for i, ask := range asks {
		status := grants[i].Status
		for key := range ask.keys {
			status = min(status, x.byKey[key].status)
		}
		if status == Granted {
			continue
		}
		if stored := x.storedPart(grants[i], ask); len(stored) > 0 {
			returns = append(returns, Ask{Key: stored[0].Key, Rates: stored, Unused: grants[i].Permits})
		}
		grants[i] = Grant{Status: status}
	}
	if len(returns) > 0 {
		_, err = Exchange(t, me, returns)
	}
	return grants, errors.Join(err, x.damaged)
}

// keys yields the ledgers that an ask needs.
func (a *Ask) keys(yield func(Key) bool) {
	if !a.IsRate() {
		yield(a.Key)
		return
	}
	for _, r := range a.Rates {
		if !yield(r.Key) {
			return
		}
	}
}

// exchange is the state of a call of Exchange.
type exchange struct {
	table   Table
	me      Holder
	now     time.Time
	drafts  []*draft
	byKey   map[Key]*draft
	damaged error
}

// draft is a row as the asks so far have changed it.
type draft struct {
	Row
	changed bool
	// waiting is how many executions wait for the limit in the process, and starting how many of them start now.
	waiting, starting int
	status            Status
}

func (x *exchange) read(asks []Ask) error {
	var keys []Key
	for _, ask := range asks {
		for key := range ask.keys {
			if x.byKey[key] == nil {
				x.byKey[key] = &draft{status: Granted}
				x.drafts = append(x.drafts, x.byKey[key])
				keys = append(keys, key)
			}
		}
	}
	rows, now, err := x.table.Read(keys)
	if err != nil {
		return err
	}
	x.now = now
	for i, d := range x.drafts {
		d.Row = rows[i]
	}
	return nil
}

func (x *exchange) answer(ask Ask) Grant {
	for key := range ask.keys {
		if err := x.byKey[key].Err; err != nil {
			x.damaged = err
			return Grant{Status: Failed}
		}
	}
	if ask.IsRate() {
		return x.answerRates(ask)
	}
	d := x.byKey[ask.Key]
	ask.Limit = ask.with(d.Setting)
	g, changed := d.lease(ask, x.me, x.now, x.table.Alive)
	g.Running = ask.Running
	d.changed, d.waiting, d.starting = changed, ask.Waiting, g.Permits-ask.Keep
	return g
}

func (x *exchange) answerRates(ask Ask) Grant {
	rates, before := make([]rate, len(ask.Rates)), make([]Ledger, len(ask.Rates))
	for i, r := range ask.Rates {
		d := x.byKey[r.Key]
		rates[i], before[i] = rate{&d.Ledger, r.with(d.Setting), x.now.UnixNano()}, d.Ledger
	}
	g := reserve(ask, rates)
	widest := x.byKey[ask.Rates[len(rates)-1].Key]
	for i, r := range ask.Rates {
		d := x.byKey[r.Key]
		// Starts are given back only once, so their return must not depend on another row.
		if d != widest && g.Permits > 0 && ask.Unused == 0 && !d.changed {
			d.Lead = &widest.Row
		}
		d.changed = d.changed || g.Permits > 0 || d.Next != before[i].Next || !slices.Equal(d.Gaps, before[i].Gaps)
		d.waiting = r.Waiting
		if g.Wait <= 0 {
			d.starting += g.Permits
		}
	}
	return g
}

// write stores the drafts that are worth it, and sets their statuses.
func (x *exchange) write() error {
	var rows []Row
	var written []*draft
	for _, d := range x.drafts {
		if d.Err != nil {
			continue
		}
		mustStay := d.Aging && len(d.Accounts) > 0
		if d.noteQueue(max(0, d.waiting-d.starting), x.me, x.now, x.table.Alive, d.changed) || mustStay {
			rows, written = append(rows, d.Row), append(written, d)
		}
	}
	if len(rows) == 0 {
		return nil
	}
	won, err := x.table.Swap(rows)
	for i, d := range written {
		if err != nil {
			d.status = Failed
		} else if !won[i] {
			d.status = Raced
		}
	}
	return err
}

// storedPart returns the rates at which the block of a grant was stored, each with its receipt.
func (x *exchange) storedPart(g Grant, ask Ask) (stored []RateAsk) {
	for i, r := range ask.Rates {
		if g.Permits > 0 && x.byKey[r.Key].status == Granted {
			r.Receipt = g.Rates[i].Receipt
			stored = append(stored, r)
		}
	}
	return stored
}
