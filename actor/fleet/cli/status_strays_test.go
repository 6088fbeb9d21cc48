//go:build extra

package cli

import (
	"testing"
	"time"
)

func TestStatusLeadsToStraysBesideParkedJobs(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(s.checkout())
		s.waiting("order", 1, 0, "refused")
		s.cli("status", "quorate jobs -state parked -definition order")

		s.start("order", "order/", 1)
		_, err := s.fleet.Send(s.Context(), "order", "order/0", "paid", map[string]int{"amount": 42}).Await(s.Context())
		s.must(err)
		time.Sleep(5 * time.Second)
		s.cli("status", "2 events parked +quorate parked -by error -definition order")
		s.cli("parked -by error -definition order", "refused", "has finished")
		s.cli("parked -json", `"amount":42`)
	})
}
