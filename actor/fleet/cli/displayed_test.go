package cli

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestAStatusSelectsWhatTheListDisplays(t *testing.T) {
	inShop(t, func(s *shop) {
		release := make(chan struct{})
		defer close(release)
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "slow", func(context.Context, struct{}) (int, error) { <-release; return 0, nil }, fleet.WithConcurrency(1))
		})
		s.start("slow", "first/", 1)
		s.start("slow", "second/", 1)
		s.cli("list -status running", `first/0 +slow +running`, "!second")
		s.cli("list -status queued", `second/0 +slow +queued`, "!first")
		s.cli("cancel -status running", "add -waiting", "no such execution")
		s.cli("delete -status queued", "Deleted: 1 execution")
		s.cli("jobs", `first/0 +slow +running`, "!second")
	})
}

func TestErrorsWithoutSpacesAreCountedApart(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			for name, opts := range map[string][]fleet.Option{"parks": nil, "fails": {fleet.WithoutParking()}} {
				fleet.Job(f, name, func(ctx context.Context, _ struct{}) (int, error) {
					if fleet.Current(ctx).ID == name+"/0" {
						return 0, fleet.Permanent(errors.New("订单200疑似欺诈已被拒绝"))
					}
					return 0, fleet.Permanent(errors.New("订单100支付网关超时"))
				}, opts...)
			}
		})
		s.start("parks", "parks/", 3)
		s.start("fails", "fails/", 3)
		time.Sleep(2 * time.Second)
		s.cli("list -by error", `4 +订单100支付网关超时`, `2 +订单200疑似欺诈已被拒绝`)
		s.cli("list -error 订单300疑似欺诈已被拒绝", "parks/0", "fails/0", "!/1")
		s.cli("parked -by error", "超时", "拒绝")
	})
}
