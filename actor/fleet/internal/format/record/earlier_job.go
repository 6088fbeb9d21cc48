package record

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// An id has only one execution, so its next job replaces the finished one. If the finished job must be retained, the
// same commit moves it into a row of its own. The row's data is the part of the execution's JSON that describes the
// job, so SQL can read both in the same way.

// HasEndedAsJob reports whether x is a finished job with a stored [Job] record.
func HasEndedAsJob(x *store.Execution) bool { return x.Status.Finished() && x.History.Has(jobKey) }

// ReplaceJob completes c, which stores the next job of an id in place of the finished job stored. history is the number
// of jobs that the id retains, including the next one. It reports whether the stored job is retained.
//
// A cancelled job has done no work, so it does not remove a success. Without that, a retry or an undo could not tell that an
// input is outdated.
func ReplaceJob(c *store.Commit, stored *store.Execution, history int) (isRetained bool) {
	var row *plan.EarlierJob
	switch {
	case c.Execution.Status == store.StatusCancelled && stored.Status == store.StatusDone:
		row = RowOfJob(stored, max(history, 2))
	case stored.Status == store.StatusFailed, history > 1:
		row = RowOfJob(stored, history)
	}
	hidden.Of(c).EarlierJob = row
	return row != nil
}

// KeepNewerJob changes c, which cancels a single job, if the job stored is newer. That one then stays the id's execution,
// and the cancelled job goes to the history.
func KeepNewerJob(c *store.Commit, stored *store.Execution, history int) {
	if cancelled := c.Execution; wasSentBefore(cancelled, stored) {
		hidden.Of(c).EarlierJob = RowOfJob(cancelled, history)
		c.Execution, c.Labels = stored.Clone(), nil
	}
}

// HasOvertaken reports whether x is a finished job that is known to be newer than the job of start.
func HasOvertaken(x *store.Execution, start *store.Event) bool {
	job, _ := JobOf(x)
	return HasEndedAsJob(x) && !start.CreatedTime.IsZero() && start.CreatedTime.UnixMilli() < job.Sent
}

// wasSentBefore reports whether the finished job x is known to be older than the finished job other.
func wasSentBefore(x, other *store.Execution) bool {
	job, _ := JobOf(x)
	otherJob, _ := JobOf(other)
	return job.Sent != 0 && job.Sent < otherJob.Sent
}

// IsRetainedIfCancelled reports whether a job that is cancelled while it waits gets a row in its id's history.
func IsRetainedIfCancelled(start *store.Event, history int) bool {
	return history > 1 || MendsOf(start) > 0
}

// RowOfJob returns the row of a job in a history of that many jobs. It returns nil if x has no [Job] record.
func RowOfJob(x *store.Execution, history int) *plan.EarlierJob {
	if !HasEndedAsJob(x) {
		return nil
	}
	job := get[store.Object](x.History, jobKey)
	row := &plan.EarlierJob{
		Ending: plan.EndedDone, Finished: x.FinishedAt.UnixMicro(), Places: max(0, history-1),
		Parent: x.ParentID, Behalf: get[string](x.History, SendersParentKey),
	}
	if x.Status == store.StatusFailed {
		row.Ending = plan.EndedFailed
	}
	if key := get[string](job, "key"); key != "" {
		row.Key = IndexedKey(x.ID, key)
	}
	failure := `""`
	if x.Error != "" {
		failure = string(jsontext.AppendQuoted(nil, x.Error))
	}
	kept := `"` + jobKey + `":` + job.Raw()
	tenant := TenantOf(x) // A rerun needs it.
	if tenant.Prefix != "" {
		kept += `,"` + prefixKey + `":` + string(jsontext.AppendQuoted(nil, tenant.Prefix))
	}
	if tenant.IsOfSender {
		kept += `,"` + senderKey + `":true`
	}
	row.Data = `{"status":"` + string(x.Status) + `","error":` + failure + `,"context":` + x.Context.Raw() + `,"history":{` + kept + `}}`
	return row
}

// IndexedKey returns the digest by which a job is found in the history of an id. The key itself may come from another
// service, and be too long for an index.
func IndexedKey(id, key string) string {
	sum := sha256.Sum256([]byte(id + "\x00" + key))
	return hex.EncodeToString(sum[:16])
}

// ReadEarlierJob rebuilds an execution from the row of an earlier job. Only the fields that describe the job are set.
func ReadEarlierJob(definition, id string, finished time.Time, data string) (*store.Execution, error) {
	row, err := store.ParseObject(data)
	if err != nil {
		return nil, err
	}
	x := &store.Execution{
		ID: id, DefinitionID: definition, FinishedAt: finished, Status: store.Status(get[string](row, "status")), Error: get[string](row, "error"),
		Context: get[store.Object](row, "context"), History: get[store.Object](row, "history"),
	}
	if !HasEndedAsJob(x) {
		return nil, store.ErrInvalidData
	}
	return x, nil
}

// ErrorOfEarlierJob returns a failed job's error from the beginning of its row's data, and truncates the error where
// that text ends. The error is stored before the input, so a short prefix of the row is enough.
func ErrorOfEarlierJob(beginning string) string {
	const longestEscape = len(`\u0000`)
	_, quoted, _ := strings.Cut(beginning, `"error":`)
	for cut := range min(longestEscape, len(quoted)) {
		var failure string
		closed := quoted[:len(quoted)-cut] + `"`
		if json.NewDecoder(strings.NewReader(closed)).Decode(&failure) == nil {
			return failure
		}
	}
	return ""
}
