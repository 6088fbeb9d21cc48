package lifecycle

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

func TestStateOfJob(t *testing.T) {
	now := time.Now()
	later, earlier := now.Add(time.Hour), now.Add(-time.Hour)
	note := inboxrow.Note(earlier, 7, "host")
	for name, c := range map[string]struct {
		start store.InboxEntry
		want  jobrows.State
	}{
		"due":                  {store.InboxEntry{}, jobrows.Queued},
		"due since":            {store.InboxEntry{Send: store.Send{At: earlier}}, jobrows.Queued},
		"due later":            {store.InboxEntry{Send: store.Send{At: later}}, jobrows.Scheduled},
		"put off":              {store.InboxEntry{RetryAt: later}, jobrows.Scheduled},
		"in backoff":           {store.InboxEntry{Attempts: 1, RetryAt: later}, jobrows.Retrying},
		"after its backoff":    {store.InboxEntry{Attempts: 1, RetryAt: earlier}, jobrows.Retrying},
		"second attempt":       {store.InboxEntry{Attempts: 1, Error: "down\n" + inboxrow.Vouched(note, now)}, jobrows.Running},
		"hung":                 {store.InboxEntry{Error: inboxrow.Hung(note)}, jobrows.Running},
		"its process has died": {store.InboxEntry{Error: inboxrow.Vouched(note, earlier)}, jobrows.Queued},
		"parked":               {store.InboxEntry{Attempts: 25, Parked: true}, jobrows.Parked},
	} {
		if got := StateOfJob(&store.Execution{Status: store.StatusDone}, &c.start, now); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
	for status, want := range map[store.Status]jobrows.State{store.StatusDone: jobrows.Done, store.StatusFailed: jobrows.Failed, store.StatusCancelled: jobrows.Cancelled} {
		x := record.New("job", "j")
		record.End(x, status, "", "")
		if got := StateOfJob(x, nil, now); got != want {
			t.Errorf("%s: %s, want %s", status, got, want)
		}
	}
}
