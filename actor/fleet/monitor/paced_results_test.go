package monitor_test

import (
	"regexp"
	"testing"
)

var banner = regexp.MustCompile(`(?s)<div class="did paced.*?</div>`)

func TestAResultNamesTheFiltersOfItsChange(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "customer/7/1", "bad")
		p.answer(p.question("do=cancel-list&definition=mail&prefix=customer/7/"))
		wants(t, banner.FindString(p.get("?view=list&definition=hook")), "To undo this", "definition <b>mail</b>", "prefix <b>customer/7/</b>")
	})
}
