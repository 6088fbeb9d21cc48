package monitor

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// Paced returns the long changes that the page reports, the newest first: the latest for a while, the one that the address
// names, and above the cancelled jobs those that can be undone.
func (r *request) Paced() (shown []*paced) {
	offersUndo := r.Get("state") == string(jobrows.Cancelled) && r.Get("undo") == ""
	for i, p := range r.h.pacer.newestFirst() {
		if i == 0 && p.isNews() || p.ID == r.result || offersUndo && p.canBeUndone() {
			shown = append(shown, p)
		}
	}
	return shown
}

// isNews reports whether everybody should see it.
func (p *paced) isNews() bool {
	if !p.Ended() {
		return true
	}
	shownFor := time.Minute
	if p.err != nil {
		shownFor = time.Hour
	}
	return time.Since(p.endedAt) <= shownFor
}

func (p *paced) canBeUndone() bool { return p.Ended() && p.isUndoable }

// find returns nil if the change is not known.
func (p *pacer) find(id string) *paced {
	all := p.newestFirst()
	if i := slices.IndexFunc(all, func(c *paced) bool { return c.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// onlyUndone returns the filter that keeps the undo of a cancellation from the jobs that others have cancelled since. It is nil
// if the request names no cancellation whose jobs are known.
func (r *request) onlyUndone() func(*joblist.Row) bool {
	p := r.h.pacer.find(r.Get("undo"))
	if p == nil || !p.canBeUndone() || p.counted == nil {
		return nil
	}
	return func(row *joblist.Row) bool { return p.counted.HasID(row.ID) }
}

// readResult takes from the address which submission or change has led to the page, and says what the page shows of that.
func (r *request) readResult() {
	if r.values.Has("again") {
		r.Hints = append(r.Hints, hint{Text: firstResult})
	}
	r.result = r.Get("result")
	r.values.Del("again")
	r.values.Del("result")
	if r.result != "" && r.h.pacer.find(r.result) == nil {
		r.Hints = append(r.Hints, hint{Text: "This process of the web UI does not know the result of your change.", LinkText: "See the audit log", Link: link("view", "audit")})
	}
	switch {
	case r.Get("undo") == "":
	case r.onlyUndone() == nil:
		r.Hints = append(r.Hints, hint{Text: "This process of the web UI does not know which jobs you have cancelled. The list also has those that others have cancelled since."})
	default:
		r.Hints = append(r.Hints, hint{Text: "This list has only the jobs of one cancellation."})
	}
}
