//go:build extra

package cli

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/errortext"
)

func TestErrorsThatDifferInALaterLineAreCountedApart(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "parks", func(ctx context.Context, _ struct{}) (int, error) {
				if fleet.Current(ctx).ID == "parks/0" {
					return 0, fleet.Permanent(errors.New("gw\nfraud"))
				}
				return 0, fleet.Permanent(errors.New("gw\ntimeout"))
			})
		})
		s.start("parks", "parks/", 3)
		time.Sleep(2 * time.Second)
		filter := errortext.Name("gw\ntimeout")
		s.cli("parked -by error", `2 +parks +gw … timeout`, `1 +parks +gw … fraud`, `-error .gw … timeout \[`)
		s.cli("parked -error "+strings.ReplaceAll(filter, " ", "_"), "parks/1", "parks/2", "!parks/0")
		s.cli("parked -error gw", "parks/0", "parks/1", "parks/2")
	})
}
