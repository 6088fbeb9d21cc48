//go:build extra

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

// desk is the agent with a model that may fail, and the people who use it.
type desk struct {
	*fleettest.Fleet
	t   *testing.T
	api http.Handler

	mu            sync.Mutex
	failures      int // of the model's next calls, each after its first token
	running, most int
	paid          []int
	heard         []Message // what the model was given last
}

func newDesk(t *testing.T, f *fleettest.Fleet) *desk {
	d := &desk{Fleet: f, t: t}
	locked := func(do func()) { d.mu.Lock(); defer d.mu.Unlock(); do() }
	model := func(ctx context.Context, history []Message, token func(string) error) (Message, error) {
		fails := false
		locked(func() {
			d.running++
			d.heard = history
			d.most, fails, d.failures = max(d.most, d.running), d.failures > 0, max(0, d.failures-1)
		})
		defer locked(func() { d.running-- })
		if fails {
			return Message{}, errors.Join(token("Lost "), errors.New("overloaded"))
		}
		return parrot(ctx, history, token)
	}
	d.api = define(f.Fleet, model, func(_ context.Context, _ string, cents int) error {
		locked(func() { d.paid = append(d.paid, cents) })
		return nil
	}, everybody)
	f.Wait()
	return d
}

func (d *desk) want(request, body string, status int, text string) {
	d.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	r, w := httptest.NewRequest(method, "/chats/"+path, strings.NewReader(body)), httptest.NewRecorder()
	r.Header.Set("Content-Type", "application/json")
	if d.api.ServeHTTP(w, r); w.Code != status || !strings.Contains(w.Body.String(), text) {
		d.t.Fatalf("%s %s: %d %s", request, body, w.Code, w.Body)
	}
}

func (d *desk) status(id string) Status {
	d.t.Helper()
	w := httptest.NewRecorder()
	d.api.ServeHTTP(w, httptest.NewRequest("GET", "/chats/"+id, nil))
	var answer struct{ State Status }
	if err := json.Unmarshal(w.Body.Bytes(), &answer); err != nil {
		d.t.Fatal(err)
	}
	return answer.State
}

func approval(seen Status, cents int) string {
	return fmt.Sprintf(`{"Reply":%q,"Cents":%d}`, seen.Reply, cents)
}

func (d *desk) stop(id string, seen Status) {
	d.t.Helper()
	d.want("POST "+id+"/stop", fmt.Sprintf("%q", seen.Reply), 202, id)
}

func (d *desk) say(id, text string) {
	d.t.Helper()
	d.want("POST "+id, `[]`, 202, id)
	d.want("POST "+id+"/said", `"`+text+`"`, 202, id)
}

// transcript returns the messages that the page would show.
func (d *desk) transcript(id string) (lines []string) {
	ctx, cancel := context.WithTimeout(d.t.Context(), time.Second)
	defer cancel()
	var kept []fleet.Entry[Message]
	for e, err := range fleet.Follow[Message](ctx, d.Fleet.Fleet, id, "") {
		if err == nil {
			kept = append(slices.DeleteFunc(kept, func(old fleet.Entry[Message]) bool { return old.Key == e.Key && old.Attempt != e.Attempt }), e)
		}
	}
	for i, e := range kept {
		if i == 0 || kept[i-1].Data.Role != e.Data.Role {
			lines = append(lines, e.Data.Role+": ")
		}
		lines[len(lines)-1] += e.Data.Text
	}
	return lines
}

func (d *desk) wantTranscript(id string, want ...string) {
	d.t.Helper()
	if got := d.transcript(id); !slices.EqualFunc(got, want, strings.HasPrefix) {
		d.t.Fatalf("got %q, want %q", got, want)
	}
}

