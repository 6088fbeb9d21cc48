//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// outlived leaves an id with nothing but so many failed jobs.
func (p post) outlived(id string, failed int) {
	for range failed {
		p.send("brief", id, "bad")
	}
	p.send("brief", id, "ann")
	p.f.Advance(time.Minute)
}

func TestJobsThatHaveOutlivedTheLastOneAreDeleted(t *testing.T) {
	testkit.Slow(t)
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "brief", func(_ context.Context, l letter) (string, error) {
			if l.To == "bad" {
				return "", fleet.Permanent(errors.New("no route"))
			}
			return "", nil
		}, fleet.WithoutParking(), fleet.WithRetention(20*time.Second, 0))
		wantGone := func(id string) {
			t.Helper()
			p.ask(httptest.NewRequest("GET", "/?id="+id, nil), http.StatusNotFound)
		}

		p.outlived("one", 1)
		p.post("do=delete-rows&sure=yes" + p.ticks("state=failed"))
		wantGone("one")

		p.outlived("two", 2)
		wants(t, p.question("do=delete-rows"+p.ticks("state=failed")), "Delete 2 jobs?")
		wants(t, p.get("?id=two"), "Other jobs of this id", `name="do" value="delete-rows"`)
		_, sure, _ := strings.Cut(p.question("do=delete&id=two"), `name="sure" value="`)
		sure, _, _ = strings.Cut(sure, `"`)

		p.send("brief", "two", "bob")
		p.ask(form("/", "do=delete&id=two&sure="+sure), http.StatusConflict)
		p.f.Advance(time.Minute)
		p.post("do=delete&id=two&sure=" + sure)
		wantGone("two")
	})
}

func TestAFailedJobIsRetriedHoweverManyHaveFollowedIt(t *testing.T) {
	testkit.Slow(t)
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "logged", func(_ context.Context, l letter) (string, error) {
			if l.To == "bad" && p.broken.Load() {
				return "", fleet.Permanent(errors.New("no route"))
			}
			return "", nil
		}, fleet.WithoutParking(), fleet.WithHistory(1000))
		p.send("logged", "acme", "bad")
		for range 200 {
			p.f.Send("logged", "acme", fleet.Start, letter{To: "ann"})
		}
		p.f.Advance(5 * time.Second)
		p.broken.Store(false)
		wants(t, p.post("sure=yes&do=retry-rows"+p.ticks("state=failed")), "n=1")
		p.f.Advance(2 * time.Second)
		wants(t, p.get("?view=list&state=failed"), "No job or run is failed")
	})
}

func TestTickedFailuresOfAnIDAreRetriedTogether(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("hook", "acme", "bad-1")
		p.send("hook", "acme", "bad-2") // It has to wait for the end of the first.
		p.send("hook", "globex", "bad-3")
		p.broken.Store(false)
		wants(t, p.post("do=retry-rows"+p.ticks("state=failed")), "n=3")
		p.f.Advance(2 * time.Second)
		if len(p.delivered) != 3 {
			t.Errorf("%d were delivered", len(p.delivered))
		}
	})
}
