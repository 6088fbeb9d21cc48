package lifecycle

import (
	"testing"
	"time"

	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

func TestStateOfJob(t *testing.T) {
	now := time.Now()
	later, earlier := now.Add(time.Hour), now.Add(-time.Hour)
	note := inboxrow.Note(earlier, 7, "host")
	for name, c := range map[string]struct {
		start store.InboxEntry
		want  JobState
	}{
		"due":                  {store.InboxEntry{}, JobQueued},
		"due since":            {store.InboxEntry{Send: store.Send{At: earlier}}, JobQueued},
		"due later":            {store.InboxEntry{Send: store.Send{At: later}}, JobScheduled},
		"put off":              {store.InboxEntry{RetryAt: later}, JobScheduled},
		"in backoff":           {store.InboxEntry{Attempts: 1, RetryAt: later}, JobRetrying},
		"after its backoff":    {store.InboxEntry{Attempts: 1, RetryAt: earlier}, JobRetrying},
		"second attempt":       {store.InboxEntry{Attempts: 1, Error: "down\n" + inboxrow.Vouched(note, now)}, JobRunning},
		"hung":                 {store.InboxEntry{Error: inboxrow.Hung(note)}, JobRunning},
		"its process has died": {store.InboxEntry{Error: inboxrow.Vouched(note, earlier)}, JobQueued},
		"parked":               {store.InboxEntry{Attempts: 25, Parked: true}, JobParked},
	} {
		if got := StateOfJob(&store.Execution{Status: store.StatusDone}, &c.start, now); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
	for status, want := range map[store.Status]JobState{store.StatusDone: JobDone, store.StatusFailed: JobFailed, store.StatusCancelled: JobCancelled} {
		x := record.New("job", "j")
		record.End(x, status, "", "")
		if got := StateOfJob(x, nil, now); got != want {
			t.Errorf("%s: %s, want %s", status, got, want)
		}
	}
}
