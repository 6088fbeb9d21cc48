//go:build extra

package examples

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// The code that the manual shows of workflows, with tests of what it says about starting them.

func TestManualChildrenInParallel(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f, ctx := test.Fleet, t.Context()
		toMP4 := func(_ context.Context, name string) (string, error) {
			if name == "broken" {
				return "", fleet.Permanent(errDown)
			}
			return name + ".mp4", nil
		}
		encode := fleet.Job(f, "encode", toMP4, fleet.WithoutParking())
		albums := flow.Define(f, "album", func(r *flow.Run, names []string) ([]string, error) {
			var children []*flow.Future[string]
			for _, name := range names {
				children = append(children, flow.Spawn(r, "encode", encode, name))
			}
			return flow.All(children...)
		}, flow.WithVersion(1))
		good, err := albums.Enqueue(ctx, []string{"beach", "hike"}).Await(ctx)
		must(t, err)
		bad, err := albums.Enqueue(ctx, []string{"beach", "broken"}).Await(ctx)
		must(t, err)
		test.Wait()

		if files, err := flow.Result(ctx, albums, good.ID); len(files) != 2 {
			t.Errorf("the album has %q: %v", files, err)
		}
		if _, err := flow.Result(ctx, albums, bad.ID); !errors.Is(err, fleet.ErrFailed) {
			t.Errorf("the album with a broken file: %v", err)
		}
	})
}

func TestManualRunsOnASchedule(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		written := make(chan struct{}, 10)
		reports := flow.Define(test.Fleet, "report", func(r *flow.Run, _ time.Time) (struct{}, error) {
			return flow.Do(r, "write", func(context.Context, string) (struct{}, error) {
				written <- struct{}{}
				return struct{}{}, nil
			})
		}, flow.WithVersion(1))
		fleet.Periodic(test.Fleet, "nightly", "@daily", func(ctx context.Context, tick time.Time) error {
			if _, err := fleet.EnqueueTo(ctx, reports, tick); err != nil {
				return err
			}
			if fleet.Current(ctx).Attempt == 1 {
				return errDown
			}
			return nil
		})

		test.Advance(49 * time.Hour)
		if len(written) != 2 {
			t.Errorf("%d runs for two ticks, each of which was retried", len(written))
		}
	})
}

func TestManualInspectListsChildrenThatRun(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		encode := fleet.Job(f.Fleet, "encode", func(_ context.Context, n int) (int, error) {
			time.Sleep(time.Duration(n) * time.Second)
			return n, nil
		})
		albums := flow.Define(f.Fleet, "album", func(r *flow.Run, _ string) ([]int, error) {
			return flow.All(flow.Spawn(r, "a", encode, 0), flow.Spawn(r, "b", encode, 5), flow.Spawn(r, "c", encode, 5))
		}, flow.WithVersion(1))
		albums.Send(t.Context(), "album/1", "")
		f.AdvanceExactly(2 * time.Second)
		in, err := f.Inspect(t.Context(), "album/1")
		must(t, err)
		if len(in.Children) != 3 {
			t.Errorf("the children are %v; want one that has ended and two that run", in.Children)
		}
	})
}

func TestManualSeveralApproversInAnyOrder(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		approve := flow.Question[string, string](f.Fleet, "contract", "approve")
		contracts := flow.Define(f.Fleet, "contract", func(r *flow.Run, missing []string) (string, error) {
			for len(missing) > 0 {
				who, err := flow.Answer(r, approve, time.Hour, func(string) (string, error) { return "noted", nil })
				if err != nil {
					return "", err
				}
				missing = slices.DeleteFunc(missing, func(name string) bool { return name == who })
			}
			return "approved", nil
		}, flow.WithVersion(1))
		contracts.Send(ctx, "contract/1", []string{"ann", "bob"})
		f.Wait()
		for _, who := range []string{"bob", "bob", "ann"} {
			_, err := approve.Call(ctx, "contract/1", who).Await(ctx)
			must(t, err)
		}
		if got, err := flow.Result(ctx, contracts, "contract/1"); got != "approved" {
			t.Errorf("got %q, %v; want approved", got, err)
		}
	})
}
