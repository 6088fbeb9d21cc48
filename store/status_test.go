package store

import (
	"strings"
	"testing"
)

func TestStatus(t *testing.T) {
	for _, c := range []struct {
		status          Status
		valid, finished bool
	}{
		{StatusPending, true, false}, {StatusRunning, true, false}, {StatusSuspended, true, false},
		{StatusCancelling, true, false}, {StatusDone, true, true}, {StatusCancelled, true, true},
		{StatusFailed, true, true}, {"", false, false}, {"done", false, false}, {"DONE ", false, false},
	} {
		if c.status.Valid() != c.valid || c.status.Finished() != c.finished {
			t.Errorf("%q: valid %v, finished %v", c.status, c.status.Valid(), c.status.Finished())
		}
	}
}

func TestInvalidStatusIsRefusedWithTheValidOnes(t *testing.T) {
	s := fakeStore(&fakeEngine{})
	e := NewExecution("order")
	e.Status = "paid"
	_, commitErr := s.PrepareCommit(&Commit{Execution: e})
	_, listErr := s.newListBuilder(&ListQuery{Status: []Status{e.Status}}, defaultPageSize)
	for _, err := range []error{commitErr, listErr} {
		for _, status := range allStatuses {
			if err == nil || !strings.Contains(err.Error(), string(status)) {
				t.Errorf("the error %q does not name %s", err, status)
			}
		}
	}
}
