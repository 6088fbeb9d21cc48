// Package transfer copies all of Quorate's data from one database to another, between any two engines.
//
// It takes tables and columns from the databases' catalogs, so new ones need no change here. While a
// copy is unfinished the target has a journal table, which records how far it got and keeps stores from
// opening the database. Every write can be repeated, so a copy resumes after a kill at any point.
package transfer

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// The reasons for which a copy is refused or fails, apart from the errors of the engines.
var (
	ErrLive      = errors.New("the source is in use")
	ErrOtherData = errors.New("the target holds other data")
	ErrValue     = errors.New("a value cannot be copied")
	ErrDiffers   = errors.New("the copy differs from the source")
)

// Report describes a copy that is complete and verified.
type Report struct {
	// Rows is the number of rows of each table that has any.
	Rows map[string]int64
	// Written is how many rows this run has sent: fewer than all if it resumed an earlier one.
	Written int64
	// LeftOut names the source's tables and columns that are no part of Quorate's schema.
	LeftOut []string
}

// Progress is told after each batch how many rows of a table a step has done in this run.
type Progress func(step, table string, rows, of int64)

// copier is one run of [Copy].
type copier struct {
	from, to database
	tables   []table // those that both have, with the columns to copy
	progress Progress
	report   Report
}

// Copy copies from a database that nobody writes to into one without data of Quorate, and verifies
// the result. It only reads the source. After an interruption, call it again.
func Copy(ctx context.Context, source, target engine.Source, progress Progress) (_ Report, err error) {
	s, err := store.Open(ctx, source, store.WithMustExist())
	if err != nil {
		return Report{}, fmt.Errorf("source: %w", err)
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	c := &copier{from: database{s.Engine(), "source"}, progress: progress, report: Report{Rows: make(map[string]int64)}}
	if err := c.checkStopped(ctx); err != nil {
		return Report{}, err
	}
	eng, err := target(ctx)
	if err != nil {
		return Report{}, fmt.Errorf("target: %w", err)
	}
	defer func() { err = errors.Join(err, eng.Close()) }()
	c.to = database{eng, "target"}
	if err := c.run(ctx); err != nil {
		return Report{}, err
	}
	return c.report, nil
}

func (c *copier) run(ctx context.Context) error {
	state, err := c.to.state(ctx, inOwnSchema)
	if err == nil && state == empty {
		if err := store.Migrate(ctx, c.to.Engine); err != nil {
			return fmt.Errorf("target: %w", err)
		}
		state, err = c.to.state(ctx, visible) // it may have adopted tables of another schema
	}
	if err != nil {
		return err
	}
	if state == occupied {
		return c.checkComplete(ctx)
	}
	want, err := c.survey(ctx)
	if err != nil {
		return err
	}
	j, err := openJournal(ctx, c.to, want.fingerprint())
	if err != nil {
		return err
	}
	for _, t := range c.tables {
		if err := c.copyTable(ctx, j, t, want[t.name]); err != nil {
			return err
		}
	}
	if err := c.verify(ctx, want); err != nil {
		return err
	}
	if err := c.rebuildKeys(ctx); err != nil {
		return err
	}
	if err := c.copyIdentity(ctx); err != nil {
		return err
	}
	return j.finish(ctx)
}

func (c *copier) checkStopped(ctx context.Context) error {
	shares, err := coordination.LookAtSlots(ctx, c.from.Engine, record.SlotsPrefix)
	if err != nil || len(shares) == 0 {
		return err
	}
	return fmt.Errorf("%w: a worker runs %q. Stop all workers; one that was killed counts until its lease expires",
		ErrLive, record.DefinitionOf(slices.Min(slices.Collect(maps.Keys(shares)))))
}

// survey decides what to copy, and reads all of it once, so that a value which the target cannot hold
// is found before the first row is written.
func (c *copier) survey(ctx context.Context) (contents, error) {
	var err error
	if c.tables, c.report.LeftOut, err = match(ctx, c.from, c.to); err != nil {
		return nil, err
	}
	if err := sameVersions(ctx, c.from, c.to); err != nil {
		return nil, err
	}
	if err := c.from.checkWhole(ctx, c.tables); err != nil {
		return nil, err
	}
	want, err := c.digest(ctx, c.from, "reading")
	for name, d := range want {
		if d.rows > 0 {
			c.report.Rows[name] = d.rows
		}
	}
	return want, err
}

// checkComplete accepts a target with data only if that is the finished copy, whose success the
// caller may have missed.
func (c *copier) checkComplete(ctx context.Context) error {
	refusal := fmt.Errorf("%w: give a new file, schema or cluster", ErrOtherData)
	want, err := c.survey(ctx)
	if err != nil {
		return errors.Join(refusal, err)
	}
	for _, t := range c.tables { // much quicker than a digest
		if n, err := c.to.count(ctx, t); err != nil || n != want[t.name].rows {
			return errors.Join(refusal, err)
		}
	}
	if err = c.verify(ctx, want); errors.Is(err, ErrDiffers) {
		return refusal
	}
	return err
}

func (c *copier) copyTable(ctx context.Context, j *journal, t table, want digest) error {
	after, err := j.position(t)
	if err != nil || want == (digest{}) {
		return err
	}
	var done int64
	err = c.from.scan(ctx, t, after, func(rows []row) error {
		if err := c.to.exec(ctx, append(c.to.inserts(t, rows), j.advance(t, rows[len(rows)-1]))...); err != nil {
			return fmt.Errorf("copy %s: %w", t.name, err)
		}
		done += int64(len(rows))
		c.progress("copying", t.name, done, want.rows)
		return nil
	})
	c.report.Written += done
	if err != nil {
		return err
	}
	return c.to.setSequence(ctx, t, want.sequence)
}

// verify compares the target with what the survey found, and then the source once more: a program
// that only sends events holds no lease by which it could have been noticed.
func (c *copier) verify(ctx context.Context, want contents) error {
	copied, err := c.digest(ctx, c.to, "verifying")
	if err != nil {
		return err
	}
	now, err := c.digest(ctx, c.from, "rereading")
	if err != nil {
		return err
	}
	for _, t := range c.tables {
		if now[t.name] != want[t.name] {
			return fmt.Errorf("%w: %s changed during the copy. Stop all that writes to it, and copy into a new target", ErrLive, t.name)
		}
	}
	for _, t := range c.tables {
		got, want := copied[t.name], want[t.name]
		sameRows := got.rows == want.rows && got.sum == want.sum
		sequenceBehind := t.serial && got.sequence < want.sequence
		if !sameRows || sequenceBehind {
			return fmt.Errorf("%w: %s has %v, and should have %v", ErrDiffers, t.name, got, want)
		}
	}
	return c.checkStopped(ctx)
}
