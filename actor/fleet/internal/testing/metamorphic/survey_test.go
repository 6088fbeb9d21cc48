//go:build extra

package metamorphic

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// wrong begins a line that no run may have, disturbed or not.
const wrong = "wrong:"

// survey notes what a program has left behind.
func (t *tenant) survey() error {
	for _, name := range t.outside.received(t.name) {
		t.see("message %s", name)
	}
	return errors.Join(t.surveyRows(), t.surveyLabels(), t.surveyRun(), t.surveyStreams())
}

func (t *tenant) rows() ([]string, error) {
	return texts(t.db, "SELECT name FROM effects WHERE tenant=?", engine.Text(t.name))
}

func (t *tenant) surveyRows() error {
	rows, err := t.rows()
	if err != nil {
		return err
	}
	for _, name := range rows {
		t.see("row %s", name)
	}
	foreign, err := texts(t.db, "SELECT name FROM effects WHERE tenant=? AND setting NOT IN ('',tenant)", engine.Text(t.name))
	for _, name := range foreign {
		t.see("%s the row %s was written under the setting of another tenant", wrong, name)
	}
	return err
}

func (t *tenant) surveyLabels() error {
	for _, name := range t.labels {
		page, err := t.client.List(t.ctx, store.ListQuery{Labels: []store.Label{{Name: name, Value: t.name}}})
		if err != nil {
			return err
		}
		for _, it := range page.Items {
			t.see("label %s on a %s", name, it.DefinitionID)
		}
	}
	return nil
}

func (t *tenant) surveyRun() error {
	shown, x, err := flow.Load[progress](t.ctx, t.runs, runOf(t.name))
	if err != nil {
		return err
	}
	t.see("the run is %s, and shows %q", x.Status, shown.Got)
	t.see("the run cleans up in the order %q", t.outside.cleanupsOf(t.name))
	if x.Status != store.StatusDone && x.Status != store.StatusFailed && x.Status != store.StatusCancelled {
		t.see("%s the run has not ended", wrong)
	}
	for _, o := range t.workflow {
		if o.undone && x.Status != store.StatusDone && t.outside.stands(t.name, o.name) {
			t.see("%s %s has happened, and no compensation came after it", wrong, o.name)
		}
	}
	return nil
}

func (t *tenant) surveyStreams() error {
	names := []string{"run"}
	if t.job != nil {
		names = append(names, "job")
	}
	if len(t.handlers) > 0 {
		names = append(names, "record")
	}
	for _, name := range names {
		shown, err := t.follow(t.name + "/" + name)
		if err != nil {
			return err
		}
		for _, entry := range shown {
			t.see("the stream of the %s shows %s", name, entry.Data)
		}
	}
	return nil
}

// follow returns what a reader shows who drops the entries of earlier attempts.
func (t *tenant) follow(id string) ([]fleet.Entry[string], error) {
	var shown []fleet.Entry[string]
	for entry, err := range fleet.Follow[string](t.ctx, t.client, id, "") {
		isOutcome := errors.Is(err, fleet.ErrFailed) || errors.Is(err, fleet.ErrDiscarded)
		if isOutcome {
			break
		}
		if err != nil {
			return nil, err
		}
		shown = slices.DeleteFunc(shown, func(e fleet.Entry[string]) bool { return e.Key == entry.Key && e.Attempt != entry.Attempt })
		shown = append(shown, entry)
	}
	return shown, nil
}
