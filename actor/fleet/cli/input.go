package cli

import (
	"bufio"
	"context"
	"fmt"
	"strings"
)

// interruptible returns the result of read, or stops waiting when ctx is cancelled. A read of
// standard input cannot be cancelled, so it then lasts until the program exits.
func interruptible[T any](ctx context.Context, read func() (T, error)) (T, error) {
	type result struct {
		value T
		err   error
	}
	done := make(chan result, 1)
	go func() {
		value, err := read()
		done <- result{value, err}
	}()
	select {
	case r := <-done:
		return r.value, r.err
	case <-ctx.Done():
		var none T
		return none, context.Cause(ctx)
	}
}

// confirm asks whether to continue.
func (c *call) confirm(question string) error {
	if c.yes {
		return nil
	}
	fmt.Fprintf(c.stderr, "%s [y/N] ", question)
	answer, _ := interruptible(c, func() (string, error) { return bufio.NewReader(c.in).ReadString('\n') })
	if a := strings.ToLower(strings.TrimSpace(answer)); a == "y" || a == "yes" {
		return nil
	}
	fmt.Fprintln(c.stderr)
	return errUnconfirmed
}
