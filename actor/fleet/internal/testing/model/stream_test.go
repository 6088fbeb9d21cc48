//go:build extra

package model

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"slices"
	"testing/synctest"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	fleetprocess "github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// emitted is the value of an entry. Each attempt has two parts: before and after its wait.
type emitted struct {
	Name, Key     string
	Attempt, Part int
}

// emitter returns a function that emits the next part of an attempt, if the script has streams.
func (p *process) emitter(ctx context.Context, name string) func() error {
	if !p.stage.emits {
		return func() error { return nil }
	}
	v := emitted{Name: name, Key: fleet.Current(ctx).Key}
	p.stage.letGo(func() { p.stage.attempts++; v.Attempt = p.stage.attempts })
	return func() error {
		v.Part++
		return fleet.Emit(ctx, v)
	}
}

// follow goes on behind the entry that it has seen last, and returns [view.stream]. How often an attempt is
// repeated depends on the order of goroutines, so that has each name once.
func (d *driver) follow(id, real string) (names []string) {
	if !d.emits {
		return nil
	}
	before, isJob := d.followed[id], d.isJob(id)
	follow := fleet.Follow[emitted]
	if isJob {
		follow = followAllJobs
	}
	entries, err := d.catchUp(follow, real, before)
	if errors.Is(err, fleet.ErrGap) {
		if entries, err = d.catchUp(follow, real, nil); len(entries) > 0 && entries[0] == before[0] {
			check(fmt.Errorf("a follower of %s is told of a gap, and the stream is still there: %v", id, entries))
		}
	}
	d.followed[id] = entries
	isParked := func(e store.InboxEntry) bool { return e.Parked }
	switch in := d.seen[id]; {
	case errors.Is(err, context.Canceled):
	case errors.Is(err, fleet.ErrParked) && (in == nil || slices.ContainsFunc(in.Waiting, isParked)):
	default:
		check(err)
	}
	checkEntries(entries)
	if isJob {
		d.checkFollowerOfJob(real, entries, err == nil)
	}
	if in := d.seen[id]; in != nil && !slices.EqualFunc(in.Stream, entries[max(0, len(entries)-20):],
		func(a fleet.Entry[json.RawMessage], b fleet.Entry[emitted]) bool { return a.Cursor == b.Cursor }) {
		check(fmt.Errorf("a follower of %s has %v, and Inspect shows %d entries", id, entries, len(in.Stream)))
	}
	for _, e := range entries {
		if !e.Void && !slices.Contains(names, e.Data.Name) {
			names = append(names, e.Data.Name)
		}
	}
	if err == nil {
		return append(names, "end")
	}
	return names
}

type followFunc func(ctx context.Context, f *fleet.Fleet, id, after string) iter.Seq2[fleet.Entry[emitted], error]

// allJobs hides from a follower that its id has jobs.
type allJobs struct{ stream.Work }

func (allJobs) Identify(context.Context, string) (stream.Identity, error) {
	return stream.Identity{}, nil
}

// followAllJobs is [fleet.Follow] for the whole stream of an id, which the reference describes.
func followAllJobs(ctx context.Context, f *fleet.Fleet, id, after string) iter.Seq2[fleet.Entry[emitted], error] {
	p := &fleetprocess.Process{Store: f.Store(), Rules: func(string) *lifecycle.Rules { return nil }}
	from := stream.Follower{Hub: &p.Streams, Store: f.Store().Sync(), Work: allJobs{control.Operator{Process: p}}}
	return func(yield func(fleet.Entry[emitted], error) bool) {
		defer from.Hub.Close()
		stream.Follow(ctx, from, id, after, func(e stream.Entry[emitted], err error) bool {
			if _, isParked := errors.AsType[*stream.ParkedError](err); isParked {
				err = fleet.ErrParked
			} else if _, hasFailed := errors.AsType[*stream.FailedError](err); hasFailed {
				err = fleet.ErrFailed
			}
			return yield(fleet.Entry[emitted](e), err)
		})
	}
}

// checkFollowerOfJob checks that a new follower gets all entries of one job, and ends if all jobs have.
func (d *driver) checkFollowerOfJob(real string, all []fleet.Entry[emitted], isOver bool) {
	entries, err := d.catchUp(fleet.Follow[emitted], real, nil)
	if isOver && err != nil {
		check(fmt.Errorf("the jobs of %s are over, and a follower gets %w", real, err))
	}
	if len(entries) == 0 {
		return
	}
	isOfOtherJob := func(e fleet.Entry[emitted]) bool { return e.Key != entries[0].Key }
	if !slices.Equal(entries, slices.DeleteFunc(slices.Clone(all), isOfOtherJob)) {
		check(fmt.Errorf("a follower of %s has %v out of %v", real, entries, all))
	}
}

// catchUp adds the entries that come without a wait. The error is nil if the work has ended, with or without success.
func (d *driver) catchUp(follow followFunc, real string, entries []fleet.Entry[emitted]) ([]fleet.Entry[emitted], error) {
	ctx, stop := context.WithCancel(d.ctx)
	after, ended := "", make(chan error, 1)
	if len(entries) > 0 {
		after = entries[len(entries)-1].Cursor
	}
	go func() {
		defer close(ended)
		for e, err := range follow(ctx, d.client.Fleet, real, after) {
			if errors.Is(err, fleet.ErrFailed) || errors.Is(err, fleet.ErrDiscarded) {
				return
			}
			if err != nil {
				ended <- err
				return
			}
			entries = append(entries, e)
		}
	}()
	synctest.Wait()
	stop()
	err := <-ended
	return entries, err
}

// checkEntries checks that attempts come in order and can be told apart, each with its parts once and in order.
func checkEntries(entries []fleet.Entry[emitted]) {
	var last fleet.Entry[emitted]
	for _, e := range entries {
		if e.Void {
			continue
		}
		goesOn := e.Data.Attempt == last.Data.Attempt && e.Data.Part == last.Data.Part+1 && e.Attempt == last.Attempt
		begins := e.Data.Attempt > last.Data.Attempt && e.Data.Part == 1 && e.Attempt != last.Attempt
		if !goesOn && !begins || e.Key != e.Data.Key {
			check(fmt.Errorf("a stream has %+v behind %+v", e, last))
		}
		last = e
	}
}
