package store

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strconv"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// To enqueue is to send an event to a new id. Its key counts within its definition and its prefix: see receipt.go in package plan.
// An event with a claim has no key, and its id may have been used before: see claim.go.

// Receipt is the result of enqueuing a job or a workflow run. Package fleet exports it as
// fleet.Receipt.
type Receipt struct {
	// ID is the id of the job or run. For a duplicate, it is the id of the earlier one.
	ID string
	// Duplicate reports that nothing was enqueued, because an earlier job or run has the same key
	// (fleet.Once) or subject (fleet.For).
	Duplicate bool
}

func receiptFor(own, holder string) Receipt { return Receipt{ID: holder, Duplicate: holder != own} }

// setEnqueueKey adds a deduplication key to w, which sends one event. The key's scope is the definition and the prefix
// that start names. A prefix that its id has only inherited does not count.
func (s *Store) setEnqueueKey(w *plan.Write, key string, start *Event) {
	e := &w.Plain.Sends[0]
	scope := strconv.Quote(e.Definition)
	var prefix string
	_, _ = start.Meta.Get(inboxrow.PrefixKey, &prefix) // Its sender has set a text.
	if prefix != "" {
		scope += strconv.Quote(prefix)
	}
	w.ID = plan.DefinitionKey(plan.DigestOfKey(scope, key))
	w.Token, w.SecondToken = plan.OnceTokens(clock.Now(s.eng), w.ID)
	w.ID = "~" + w.ID // As an ordering key, this keeps two writes with one key out of the same transaction.
}

// PrepareEnqueue is [Store.PrepareSend] for an event to a new id. The key may be "".
func (b bridge) PrepareEnqueue(key string, e Send) (*Write, error) {
	if e.hasClaim() {
		return b.s.prepareClaim(e)
	}
	w, err := b.s.PrepareSend(e)
	if err == nil && key != "" {
		b.s.setEnqueueKey(&w.encoded, key, &e.Event)
	}
	return w, err
}

// Receipt returns the receipt of an applied write from PrepareEnqueue.
func (bridge) Receipt(w *Write) Receipt {
	own := w.encoded.Plain.Sends[0].ID
	if w.encoded.IsClaim() {
		return Receipt{ID: own, Duplicate: !w.encoded.Won}
	}
	return receiptFor(own, cmp.Or(w.encoded.Holder, own))
}

// enqueueWithin returns the statements of [plan.EnqueueWithin], and the key under which they return the receipt.
func (s *Store) enqueueWithin(key string, e Send, mark string) ([]engine.Statement, string, error) {
	rows, _, err := s.limits.encodeSends(nil, []Send{e})
	if err != nil {
		return nil, "", err
	}
	w := &plan.Write{Kind: plan.KindSend, Plain: &plan.Plain{Sends: rows}}
	s.setEnqueueKey(w, key, &e.Event)
	return plan.EnqueueWithin(w, s.traits.Dialect, s.sendTables, mark), w.OnceKey(), nil
}

// EnqueueStatements is [Store.SendStatements] for an event to a new id. receipt finds its receipt among any results.
func (b bridge) EnqueueStatements(key string, e Send) (stmts []engine.Statement, receipt func([]engine.Result) (Receipt, error), err error) {
	if e.hasClaim() {
		return b.s.claimStatements(e)
	}
	stmts, stored, err := b.s.enqueueWithin(cmp.Or(key, ids.Random()), e, "?")
	if err != nil {
		return nil, nil, err
	}
	if b.s.traits.Dialect == engine.PostgreSQL {
		stmts = append(stmts, stmts[0]) // The first may only wait for another sender of the key.
	}
	if n, ok := b.s.eng.(engine.Notifier); ok {
		stmts = append(stmts, n.Notification(InboxChannel))
	}
	return stmts, func(results []engine.Result) (Receipt, error) {
		holder := ""
		plan.VisitReceipts(results, func(key, id string) {
			if key == stored {
				holder = id
			}
		})
		if holder == "" {
			return Receipt{}, errNoReceipt()
		}
		return receiptFor(e.ExecutionID, holder), nil
	}, nil
}

func errNoReceipt() error {
	return &InvalidError{Field: "results", Reason: "do not include the results of the enqueue statements; pass all results of the request"}
}

// EnqueueTx is [Store.SendTx] for an event to a new id.
func (b bridge) EnqueueTx(ctx context.Context, tx engine.Execer, key string, e Send) (Receipt, error) {
	s := b.s
	if e.hasClaim() {
		return s.claimTx(ctx, tx, e)
	}
	if key == "" {
		if err := s.SendTx(ctx, tx, "", e); err != nil {
			return Receipt{}, err
		}
		return Receipt{ID: e.ExecutionID}, nil
	}
	if err := s.checkTx(tx); err != nil {
		return Receipt{}, err
	}
	reader, err := readerOf(tx)
	if err != nil {
		return Receipt{}, err
	}
	stmts, _, err := s.enqueueWithin(key, e, s.txMark())
	if err != nil {
		return Receipt{}, err
	}
	if err := s.requireTransaction(ctx, tx); err != nil {
		return Receipt{}, err
	}
	holder, err := runForHolder(ctx, tx, reader, stmts)
	if err != nil {
		return Receipt{}, fmt.Errorf("enqueue for %.200q in a transaction: %w", e.DefinitionID, explainDeadlock(err))
	}
	s.sentWithin(ctx, tx)
	return receiptFor(e.ExecutionID, holder), nil
}

// runForHolder runs the statements of [plan.EnqueueWithin], and returns the id that holds their key.
func runForHolder(ctx context.Context, tx engine.Execer, reader textReader, stmts []engine.Statement) (string, error) {
	last := stmts[len(stmts)-1]
	for _, st := range stmts[:len(stmts)-1] {
		if _, err := tx.ExecContext(ctx, st.SQL, driverArgs(st)...); err != nil {
			return "", err
		}
	}
	// The second try sees the sender for whom the first has waited, unless that one's job is deleted just then.
	const tries = 3
	for range tries {
		texts, err := reader.QueryTexts(ctx, last.SQL, driverArgs(last)...)
		if err != nil {
			return "", err
		}
		for _, text := range texts {
			if _, id, ok := plan.ParseReceipt(text); ok {
				return id, nil
			}
		}
	}
	return "", errors.New("the key is taken, but the database returns no receipt for it")
}

// textReader returns the only column of a statement's rows. The result of postgres.Pgx is one.
type textReader interface {
	QueryTexts(ctx context.Context, query string, args ...any) ([]string, error)
}

type sqlQuerier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

func readerOf(tx engine.Execer) (textReader, error) {
	switch tx := tx.(type) {
	case textReader:
		return tx, nil
	case sqlQuerier:
		return sqlReader{tx}, nil
	}
	return nil, &InvalidError{Field: "tx", Reason: fmt.Sprintf("is a %T without QueryContext, which is needed to enqueue with Once", tx)}
}

type sqlReader struct{ tx sqlQuerier }

func (r sqlReader) QueryTexts(ctx context.Context, query string, args ...any) (texts []string, _ error) {
	rows, err := r.tx.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var text string
		if err := rows.Scan(&text); err != nil {
			return nil, err
		}
		texts = append(texts, text)
	}
	return texts, rows.Err()
}
