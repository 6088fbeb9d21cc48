package cli

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

func (c *call) showCheckpoints(in *fleet.Inspection) {
	if len(in.Checkpoints) == 0 {
		return
	}
	fmt.Fprintln(c.out, "\nCheckpoints")
	t := newTable("  ", " SEQ", "NAME", "KIND", "STORED", " BYTES", "VALUE")
	for _, p := range in.Checkpoints {
		kind := "result"
		if p.Progress {
			kind = "progress"
		}
		t.add(fmt.Sprint(p.Seq), line(p.Name, 30), kind, words.Ago(p.StoredAt), fmt.Sprint(p.Size), line(p.Preview, 60))
	}
	t.print(c.out)
	if in.MoreCheckpoints > 0 {
		fmt.Fprintf(c.out, "  … and %d more\n", in.MoreCheckpoints)
	}
}
