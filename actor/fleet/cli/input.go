package cli

import (
	"bufio"
	"context"
	"fmt"
	"io/fs"
	"os"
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
	c.hasAsked = true
	fmt.Fprintf(c.stderr, "%s [y/N] ", question)
	answer, _ := interruptible(c, func() (string, error) { return bufio.NewReader(c.in).ReadString('\n') })
	if a := strings.ToLower(strings.TrimSpace(answer)); a == "y" || a == "yes" {
		return nil
	}
	fmt.Fprintln(c.stderr)
	return errUnconfirmed
}

// confirmDespite asks whether to continue with a likely mistake. The flag -yes skips the question, but not the warning.
func (c *call) confirmDespite(warning, verb string) error {
	if c.yes {
		c.note("Warning: %s", warning)
	}
	return c.confirm(warning + " " + verb + " all the same?")
}

// hasRedirectedInput reports whether standard input is a pipe or a file with content. It reads nothing, because
// the input may belong to a shell loop around this command.
func (c *call) hasRedirectedInput() bool {
	file, ok := c.in.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	if err != nil {
		return false
	}
	isPipe := info.Mode()&fs.ModeNamedPipe != 0
	hasContent := info.Mode().IsRegular() && info.Size() > 0
	return isPipe || hasContent
}
