package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

type limitedWork = func(ctx context.Context, s *fleet.Step[struct{}], _ struct{}) error

// defineRateLimited sends at most 20 text messages a second, however many processes run.
func defineRateLimited(f *fleet.Fleet, deliver limitedWork) *fleet.Definition[struct{}] {
	texts := fleet.Define[struct{}](f, "sms", fleet.WithLimit(fleet.Limit{Rate: 20, Per: time.Second}))
	fleet.On(texts, "run", deliver)
	return texts
}

// defineTenantLimited runs at most two reports of each tenant at a time. Their ids are like "acme/17".
func defineTenantLimited(f *fleet.Fleet, render limitedWork) *fleet.Definition[struct{}] {
	reports := fleet.Define[struct{}](f, "report", fleet.WithLimit(fleet.Limit{Running: 2, By: tenantOf}))
	fleet.On(reports, "run", render)
	return reports
}

// tenantOf returns "acme" for every id that begins with "acme/".
func tenantOf(id string) string {
	tenant, _, _ := strings.Cut(id, "/")
	return tenant
}

func init() {
	demos["rate-limit"] = limitDemo("sms", defineRateLimited)
	demos["tenant-limit"] = limitDemo("report", defineTenantLimited)
}

var limitedIDs = []string{"acme/1", "acme/2", "acme/3", "acme/4", "acme/5", "acme/6", "globex/1"}

func limitDemo(name string, define func(*fleet.Fleet, limitedWork) *fleet.Definition[struct{}]) demo {
	return func(ctx context.Context, f *fleet.Fleet, start func()) error {
		began := time.Now()
		d := define(f, func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			fmt.Printf("%4d ms  %s starts\n", time.Since(began).Milliseconds(), s.ID)
			time.Sleep(200 * time.Millisecond)
			s.Finish("done")
			return nil
		})
		for _, id := range limitedIDs {
			if _, err := f.Send(ctx, name, id, "run", nil).Await(ctx); err != nil {
				return err
			}
		}
		start()
		for _, id := range limitedIDs {
			if _, _, err := d.Wait(ctx, id, func(_ struct{}, x *store.Execution) bool { return x.Status.Finished() }); err != nil {
				return err
			}
		}
		return nil
	}
}
