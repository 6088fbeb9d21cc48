//go:build extra

package cli

import (
	"slices"
	"strings"
	"testing"
)

func TestHelpDescribesEachCommandOnce(t *testing.T) {
	overview := do(t, "", "", 0, "help")
	more := do(t, "", "", 0, "help", "more")
	for _, k := range commands {
		if n := strings.Count(overview+more, " "+k.does+"\n"); n != 1 {
			t.Errorf("the help describes %s %d times", k.name, n)
		}
	}
}

func TestHelpTeachesOneWayToRetryAndOneToRemove(t *testing.T) {
	overview := do(t, "", "", 0, "help")
	var described []string
	for _, name := range []string{"mend", "replay", "retry", "retry-step", "resume", "restart", "discard", "delete", "purge", "erase"} {
		if strings.Contains(overview, "\n  "+name+" ") {
			described = append(described, name)
		}
	}
	if want := []string{"retry", "delete"}; !slices.Equal(described, want) {
		t.Errorf("the overview describes %v, want %v", described, want)
	}
}

func TestGuessesGetAHint(t *testing.T) {
	inShop(t, func(s *shop) {
		s.cli("run mail", "quorate enqueue")
		s.cli("queues", `"status"`)
		s.cli("cron", `"schedules"`)
		s.cli("rerun", "quorate jobs -id ID -rerun")
		s.cli("dead", "quorate jobs -state parked,failed")
		s.cli("jobs -kind mail", `"-definition"`)
	})
}