func TestRefundIsStreamedAndApproved(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := newDesk(t, f)
		d.failures = 1
		d.say("acme/1", "a refund, please")
		d.Advance(10 * time.Second)
		d.want("GET acme/1", "", 200, `"Refund":1500`)
		seen := d.status("acme/1")
		d.want("POST acme/1/approve", approval(seen, 2000), 422, "grant 0 to 1500 cents")
		d.want("POST acme/1/approve", approval(seen, 1000), 200, "1000 cents are granted")
		d.Wait()
		d.want("POST acme/1/approve", approval(seen, 1000), 422, "too_")
		d.want("GET acme/1", "", 200, `"Refund":0`)
		d.wantTranscript("acme/1", "user: a refund, please", "agent: I am sorry to hear that.", "tool: 1000 cents were paid back", "agent: I have heard back")
		if !slices.Equal(d.paid, []int{1000}) {
			t.Errorf("paid %v", d.paid)
		}
	})
}

func TestLateClickDoesNotApproveTheNextRefund(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := newDesk(t, f)
		d.say("acme/1", "refund")
		d.Advance(time.Minute)
		expired := d.status("acme/1")
		d.Advance(2 * time.Hour)
		d.say("acme/1", "another refund")
		d.Advance(time.Minute)
		d.want("POST acme/1/approve", approval(expired, 1500), 422, "outdated")
		d.want("POST acme/1/approve", approval(d.status("acme/1"), 700), 200, "700 cents are granted")
		d.Wait()
		if !slices.Equal(d.paid, []int{700}) {
			t.Errorf("paid %v", d.paid)
		}
	})
}

func TestStopKeepsTheHalfAnswer(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := newDesk(t, f)
		d.say("acme/1", "hello")
		d.AdvanceExactly(time.Second)
		first := d.status("acme/1")
		if !first.Talking {
			t.Fatalf("the status is %+v", first)
		}
		d.stop("acme/1", first)
		d.Advance(time.Minute)
		d.wantTranscript("acme/1", "user: hello", "agent: You said")
		half := strings.TrimPrefix(d.transcript("acme/1")[1], "agent: ")
		if strings.HasSuffix(half, "once.") {
			t.Fatalf("the reply went on to its end: %q", half)
		}

		d.say("acme/1", "again")
		d.AdvanceExactly(time.Second)
		d.stop("acme/1", first) // a late click
		d.Advance(time.Minute)
		if second := d.transcript("acme/1")[3]; !strings.HasSuffix(second, "once.") {
			t.Errorf("a late click has stopped the next reply: %q", second)
		}
		if remembered := d.heard[1].Text; remembered != half {
			t.Errorf("the user saw %q, and the model remembers %q", half, remembered)
		}
	})
}

func TestStopBetweenAttemptsLetsTheChatGoOn(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := newDesk(t, f)
		d.failures = 20
		d.say("acme/1", "hello")
		d.Advance(time.Minute)
		d.stop("acme/1", d.status("acme/1"))
		d.Wait()
		d.failures = 0
		d.say("acme/1", "again")
		d.Advance(10 * time.Second)
		if lines := d.transcript("acme/1"); !strings.Contains(lines[len(lines)-1], "You said “again”") {
			t.Errorf("got %q", lines)
		}
	})
}

func TestNobodyApprovesAndTheChatGoesOn(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := newDesk(t, f)
		d.say("acme/1", "refund")
		d.say("acme/1", "hello?") // while it waits
		d.Advance(2 * time.Hour)
		d.wantTranscript("acme/1", "user: refund", "agent: I am sorry", "tool: no refund was granted", "agent: I have heard", "user: hello?", "agent: You said “hello?”")
		if journal, err := f.Journal(t.Context(), "acme/1", 100); err != nil || len(journal.Entries) > 2 || len(d.paid) > 0 {
			t.Errorf("paid %v, and the journal has %+v: %v", d.paid, journal, err)
		}
	})
}

func TestTenantHasTwoModelCallsAtOnce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := newDesk(t, f)
		for i := range 4 {
			d.say(fmt.Sprint("acme/", i), "hello")
		}
		d.say("other/1", "hello")
		d.Advance(8 * time.Second)
		if d.wantTranscript("acme/3", "user: hello", "agent: You said"); d.most != 3 {
			t.Errorf("%d calls ran at once", d.most)
		}
	})
}
