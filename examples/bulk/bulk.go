package main

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
)

const (
	bundleSize = 500
	// bundleTime is what the mails of a bundle may take together. Those that are left go on as ordinary jobs.
	bundleTime = 10 * time.Second
)

// deliveredTable is the application's record, and the only one that a mail has unless it has failed in its bundle.
const deliveredTable = "CREATE TABLE IF NOT EXISTS delivered(mail BIGINT PRIMARY KEY)"

// Mail is one small job.
type Mail struct {
	ID int64
	To string
}

// Mailer delivers mails in bundles.
type Mailer struct {
	deliver func(context.Context, Mail) error
	bundle  *fleet.Method[[]Mail, struct{}]
	single  *fleet.Method[Mail, struct{}]
}

// NewMailer adds the definitions to a fleet. deliver may be called again for a mail that it has delivered, so
// it should use the mail's ID as an idempotency key.
func NewMailer(f *fleet.Fleet, deliver func(context.Context, Mail) error) *Mailer {
	m := &Mailer{deliver: deliver}
	retention := fleet.WithRetention(24*time.Hour, 0)
	m.bundle = fleet.Job(f, "bundle", m.runBundle, retention)
	m.single = fleet.Job(f, "mail", m.runSingle, retention)
	return m
}

// Send returns once the mails are stored. After an error some bundles may be stored and others not. Then call it
// again with the same mails in the same order: for 24 hours, no bundle is stored twice.
func (m *Mailer) Send(ctx context.Context, mails []Mail) error {
	var stored []*actor.DoneFuture
	for bundle := range slices.Chunk(mails, bundleSize) {
		stored = append(stored, m.bundle.Send(ctx, bundleID(bundle), bundle, fleet.Once("send")))
	}
	_, err := actor.AwaitAll(ctx, stored...)
	return err
}

// bundleID depends on all the mails, so that no other bundle is taken for a repetition of this one.
func bundleID(bundle []Mail) string {
	return fmt.Sprintf("bundle/%x", sha256.Sum256(fmt.Appendf(nil, "%#v", bundle)))
}

// runBundle tries each mail once. One commit then ends the bundle, records the mails that were delivered, and sends
// the others on. So at any time a mail is in exactly one place: its bundle, a job of its own, or the table.
func (m *Mailer) runBundle(ctx context.Context, mails []Mail) (struct{}, error) {
	// Deliveries get a context that ends with the bundle's, and has none of its values. Otherwise all would have the
	// same key, and what one has asked of fleet.Exec would be committed even if that one then fails.
	limited, cancel := context.WithTimeout(context.Background(), bundleTime)
	defer cancel()
	stop := context.AfterFunc(ctx, cancel)
	defer stop()
	var delivered []Mail
	for _, mail := range mails {
		if ctx.Err() == nil && m.try(limited, mail) {
			delivered = append(delivered, mail)
			continue
		}
		// The mails of a bundle that is cancelled must not live on as jobs.
		if err := ctx.Err(); err != nil {
			return struct{}{}, err
		}
		if _, err := fleet.EnqueueTo(ctx, m.single, mail, fleet.For(fmt.Sprint(mail.ID))); err != nil {
			return struct{}{}, err
		}
	}
	return struct{}{}, record(ctx, delivered...)
}

// try reports whether a mail was delivered. It drops an error or a panic, which would make the whole bundle run
// again. If the trouble lasts, the mail's own job meets it too, and reports it.
func (m *Mailer) try(ctx context.Context, mail Mail) (ok bool) {
	defer func() { _ = recover() }()
	return ctx.Err() == nil && m.deliver(ctx, mail) == nil
}

// runSingle is an ordinary job: it is retried, can be listed and cancelled, and is parked if it fails for good.
func (m *Mailer) runSingle(ctx context.Context, mail Mail) (struct{}, error) {
	if err := m.deliver(ctx, mail); err != nil {
		return struct{}{}, err
	}
	return struct{}{}, record(ctx, mail)
}

// record adds one statement to the job's commit, with a row for each mail. A row that exists is no error, since the
// database would refuse the whole bundle for it.
func record(ctx context.Context, mails ...Mail) error {
	if len(mails) == 0 {
		return nil
	}
	ids := make([]any, len(mails))
	for i, mail := range mails {
		ids[i] = mail.ID
	}
	rows := "(?)" + strings.Repeat(",(?)", len(mails)-1)
	return fleet.Exec(ctx, "INSERT INTO delivered(mail) VALUES "+rows+" ON CONFLICT DO NOTHING", ids...)
}
