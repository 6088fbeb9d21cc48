package joblist

import (
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// OmittedErrors says how many failed attempts are missing from Error and EarlierErrors, or returns "" if none is known
// to be missing. The number is a lower bound, because an operator's retry resets Attempts but keeps the errors.
func (info Info[S]) OmittedErrors() string {
	failures := info.Attempts
	if jobrows.State(info.State) == jobrows.Done {
		failures--
	}
	kept := len(info.EarlierErrors) + 1
	if failures <= kept {
		return ""
	}
	return "not kept: at least " + words.Number(store.Count{N: failures - kept}, "other error")
}
