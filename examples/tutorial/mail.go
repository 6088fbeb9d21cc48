package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
)

// Mail is the input of the job.
type Mail struct{ To, Text string }

// MailJob takes a Mail, and has no result.
type MailJob = fleet.Method[Mail, struct{}]

// Mailer is your mail service. It ignores a second request with the same key.
type Mailer func(ctx context.Context, key string, m Mail) error

func defineMail(f *fleet.Fleet, send Mailer) *MailJob {
	return fleet.Job(f, "mail", func(ctx context.Context, m Mail) (struct{}, error) {
		if !strings.Contains(m.To, "@") {
			return struct{}{}, fleet.Permanent(fmt.Errorf("%q is no address", m.To))
		}
		return struct{}{}, send(ctx, fleet.Current(ctx).Key, m)
	}, fleet.WithLimit(fleet.Limit{Running: 5, By: tenantOf}))
}

// tenantOf returns "acme" for every id that begins with "acme/".
func tenantOf(id string) string {
	tenant, _, _ := strings.Cut(id, "/")
	return tenant
}

// Payment is what the webhook brings, at times more than once.
type Payment struct{ Tenant, Number, Customer string }

func thank(ctx context.Context, mail *MailJob, p Payment) (fleet.Receipt, error) {
	thanks := Mail{p.Customer, "thank you"}
	return mail.Enqueue(ctx, thanks, fleet.Under(p.Tenant+"/"), fleet.Once(p.Number)).Await(ctx)
}
