package plan_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/internal/sql/plan"
)

func TestTopics(t *testing.T) {
	build := func(writes ...*plan.Write) *plan.Plan { return plan.Build(writes, &traits, 10, false, plan.Request{}) }
	a, b := plan.Send{Definition: "order", ID: "a"}, plan.Send{Definition: "order", ID: "b"}
	sending := func(sends ...plan.Send) *plan.Write {
		return &plan.Write{Kind: plan.KindSend, Plain: &plan.Plain{Sends: sends}}
	}
	deferring := func(delegated bool) *plan.Write {
		return &plan.Write{Kind: plan.KindDefer, Plain: &plan.Plain{Defer: &plan.Deferral{Passed: delegated}}}
	}
	commit := &plan.Write{Kind: plan.KindCommit, Commit: &plan.Commit{SideEffects: &plan.SideEffects{}}}
	commit.SideEffects.Sends = []plan.Send{a, b}
	mixed := build(sending(a, a), deferring(false), commit, &plan.Write{Kind: plan.KindCommit, Commit: &plan.Commit{}})
	if got, want := mixed.Topics(), []topic.Topic{topic.Of(plan.Slot("order", "a")), topic.Of(plan.Slot("order", "b"))}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	var many []plan.Send
	for i := range 100 {
		many = append(many, plan.Send{Definition: "order", ID: fmt.Sprint(i)})
	}
	for name, w := range map[string]*plan.Write{"a send without events": sending(), "a delegation": deferring(true), "many slots": sending(many...)} {
		if got := build(sending(a), w).Topics(); got != nil {
			t.Errorf("%s wakes only %v", name, got)
		}
	}
}
