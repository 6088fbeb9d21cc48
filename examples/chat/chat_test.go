package main

import (
	"context"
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
}

func newDesk(t *testing.T, f *fleettest.Fleet) *desk {
	d := &desk{Fleet: f, t: t}
	locked := func(do func()) { d.mu.Lock(); defer d.mu.Unlock(); do() }
	model := func(ctx context.Context, history []Message, token func(string) error) (Message, error) {
		fails := false
		locked(func() {
			d.running++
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
		d.want("POST acme/1/approve", "2000", 422, "grant 0 to 1500 cents")
		d.want("POST acme/1/approve", "1000", 200, "1000 cents are granted")
		d.Wait()
		d.want("POST acme/1/approve", "1000", 422, "too_")
		d.want("GET acme/1", "", 200, `"Refund":0`)
		d.wantTranscript("acme/1", "user: a refund, please", "agent: I am sorry to hear that.", "tool: 1000 cents were paid back", "agent: I have heard back")
		if !slices.Equal(d.paid, []int{1000}) {
			t.Errorf("paid %v", d.paid)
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
