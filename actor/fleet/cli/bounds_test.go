//go:build extra

package cli

import (
	"context"
	"errors"
	"flag"
	"io"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/testing/bounds"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

var update = flag.Bool("update", false, "let TestBounds write the files of statements in bounds/testdata")

// No statement of any package reads or writes more rows than actor/fleet/internal/testing/bounds/table.go says, and their texts are
// those in bounds/testdata.
func TestBounds(t *testing.T) {
	if !*update {
		testkit.LongOnly(t)
	}
	t.Parallel()
	bounds.Run(t, runOn, *update)
}

func TestLargeTablesKeepTheBounds(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	bounds.RunWith(t, bounds.Database{Rows: testkit.Size(6000, 30_000)}, runOn)
}

// Statistics that were gathered while the tables had a few rows, or all, change nothing.
func TestStatisticsKeepTheBounds(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	for name, db := range map[string]bounds.Database{
		"0":   {Rows: 3000, Analyzed: new(0), OnlyPostgres: true},
		"1":   {Rows: 3000, Analyzed: new(1)},
		"2":   {Rows: 3000, Analyzed: new(2), OnlyPostgres: true},
		"10":  {Rows: 3000, Analyzed: new(10), OnlyPostgres: true},
		"all": {Rows: testkit.Size(3000, 10_000), Analyzed: new(bounds.AllRows), OnlyPostgres: true},

		"emptied": {Rows: 3000, Analyzed: new(100), Emptied: true, OnlyPostgres: true},
		"kept":    {Rows: 3000, Analyzed: new(bounds.AllRows), Kept: true},
	} {
		t.Run(name, func(t *testing.T) { bounds.RunWith(t, db, runOn) })
	}
}

func TestStatisticsKeepTheBoundsOnRealRqlite(t *testing.T) {
	testkit.LongOnly(t)
	t.Parallel()
	connect := func(urls []string) engine.Source { return client.Cluster(urls) }
	bounds.RunOnRqlited(t, connect, []int{0, 1, 2, 10, 10_000}, runOn)
}

// runOn runs a command on a database that has no name.
func runOn(ctx context.Context, db engine.Source, args ...string) error {
	c := &call{Context: ctx, in: strings.NewReader(""), out: io.Discard, stdout: io.Discard, stderr: io.Discard, progress: newProgress(io.Discard)}
	defer c.progress.hide()
	return c.runOn(db, args)
}

func (c *call) runOn(db engine.Source, args []string) error {
	words, err := c.parse(args)
	if err != nil {
		return err
	}
	k, err := findCommand(words[0])
	if err != nil {
		return err
	}
	c.name, c.args = k.name, words[1:]
	if err := errors.Join(k.check(&c.flags, c.args), c.openSource(db)); err != nil {
		return err
	}
	return c.runAndClose(k.run)
}

// What status and each page cost beside a million executions and a million timers, relative to 10,000. It takes
// a few minutes, and 2 GB of disk for each engine.
func BenchmarkLooks(b *testing.B) {
	if testing.Short() {
		b.Skip("filling the tables takes minutes")
	}
	bounds.Compare(b, 10_000, 1_000_000, runOn)
}

// What counts and lists by state cost beside a million jobs, relative to 10,000.
func BenchmarkLooksAtJobs(b *testing.B) {
	if testing.Short() {
		b.Skip("filling the tables takes minutes")
	}
	bounds.CompareJobs(b, 10_000, 1_000_000, runOn)
}
