package main

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// thought is a model's answer, or the tools that it wants to use first.
type thought struct {
	Tools  []string
	Answer string
}

type agent struct {
	ask func(ctx context.Context, chat []string) (thought, error)
	use func(ctx context.Context, key, tool string) (string, error)
}

// defineAgent is a loop in which neither a failure nor a restart repeats a call whose result is stored.
func defineAgent(f *fleet.Fleet, a agent) *fleet.Method[string, string] {
	return flow.Define(f, "agent", func(r *flow.Run, question string) (string, error) {
		for chat := []string{question}; ; {
			next, err := flow.Do(r, "ask", func(ctx context.Context, _ string) (thought, error) { return a.ask(ctx, chat) })
			if err != nil || len(next.Tools) == 0 {
				return next.Answer, err
			}
			var calls []*flow.Future[string]
			for _, tool := range next.Tools {
				calls = append(calls, flow.Go(r, "tool", func(ctx context.Context, key string) (string, error) { return a.use(ctx, key, tool) }))
			}
			results, err := flow.All(calls...)
			if err != nil {
				return "", err
			}
			chat = append(chat, results...)
		}
	}, flow.WithVersion(1))
}
