//go:build extra

package cli

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestAFilterKeepsTheCodesOfItsRow(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.On(fleet.Define[struct{}](f, "order"), fleet.Start, func(ctx context.Context, step *fleet.Step[struct{}], _ struct{}) error {
				var n int
				_, err := fmt.Sscanf(fleet.Current(ctx).ID, "x/%d", &n)
				s.must(err)
				failure := fmt.Errorf("Auftrag %d: Fehler %d", n, 20+min(n%3, 1))
				if n < 10 {
					return fleet.Permanent(failure)
				}
				step.Fail(failure)
				return nil
			})
		})
		s.start("order", "x/", 19)
		time.Sleep(time.Minute)
		s.cli("parked -by error", `6 +order +Auftrag \d: Fehler 21`, `4 +order +Auftrag \d: Fehler 20`, `-error 'Auftrag #: Fehler 21 \[\w+\] \[codes 2\]'`)
		s.cli("list -by error -status failed", `6 +Auftrag \d+: Fehler 21 \[codes 2\]`, `3 +Auftrag \d+: Fehler 20 \[codes 2\]`)
		s.cli("discard -yes -error Auftrag_1:_Fehler_20_[codes_2]", "1 × Auftrag 3: Fehler 20", "!Fehler 21", "4 events")
		s.cli("delete -yes -status failed -error Auftrag_1:_Fehler_20_[codes_2]", "1 × Auftrag 12: Fehler 20", "!Fehler 21", "3 executions")
	})
}
