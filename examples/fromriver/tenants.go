package fromriver

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// tenantOf returns "acme" for all ids that begin with "acme/". Ids without a prefix share the tenant "".
func tenantOf(id string) string {
	tenant, _, found := strings.Cut(id, "/")
	if !found {
		return ""
	}
	return tenant
}

// LimitPerTenant lets each tenant run two jobs at a time, across all processes and all jobs with this option.
func LimitPerTenant() fleet.Option {
	return fleet.WithLimit(fleet.Limit{Name: "tenants", Running: 2, By: tenantOf})
}

// PauseTenants snoozes the jobs of paused tenants. isPaused must read a setting that all processes share.
func PauseTenants(isPaused func(ctx context.Context, tenant string) bool) fleet.Option {
	return fleet.WithMiddleware(func(ctx context.Context, next func(context.Context) error) error {
		if isPaused(ctx, tenantOf(fleet.Current(ctx).ID)) {
			return fleet.Again(time.Minute)
		}
		return next(ctx)
	})
}

// PausableRate is a rate that no tenant should reach until ThrottleTenant lowers it.
func PausableRate() fleet.Option {
	return fleet.WithLimit(fleet.Limit{Name: "pause", Rate: 10_000, By: tenantOf})
}

// ThrottleTenant keeps a paused tenant's backlog from snoozing again and again. Call it when you pause or resume a tenant.
func ThrottleTenant(ctx context.Context, f *fleet.Fleet, tenant string, isPaused bool) error {
	if tenant == "" {
		return errors.New("the tenant is empty") // SetLimit would throttle all tenants.
	}
	if isPaused {
		return f.SetLimit(ctx, "pause", tenant, fleet.Limit{Rate: 1, Per: time.Hour})
	}
	return f.ResetLimit(ctx, "pause", tenant)
}
