package monitor_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestReleasedDeleteTakesNoEarlierJob(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("hook", "acme", "bad-invoice")
		p.send("hook", "acme", "receipt")
		p.send("hook", "globex", "bad")
		p.send("mail", "parked", "bad")
		wants(t, p.post("do=delete-jobs&sure=yes"+p.ticks("")), "n=2", "left=2")
		wants(t, p.get("?view=list"), "bad-invoice", "<span>all</span> <b>2</b>")
	})
}

func TestReleasedRetryTakesOneFailureOfAnID(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("hook", "acme", "bad-1")
		p.send("hook", "acme", "bad-2") // It has to wait for the end of the first.
		p.send("hook", "globex", "bad-3")
		p.broken.Store(false)
		answer := p.ask(form("/", "do=retry-jobs"+p.ticks("state=failed")), http.StatusConflict).Body.String()
		wants(t, answer, "after 2 jobs", "try again when")
		p.f.Advance(2 * time.Second)
		last := p.ticks("state=failed")
		wants(t, p.post("do=retry-jobs"+last), "n=1")
		wants(t, p.question("do=retry-jobs"+last), "has been retried or removed")
	})
}

func TestReleasedRetryTakesNoRunThatHasFailedByItsChild(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		hook := fleet.NewMethod[letter, string](p.f.Fleet, "hook", fleet.Start)
		flow.Define(p.f.Fleet, "campaign", func(r *flow.Run, l letter) (string, error) {
			return flow.Spawn(r, "hook", hook, l).Await()
		})
		p.send("campaign", "spring", "bad")
		p.broken.Store(false)
		run := p.ticks("definition=campaign")
		wants(t, p.post("do=retry-jobs&sure=yes"+run), "n=0")
		wants(t, p.post("do=retry-rows"+run), "n=1")
	})
}

func TestReleasedCancelTakesNoJobOfASharedID(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		later := fleet.At(time.Now().Add(time.Hour))
		p.send("mail", "shared", "ann", later)
		p.send("mail", "shared", "bob", later)
		p.send("mail", "alone", "cy", later)
		wants(t, p.post("do=cancel-jobs&sure=yes"+p.ticks("")), "n=1", "left=2")
	})
}
