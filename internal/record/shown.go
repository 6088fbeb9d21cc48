package record

import "github.com/quorate/quorate/store"

// lastShown holds what a run showed, once its result has taken that place in Context.
const lastShown = "quorate_shown"

// KeepShown prepares a run for getting its result.
func KeepShown(run *store.Execution) error {
	if run.Context.Len() == 0 {
		return nil
	}
	return run.History.Set(lastShown, run.Context)
}

// ShownBy returns what a run has shown last. It is empty if that is nothing.
func ShownBy(run *store.Execution) (shown store.Object, err error) {
	if run.Status != store.StatusDone {
		return run.Context, nil
	}
	_, err = run.History.Get(lastShown, &shown)
	return shown, err
}

// ShownBeforeResult is [ShownBy] as JSON if a result has taken its place, and otherwise "".
func ShownBeforeResult(run *store.Execution) string {
	if shown, _ := ShownBy(run); run.Status == store.StatusDone && shown.Len() > 0 {
		return shown.Raw()
	}
	return ""
}
