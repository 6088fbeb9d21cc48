//go:build extra

package monitor_test

import (
	"fmt"
	"testing"
)

func TestManyFailedJobsRankAboveFewParkedOnes(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.failWithInput()
		for _, failure := range []string{"fraud", "timeout", "refused"} {
			p.send("parks", failure, failure)
		}
		for i := range 2 {
			p.send("fails", fmt.Sprint("f", i), "bounced")
		}
		for _, address := range []string{"", "?errors=all"} {
			wants(t, rowOfErrors.FindString(p.get(address)), "bounced")
		}
	})
}
