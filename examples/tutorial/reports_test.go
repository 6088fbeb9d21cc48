//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestEachTenantGetsAReportEachNight(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		defineReports(f.Fleet, defineMail(f.Fleet, printMail))
		f.Advance(2 * day)
		for _, tenant := range tenants {
			sent, err := f.Jobs(t.Context(), fleet.JobQuery{Prefix: tenant + "/", States: []fleet.JobState{fleet.JobDone}})
			if len(sent.Jobs) != 2 {
				t.Errorf("%s has %d reports after two nights: %v", tenant, len(sent.Jobs), err)
			}
		}
	}, options...)
}
