package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
)

// thought is a model's answer, or the tool that it wants to use first.
type thought struct{ Tool, Answer string }

type agent struct {
	ask func(ctx context.Context, chat []string) (thought, error)
	use func(ctx context.Context, key, tool string) (string, error)
}

// defineAgent is a plain loop in which a failure repeats no call that has succeeded.
func defineAgent(f *fleet.Fleet, a agent) *fleet.Method[string, string] {
	return fleet.Job(f, "agent", func(ctx context.Context, question string) (string, error) {
		chat := []string{question}
		for turn := 1; ; turn++ {
			next, err := fleet.Memo(ctx, fmt.Sprint("ask-", turn), func(ctx context.Context, _ string) (thought, error) { return a.ask(ctx, chat) })
			if err != nil || next.Tool == "" {
				return next.Answer, err
			}
			result, err := fleet.Memo(ctx, fmt.Sprint("tool-", turn), func(ctx context.Context, key string) (string, error) { return a.use(ctx, key, next.Tool) })
			if err != nil {
				return "", err
			}
			chat = append(chat, result)
		}
	})
}

// scriptedAgent needs five turns, and its tool fails three times on the way.
func scriptedAgent(asked, used *int) agent {
	return agent{
		ask: func(_ context.Context, chat []string) (thought, error) {
			*asked++
			if len(chat) < 5 {
				return thought{Tool: "search"}, nil
			}
			return thought{Answer: fmt.Sprint(chat[1:])}, nil
		},
		use: func(context.Context, string, string) (string, error) {
			*used++
			if *used%2 == 0 {
				return "", errors.New("the tool is busy")
			}
			return fmt.Sprint("hit-", *used), nil
		},
	}
}

func init() {
	demos["agent"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		var asked, used int
		research := defineAgent(f, scriptedAgent(&asked, &used))
		start()
		answer, err := research.Call(ctx, "agent/1", "What is new?").Await(ctx)
		if err == nil {
			fmt.Printf("%s after %d model calls and %d tool calls\n", answer, asked, used)
		}
		return err
	}
}
