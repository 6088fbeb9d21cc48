package store

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/migration"
)

// The migration back to the previous release (stepDown) is refused while there are workflow runs that release 0.3
// cannot go on with. Release 0.4 marks only some of those runs, so the conditions below search the text of the
// journals. An entry is in a row of quorate_journal, or, with the other latest entries, in the execution's data. In the
// data a pattern can match across entries, which errs on the side of a refusal.

const (
	isUnfinished = `rtrim(quorate_list,'+') IN ('RUNNING','SUSPENDED') AND data LIKE '%"quorate_workflow":%'`
	failedEntry  = `"state":"failed"`

	// A mend repeats the step that the run has failed at. It replays how the run has handled any other failure.
	isMendable      = `rtrim(quorate_list,'+')='FAILED' AND data LIKE '%"retry_from":%'`
	failuresInData  = `(length(data)-length(replace(data,'` + failedEntry + `','')))/length('` + failedEntry + `')`
	failuresInRows  = `(SELECT count(*) FROM quorate_journal j WHERE j.execution_id=executions.id AND j.data LIKE '%` + failedEntry + `%')`
	replaysAFailure = `(` + isUnfinished + ` OR ` + isMendable + ` AND ` + failuresInData + `+` + failuresInRows + `>1)`
)

// hasEntry is the condition that a run has an entry with a pattern in it.
func hasEntry(pattern string) string {
	like := ` LIKE '%` + pattern + `%'`
	return `(data` + like + ` OR EXISTS(SELECT 1 FROM quorate_journal j WHERE j.execution_id=executions.id AND j.data` + like + `))`
}

var runObstacles = []migration.Obstacle{
	runObstacle(isUnfinished+` AND data LIKE '%"`+inboxrow.RunFormat+`":%'`,
		"a call, an answer, an Exec, a Publish, a cancelled future or a key that NextKey has promised across a wait, which the previous release cannot go on with; let them finish, or terminate them"),
	runObstacle(replaysAFailure+` AND `+hasEntry(failedEntry+`%"typed":[{"type":`),
		"an error that errors.As finds here and not in the previous release, so that they could take another branch as well; let them finish, or terminate them, and mend or delete those that have failed"),
	runObstacle(isUnfinished+` AND `+hasEntry(`#change","kind":"change"%"missed":true,"value":true`),
		"a marker that code without it has gone past, so that the previous release could take the other branch as well; resume them where the code has the marker, or let them finish"),
	runObstacle(isUnfinished+` AND `+hasEntry(`"kind":"undo"%"final":true`),
		"a Finally, which the previous release would skip; let them finish, or terminate them"),
}

func runObstacle(where, with string) migration.Obstacle {
	return migration.Obstacle{Table: "executions", Name: "id", Where: where, What: "runs of workflows with " + with}
}
