//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

func TestWhatIsHiddenOfAJobIsHiddenAtItsParent(t *testing.T) {
	hide := monitor.WithData(func(_ *http.Request, definition, data string) string {
		if definition == "vault" {
			return strings.ReplaceAll(data, "s3cret", "***")
		}
		return data
	})
	atPost(t, func(t *testing.T, p post) {
		opens := time.Now().Add(time.Minute)
		vault := fleet.Job(p.f.Fleet, "vault", func(_ context.Context, name string) (string, error) {
			if time.Now().Before(opens) {
				return "", fleet.Again(time.Minute)
			}
			return name + " has s3cret", nil
		})
		flow.Define(p.f.Fleet, "audit", func(r *flow.Run, _ letter) (int, error) {
			child := flow.Spawn(r, "child", vault, "ann")
			_, called := flow.Call(r, "call", vault, r.ID()+"/vault", "ben").Await()
			_, spawned := child.Await()
			return 0, errors.Join(called, spawned)
		}, fleet.WithTrace(), fleet.WithTracePayloads())
		p.send("audit", "done", "")
		p.send("audit", "held", "")
		p.post("do=suspend&id=held") // The results stay in its mailbox.
		p.f.Advance(2 * time.Minute)

		for _, id := range []string{"done", "held"} {
			page := p.get("?id=" + id)
			wants(t, page, "ann has ***", "ben has ***")
			lacks(t, page, "s3cret")
		}
	}, hide)
}
