package monitor

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/base/names"
)

// destructive are the buttons that end or delete all that their filters select.
var destructive = []string{"cancel", "cancel-list", "terminate", "delete", "delete-list", "discard"}

// checkSeparator refuses such a button for a prefix like "customer/7", which also matches the ids of "customer/70".
func (r *request) checkSeparator(d *deed) error {
	prefix := r.Get("prefix")
	namesOneEvent := r.values.Has("seq") // The filters then only name the view to return to.
	if prefix == "" || names.EndsWithSeparator(prefix) || namesOneEvent || !slices.Contains(destructive, d.Do) {
		return nil
	}
	return badFilter(fmt.Sprintf("The prefix “%s” does not end with a separator such as /, so it may match the ids of others. Nothing was changed.", prefix))
}
