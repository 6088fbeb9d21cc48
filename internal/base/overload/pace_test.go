package overload

import (
	"testing"
	"time"
)

// The cost of a request changes suddenly, and the pace has twenty requests to follow.
func TestPaceFollowsTheDatabase(t *testing.T) {
	p := NewPace(1024, 1)
	now := time.Now()
	for _, database := range []struct {
		name             string
		fixed, fullBatch time.Duration
		least, most      float64
	}{
		{"fast", time.Millisecond, 100 * time.Millisecond, 1, 1},
		{"slow", time.Millisecond, 10 * time.Second, 0.1, 0.2},
		{"distant", 4 * time.Second, 100 * time.Millisecond, 1, 1},
		{"slow again", time.Millisecond, 40 * time.Second, 0.025, 0.05},
		{"fast again", time.Millisecond, 100 * time.Millisecond, 1, 1},
	} {
		for range 20 {
			took := database.fixed + time.Duration(p.Share(0, 0)*float64(database.fullBatch))
			p.Observe(Request{Start: now, Took: took, Budget: MaxBudget, Load: p.Share(0, 0), Window: p.Window(), IsPressed: true, WasAnswered: true})
			now = now.Add(took)
		}
		if p.Share(0, 0) < database.least || p.Share(0, 0) > database.most {
			t.Errorf("%s: share %.3f, want %v to %v", database.name, p.Share(0, 0), database.least, database.most)
		}
	}
}

// On a slow link, small requests on other connections are answered quickly while full batches are still being sent.
func TestQuickSmallRequestsDoNotUndoARestart(t *testing.T) {
	p := NewPace(1024, 4)
	now := time.Now()
	observe := func(load, staleLoad float64, took time.Duration) {
		p.Observe(Request{Start: now, Took: took, Budget: MaxBudget, Load: load, StaleLoad: staleLoad, Window: p.Window(), IsPressed: true, WasAnswered: true})
		now = now.Add(took)
	}
	const quick = 10 * time.Millisecond
	observe(smallestWindow, 0, quick)
	observe(4, 0, 20*time.Second)
	for range 10 {
		observe(3, 3, quick)
	}
	if p.Window() != smallestWindow {
		t.Errorf("alongside three full batches, the window has grown to %v", p.Window())
	}
	observe(smallestWindow, 0, quick)
	if p.Window() != 2*smallestWindow {
		t.Errorf("after one quick request, the window is %v, want %v", p.Window(), 2*smallestWindow)
	}
}
