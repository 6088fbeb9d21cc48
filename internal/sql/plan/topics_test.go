package plan

import (
	"fmt"
	"slices"
	"testing"

	"github.com/quorate/quorate/internal/base/topic"
)

func TestTopics(t *testing.T) {
	a, b := Send{Definition: "order", ID: "a"}, Send{Definition: "order", ID: "b"}
	sending := func(sends ...Send) *Write { return &Write{Kind: KindSend, Plain: &Plain{Sends: sends}} }
	deferring := func(delegated bool) *Write {
		return &Write{Kind: KindDefer, Plain: &Plain{Defer: &Deferral{Passed: delegated}}}
	}
	commit := &Write{Kind: KindCommit, Commit: &Commit{Beside: &Beside{}}}
	commit.Beside.Sends = []Send{a, b}
	mixed := Plan{writes: []*Write{sending(a, a), deferring(false), commit, {Kind: KindCommit, Commit: &Commit{}}}}
	if got, want := mixed.Topics(), []topic.Topic{topic.Of(Slot("order", "a")), topic.Of(Slot("order", "b"))}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	var many []Send
	for i := range 100 {
		many = append(many, Send{Definition: "order", ID: fmt.Sprint(i)})
	}
	for name, w := range map[string]*Write{"a send without events": sending(), "a delegation": deferring(true), "many slots": sending(many...)} {
		if got := (&Plan{writes: []*Write{sending(a), w}}).Topics(); got != nil {
			t.Errorf("%s wakes only %v", name, got)
		}
	}
}
