package cli

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

func (c *call) showStream(in *fleet.Inspection) {
	if len(in.Stream) == 0 {
		return
	}
	fmt.Fprintln(c.out, "\nStream (the latest entries, up to 20)")
	t := newTable("  ", "FROM", "ATTEMPT", "EMITTED", "DATA")
	for _, e := range in.Stream {
		t.add(line(words.Key(e.Key), 30), fmt.Sprintf("%.6s", e.Attempt), words.Ago(e.At), line(string(e.Data), 80))
	}
	t.print(c.out)
}
