//go:build extra

package joblist_test

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
)

func TestAnEllipsisStaysWithinOneText(t *testing.T) {
	inShop(t, func(t *testing.T, s shop) {
		s.start("mail", "order-7", mail{To: "ann@example.com", Fault: "park"})
		for _, search := range []string{"mail…full", `"mailbox is…full"`, "ann@exa...", "order…7"} {
			s.wants(joblist.Query{Search: search}, "order-7")
		}
		for _, search := range []string{"order…full", `"mailbox is…ann"`, "order...example"} {
			s.wants(joblist.Query{Search: search})
		}
	})
}
