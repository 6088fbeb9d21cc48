package main

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

var tenants = []string{"acme", "globex"}

func defineReports(f *fleet.Fleet, mail *MailJob) {
	fleet.Periodic(f, "reports", "0 3 * * *", func(ctx context.Context, tick time.Time) error {
		for _, tenant := range tenants {
			report := Mail{tenant + "@example.com", "your report of " + tick.Format(time.DateOnly)}
			if _, err := fleet.EnqueueTo(ctx, mail, report, fleet.Under(tenant+"/")); err != nil {
				return err
			}
		}
		return nil
	}, fleet.WithHistory(30))
}
