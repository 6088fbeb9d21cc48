package client_test

import (
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/nature"
)

func TestOptionsDeclareTheirReadCosts(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		for want, option := range map[nature.ReadCosts]client.Option{
			{}:                     nil,
			{AreRateLimited: true}: client.WithRateLimit(50, 10),
		} {
			if got := nature.ReadCostsOf(open(t, c, option)); got != want {
				t.Errorf("got %+v, want %+v", got, want)
			}
		}
	})
}
