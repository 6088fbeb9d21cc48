package feed

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
)

// inbox is the Source and the Sink of a Feed that owns one slot of each definition. Its rows are in the order of both
// their numbers and their due times.
type inbox struct {
	*Feed
	Source
	Sink
	now       time.Time
	readTime  time.Duration
	rows      []store.InboxEntry
	rowsRead  int
	delivered map[int64]bool
}

const testPage = 10

func newInbox(readTime time.Duration) *inbox {
	in := &inbox{now: time.Unix(2e9, 0), readTime: readTime, delivered: make(map[int64]bool)}
	in.Feed = New(Config{Page: testPage, Horizon: 10 * time.Second, MaxEarlyEvents: 100}, in)
	return in
}

func (in *inbox) own(definition string) {
	in.AddSlot(in.now, definition, store.Slot(definition, ""), func(string) bool { return true })
}

// insert adds an event, which is delayed unless at is zero, and returns its number.
func (in *inbox) insert(definition string, at time.Time) int64 {
	seq := int64(len(in.rows) + 1)
	in.rows = append(in.rows, store.InboxEntry{Seq: seq, Send: store.Send{DefinitionID: definition, At: at}})
	return seq
}

// runUntil performs reads for at most some time, and reports whether the event was delivered by then.
func (in *inbox) runUntil(seq int64, limit time.Duration) bool {
	for end := in.now.Add(limit); in.now.Before(end) && !in.delivered[seq]; {
		read, wake := in.NextRead(in.now)
		if read == nil {
			in.now = wake
			continue
		}
		result := read.Perform(in)
		in.now = in.now.Add(in.readTime)
		in.ReadDone(in.now, result)
	}
	return in.delivered[seq]
}

// run performs reads for some time.
func (in *inbox) run(d time.Duration) { in.runUntil(0, d) }

func (in *inbox) Now() time.Time { return in.now }

func (in *inbox) Probe(ProbeQuery) (*Probe, error) { return &Probe{Last: int64(len(in.rows))}, nil }

func (in *inbox) Poll(question *ProbeQuery, q store.InboxQuery) (Page, error) {
	return PollInTwoRequests(in, question, q)
}

func (in *inbox) Inbox(q store.InboxQuery) (found []store.InboxEntry, _ error) {
	for _, e := range in.rows {
		isOwned := slices.Contains(q.Slots, store.Slot(e.DefinitionID, ""))
		isInRange := e.Seq > q.After && !e.At.After(q.Until)
		if q.Delayed {
			isInRange = isInRange && !e.At.IsZero() && isBehind(e, q.Behind)
		}
		if isOwned && isInRange && len(found) < q.Limit {
			found = append(found, e)
		}
	}
	in.rowsRead += len(found)
	return found, nil
}

func isBehind(e store.InboxEntry, last *store.InboxEntry) bool {
	return last == nil || e.At.After(last.At) || e.At.Equal(last.At) && e.Seq > last.Seq
}

func (in *inbox) Put(e *store.InboxEntry, _ bool) { in.delivered[e.Seq] = true }
func (in *inbox) HasOrdinary(string, string) bool { return false }
func (in *inbox) Has(r Ref) (mailbox, event bool) { return in.delivered[r.Seq], in.delivered[r.Seq] }
func (in *inbox) Room(string) Room                { return Plenty }
func (in *inbox) Started(string) int64            { return 0 }

// A read takes seconds in a process that is short of CPU.
func TestNewEventDoesNotWaitForEachBacklog(t *testing.T) {
	const definitions, reads = 50, 8
	in := newInbox(time.Second)
	for i := range definitions {
		in.own(strconv.Itoa(i))
	}
	in.own("light")
	for i := range 100 * testPage {
		in.insert(strconv.Itoa(i%testPage), time.Time{})
	}
	for i := range 20 {
		if !in.runUntil(in.insert("light", time.Time{}), reads*in.readTime) {
			t.Fatalf("light event %d was not found within %d reads", i, reads)
		}
	}
	in.run(20 * time.Minute)
	if len(in.delivered) != len(in.rows) {
		t.Errorf("%d of %d rows were delivered", len(in.delivered), len(in.rows))
	}
}

// A scheduled job that is in backoff keeps its due time.
func TestOverdueRowsAreRarelyReadAgain(t *testing.T) {
	const pages, passes = 50, 120
	in := newInbox(time.Millisecond)
	in.own("job")
	for range pages * testPage {
		in.insert("job", in.now.Add(-time.Hour))
	}
	in.run(time.Minute)
	if len(in.delivered) != len(in.rows) {
		t.Fatalf("%d of %d rows were delivered", len(in.delivered), len(in.rows))
	}

	in.rowsRead = 0
	in.run(passes * in.Horizon / 2)
	if perPass := in.rowsRead / passes; perPass == 0 || perPass > 2*testPage {
		t.Errorf("a pass has read %d rows on average, want about one page of %d", perPass, testPage)
	}
	for range 10 {
		if !in.runUntil(in.insert("job", in.now.Add(time.Minute)), time.Minute) {
			t.Fatal("a timer was not delivered before its time")
		}
	}
}
