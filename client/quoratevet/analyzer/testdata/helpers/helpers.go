// Package helpers is another package of the application.
package helpers

import (
	"context"
	"os"
	"sort"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
)

// Clock tells the time.
type Clock interface{ Now() time.Time }

// Flags is a service for feature flags.
type Flags interface {
	Enabled(ctx context.Context, name string) bool
}

// Logger stamps each line.
type Logger struct{ lines []string }

func (l *Logger) Info(text string) { l.lines = append(l.lines, time.Now().String()+text) }

func Today() string { return now().Format(time.DateOnly) }

func now() time.Time { return time.Now() }

func Enabled(name string) bool { return os.Getenv(name) != "" }

func Tidy(_ context.Context, s string) string { return strings.TrimSpace(s) }

func Region() string {
	return os.Getenv("REGION") //quoratevet:ignore it is the same in all processes
}

func Keys[M ~map[string]V, V any](m M) (keys []string) {
	for k := range m {
		keys = append(keys, k)
	}
	return keys
}

func SortedKeys[V any](m map[string]V) []string {
	keys := Keys(m)
	sort.Strings(keys)
	return keys
}

func Step(r *flow.Run, name string, do func() error) error {
	_, err := flow.Do(r, name, func(context.Context, string) (struct{}, error) { return struct{}{}, do() })
	return err
}

func Pay(r *flow.Run, who string) error { return Step(r, "pay", func() error { return nil }) }

func PayByName(r *flow.Run, who string) error {
	return Step(r, "pay "+who, func() error { return nil })
}
