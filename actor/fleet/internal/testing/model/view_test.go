//go:build extra

package model

import (
	"fmt"
	"slices"
	"strings"
)

// A view is what can be seen of one execution. The real fleet and the reference model each fill one in.
type view struct {
	status, outcome, state string
	// Events by name, in their order. One that has failed has a "!" for each attempt.
	waiting, parked []string
	// handler is the one that runs, and ran are those that have begun during this step.
	handler string
	ran     []string
	// callers are those that have got an answer, such as "3:stray".
	callers []string
	// stream names the attempts that have emitted, like waiting events, and then has "end" if a follower ends.
	stream []string
	// These name the events whose SQL is stored, whose message was delivered, and whose label it has.
	written, published, label string
}

// describe returns a line about an execution, or nothing if there is nothing to see.
func (v view) describe(id string) (line string) {
	add := func(name string, values ...string) {
		if text := strings.Join(values, " "); text != "" {
			line += fmt.Sprintf(" %s[%s]", name, text)
		}
	}
	add("status", v.status)
	add("outcome", v.outcome)
	add("state", v.state)
	add("waiting", v.waiting...)
	add("parked", v.parked...)
	add("handler", v.handler)
	add("ran", v.ran...)
	add("callers", slices.Sorted(slices.Values(v.callers))...)
	add("stream", v.stream...)
	add("written", v.written)
	add("published", v.published)
	add("label", v.label)
	if line == "" {
		return ""
	}
	return "\t" + id + ":" + line + "\n"
}

// extend adds a word to a list.
func extend(list, word string) string { return strings.TrimSpace(list + " " + word) }

// tried names an event that has failed so often.
func tried(name string, attempts int) string { return name + strings.Repeat("!", attempts) }
