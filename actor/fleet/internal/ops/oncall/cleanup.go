package oncall

import (
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

// Finding is something about clean-up that an operator should know.
type Finding struct {
	// Subject is a definition, or "database".
	Subject, What, Advice string
	// Alarm is unset for what may well be intended.
	Alarm bool
}

// retentionLate is more than a pass of retention takes, also beside a large backlog.
const retentionLate = 10 * time.Minute

// Cleanup returns the findings in a fleet's status.
func Cleanup(all []fleet.Status) []Finding {
	if len(all) == 0 {
		return nil
	}
	var found []Finding
	database := all[0].Cleanup
	if database.Error != "" {
		found = append(found, Finding{"database", "does not tell how clean-up stands", database.Error, false})
	}
	if database.Pinned != "" {
		found = append(found, Finding{"database", database.Pinned, "end it: until then the database grows and slows down", true})
	}
	if database.Unswept != "" {
		found = append(found, Finding{"database", "expired rows are not removed in time: " + database.Unswept, "run a worker, and see its log", true})
	}
	for _, s := range all {
		if late := s.Cleanup.RetentionLate; late > retentionLate {
			advice := "see the workers' log if this does not shrink"
			if s.Paused {
				advice = "retention stops while the definition is paused"
			} else if s.Processes == 0 {
				advice = "retention works only while a process runs the definition"
			}
			found = append(found, Finding{s.DefinitionID, "retention is behind by " + words.Short(late), advice, true})
		}
		if s.Cleanup.Kept.More {
			found = append(found, Finding{s.DefinitionID, "keeps " + words.Number(s.Cleanup.Kept, "finished execution") + " for good", "fleet.WithRetention removes them", false})
		}
	}
	return found
}
