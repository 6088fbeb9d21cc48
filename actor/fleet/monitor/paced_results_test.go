//go:build extra

package monitor_test

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

var banner = regexp.MustCompile(`(?s)<div class="did paced.*?</div>`)

func TestAResultNamesTheFiltersOfItsChange(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "customer/7/1", "bad")
		p.answer(p.question("do=cancel-list&definition=mail&prefix=customer/7/"))
		wants(t, banner.FindString(p.get("?view=list&definition=hook")), "To undo this", "definition <b>mail</b>", "prefix <b>customer/7/</b>")
	})
}

func TestAResultShowsItsAge(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "m/1", "bad")
		p.answer(p.question("do=delete-list&definition=mail"))
		p.f.Advance(30 * time.Second)
		wants(t, banner.FindString(p.get("?view=list&definition=hook")), "1 changed, finished", "s ago")
	})
}

func TestAnUndoSaysThatItsJobsAreGone(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		fleet.Job(p.f.Fleet, "brief", func(context.Context, letter) (int, error) { return 0, nil }, fleet.WithRetention(time.Minute, time.Minute))
		p.send("brief", "b/1", "ann", fleet.At(time.Now().Add(time.Hour)))
		p.answer(p.question("do=cancel-list&definition=brief"))
		undo := links(banner.FindString(p.get("?view=list")))[0]
		rerun := strings.NewReplacer("?", "do=rerun-list&", "view=list", "").Replace(undo)
		const reason = "Retention may have removed them"
		lacks(t, p.get(undo)+p.question(rerun), reason)
		p.f.Advance(20 * time.Minute)
		wants(t, p.get(undo), reason)
		wants(t, p.question(rerun), "Run 0 jobs again?", reason)
	})
}

func TestACancellationSaysThatRetentionEndsItsUndo(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		const limit = "only until retention removes them"
		p.send("mail", "m/1", "bad")
		question := p.question("do=cancel-list&definition=mail")
		wants(t, question, limit)
		p.answer(question)
		wants(t, banner.FindString(p.get("?view=list")), "To undo this", limit)
	})
}
