package cleanup

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// This file keeps the Once keys of unfinished work from expiring: see once_renewal.go in package plan. It goes through
// that work and not through the keys, since most keys are those of work that has finished.

const (
	// RenewalPage is for how many events or runs the keys are renewed at once.
	RenewalPage = 200
	// maxLinks bounds what one execution holds, since a run may never end. That is room for a thousand keys.
	maxLinks = 3000
)

// KeyRenewal is one renewal.
type KeyRenewal struct {
	db      DB
	renewal plan.Renewal
	// periods are those that have tokens to renew. There are several if the last renewal was missed.
	periods []int64
}

// BeginRenewal returns nil if no key could need a renewal.
func BeginRenewal(ctx context.Context, db DB, renewal plan.Renewal) (*KeyRenewal, error) {
	r := &KeyRenewal{db: db.Throttled(usualShare), renewal: renewal}
	for from := int64(0); from < int64(renewal); {
		rows, err := db.AllRows(ctx, firstTokens(renewal.Pending(from), 1))
		if err != nil {
			return nil, fmt.Errorf("look for keys: %w", err)
		}
		if len(rows) == 0 {
			break
		}
		period := max(plan.PeriodOf(rows[0].Text(0)), from)
		r.periods, from = append(r.periods, period), period+1
	}
	if len(r.periods) == 0 {
		return nil, nil
	}
	return r, nil
}

func firstTokens(in plan.Tokens, limit int64) engine.Statement {
	from, to := tokens(in)
	return engine.Statement{Name: "keys to renew", SQL: keys.first("token AS token", "<"), Args: []engine.Value{from, to, engine.Int(limit)}}
}

// OfEvents renews the keys of the events that wait.
// Call it before [KeyRenewal.OfRuns], since a start may become a run meanwhile.
func (r *KeyRenewal) OfEvents(ctx context.Context) error {
	d := r.db.Engine.Traits().Dialect
	key := `CASE WHEN ` + facts.SQLHas(d, "q.event", "meta", plan.HeldKey) + ` THEN ` + facts.SQLText(d, "q.event", "meta", plan.HeldKey) + ` END`
	page := `SELECT q.seq AS seq,q.execution_id AS id,` + key + ` AS held,CASE WHEN ` + facts.SQLIsStart(d, "q") + ` THEN 1 ELSE 0 END AS starts` +
		` FROM quorate_inbox q` + query.NoSortOn(d) + ` WHERE q.seq<?1 ORDER BY q.seq DESC LIMIT ?2`
	before := int64(1 << 62) // It goes backwards, so that new events cannot keep it from ending.
	return r.inPages(ctx, "events", func() (holders []holder, more bool, _ error) {
		rows, err := r.db.Rows(ctx, "events with keys", page, engine.Int(before), engine.Int(RenewalPage))
		for _, row := range rows {
			before = row.Int(0)
			if held := row.Text(2); held != "" {
				holders = append(holders, holder{id: row.Text(1), key: held})
			} else if row.Int(3) == 1 {
				holders = append(holders, holder{id: row.Text(1), onlyWithoutKinds: true})
			}
		}
		return holders, len(rows) == RenewalPage, err
	})
}

// OfRuns renews all keys of the unfinished runs of a workflow. next returns their ids, page by page.
func (r *KeyRenewal) OfRuns(ctx context.Context, workflow string, next func() (ids []string, more bool, _ error)) error {
	return r.inPages(ctx, "runs of "+workflow, func() (holders []holder, more bool, _ error) {
		ids, more, err := next()
		for _, id := range ids {
			holders = append(holders, holder{id: id})
		}
		return holders, more, err
	})
}

// holder is unfinished work.
type holder struct {
	id string
	// key is the one that it holds, or "" for all of its id.
	key string
	// onlyWithoutKinds is for a start that does not name its key: see [plan.WithoutKinds].
	onlyWithoutKinds bool
}

// inPages renews the keys of all holders in a scope. If they take several pages, it leaves a note that spares other
// processes the work.
func (r *KeyRenewal) inPages(ctx context.Context, scope string, next func() (_ []holder, more bool, _ error)) error {
	note := r.renewal.Note(scope)
	for page := 1; ; page++ {
		holders, more, err := next()
		if err == nil {
			err = r.renew(ctx, holders)
		}
		if err == nil && !more && page > 1 {
			_, err = r.db.Exec(ctx, []engine.Statement{{Name: "sent", SQL: storeNote, Args: []engine.Value{engine.Text(note)}}})
		}
		var notes []query.Row
		if err == nil && more {
			notes, err = r.db.AllRows(ctx, firstTokens(plan.Tokens{From: note, To: note + "g"}, 1))
		}
		if err != nil {
			return fmt.Errorf("renew the keys of %s: %w", scope, err)
		}
		if !more || len(notes) > 0 {
			return nil
		}
	}
}

const storeNote = `INSERT INTO quorate_sent(token) VALUES (?) ON CONFLICT(token) DO NOTHING`

func (r *KeyRenewal) renew(ctx context.Context, holders []holder) error {
	if len(holders) == 0 {
		return nil
	}
	for _, period := range r.periods {
		var reads []engine.Statement
		for _, h := range holders {
			reads = append(reads, firstTokens(plan.LinksIn(period, h.id, h.key), maxLinks))
		}
		results, err := r.db.Query(ctx, reads)
		if err != nil {
			return err
		}
		rows := plan.Rows{Text: plan.RenewTokens}
		for i, h := range holders {
			for _, link := range h.heldAmong(query.RowsOf(results[i])) {
				rows.Args = append(rows.Args, r.renewal.Rows(link)...)
			}
			// The tokens of one key must be stored together, so a transaction ends only between holders.
			if isLast := i == len(holders)-1; rows.Len() >= maxSweep || isLast && rows.Len() > 0 {
				if _, err := r.db.Exec(ctx, rows.Emit(nil, new(r.db.Engine.Traits()))); err != nil {
					return err
				}
				rows.Args = nil
			}
		}
	}
	return nil
}

// heldAmong returns the links of the holder's keys.
func (h holder) heldAmong(rows []query.Row) (links []string) {
	for _, row := range rows {
		links = append(links, row.Text(0))
	}
	if len(links) == maxLinks {
		links = plan.WithoutLastKey(links)
	}
	if h.onlyWithoutKinds {
		return plan.WithoutKinds(links)
	}
	return links
}
