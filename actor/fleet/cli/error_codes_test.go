//go:build extra

package cli

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestErrorsShareARowOnlyIfTheyHaveManyTexts(t *testing.T) {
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
		s.cli("parked -by error", `10 +order +Auftrag #: Fehler #`, `-error 'Auftrag #: Fehler #'`)
		s.cli("parked -by error -error Auftrag_#:_Fehler_#", `1 +order +Auftrag 3: Fehler 20`)
		s.cli("list -by error -status failed", `9 +Auftrag #: Fehler #`)
		s.cli("discard -yes -error Auftrag_3:_Fehler_20", "1 event")
		s.cli("discard -yes -error Auftrag_#:_Fehler_20", "1 × Auftrag 6: Fehler 20", "!Fehler 21", "3 events")
		s.cli("delete -yes -status failed -error Auftrag_#:_Fehler_20", "1 × Auftrag 12: Fehler 20", "!Fehler 21", "3 executions")
	})
}
