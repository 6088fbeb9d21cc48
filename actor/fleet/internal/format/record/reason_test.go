package record

import "testing"

// The texts are written out, since rows of every release hold them.
func TestTheStoredReasonsKeepTheirTexts(t *testing.T) {
	for _, c := range []struct {
		err     error
		text    string
		want    Reason
		refusal bool
	}{
		{ErrStray, "the execution has finished or was never there", Stray, false},
		{ErrFirstParked, "the event that creates the execution is parked: replay that one first, or both together", FirstParked, false},
		{ErrRefused, "the workflow does not accept the event", Refused, true},
		{ErrNoRoom, "the workflow does not accept the event: the journal has no room for it", NoRoom, true},
		{ErrNotStarted, "the workflow does not accept the event: the run has not started", NotStarted, true},
		{ErrUnhandled, "no process that runs its definition knows this kind of event", Unhandled, false},
	} {
		if c.err.Error() != c.text {
			t.Errorf("the text %q has become %q", c.text, c.err)
		}
		got := ReasonIn(c.text)
		if got != c.want || got.IsRefusal() != c.refusal {
			t.Errorf("%q has the reason %d, want %d; it is a refusal: %t", c.text, got, c.want, got.IsRefusal())
		}
	}
}

func TestOnlyTheBeginningOfAnErrorIsItsReason(t *testing.T) {
	for text, want := range map[string]Reason{
		"":                   OtherReason,
		"the card is stolen": OtherReason,
		"step \"charge\": the execution has finished or was never there":                                     OtherReason,
		"the workflow does not accept the event: the input is too large":                                     Refused,
		"the workflow does not accept the event: the journal has no room for it or for an earlier one":       NoRoom,
		"the workflow does not accept the event: the run has not started; it gets the message after a start": NotStarted,
	} {
		if got := ReasonIn(text); got != want {
			t.Errorf("%q has the reason %d, want %d", text, got, want)
		}
	}
}
