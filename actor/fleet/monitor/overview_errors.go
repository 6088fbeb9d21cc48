package monitor

import (
	"cmp"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// The groups of errors come from samples, and the overview has room for few. Neither may hide that a definition fails.

// completeErrors accounts for the failures that the samples have missed.
func (o *overview) completeErrors() {
	o.Failing = slices.Clone(o.Failing) // other viewers share it
	for _, s := range o.Status {
		o.squareWith(s.DefinitionID, "parked", s.Parked)
		o.squareWith(s.DefinitionID, "failed", s.Failed)
		if s.Jobs != nil { // A workflow's count includes its steps.
			o.squareWith(s.DefinitionID, "retrying", s.Jobs.Retrying)
		}
	}
}

// mergeErrors makes one row of an error that several definitions have, and puts the largest rows first.
func (o *overview) mergeErrors() {
	var merged []failing
	places := make(map[[2]string]int)
	for _, f := range o.Failing {
		f.size = max(f.size, f.N)
		key := [2]string{f.Kind, f.Error}
		switch i, isKnown := places[key]; {
		case f.HasAnyError || f.DefinitionID == "":
			merged = append(merged, f)
		case isKnown:
			merged[i].add(f)
		default:
			places[key] = len(merged)
			merged = append(merged, f)
		}
	}
	slices.SortStableFunc(merged, func(a, b failing) int { return b.size - a.size })
	o.Failing = merged
}

// captionErrors gives the rows texts that tell them apart.
func (o *overview) captionErrors() {
	var texts []string
	for _, f := range o.Failing {
		texts = append(texts, f.Error)
	}
	for i, caption := range errortext.Captions(texts) {
		o.Failing[i].Caption = caption
	}
}

func (f *failing) add(other failing) {
	plus(&f.Count, other.Count)
	f.size += other.size
	f.texts = maps.Clone(f.texts) // other viewers share it
	for text, n := range other.texts {
		f.texts[text] += n
	}
	f.others = append(f.others, other.DefinitionID)
	if f.Thing != other.Thing {
		f.Thing = "event"
		if f.Kind == "failed" {
			f.Thing = "execution"
		}
	}
}

// Definitions returns those that have the error.
func (f failing) Definitions() []string {
	return slices.Sorted(slices.Values(append([]string{f.DefinitionID}, f.others...)))
}

// OnlyDefinition returns the value of the filter by definition that selects the row. It is "" if there are several.
func (f failing) OnlyDefinition() string {
	if len(f.others) > 0 {
		return ""
	}
	return f.DefinitionID
}

// Filter selects the row among jobs or events.
func (f failing) Filter() string { return f.Caption.Filter(f.Error) }

// Texts returns a row for each of its most frequent errors, if it stands for several.
func (f failing) Texts() (rows []failing) {
	texts := errortext.Frequent(f.texts)
	for i, caption := range errortext.Captions(texts) {
		row := f
		row.Error, row.N, row.texts = texts[i], f.texts[texts[i]], nil
		row.Caption = errortext.Caption{Text: caption.Text, SharesFirstLine: f.Caption.SharesFirstLine}
		rows = append(rows, row)
	}
	return rows
}

// IsOfStrays reports whether the row's events found no execution to handle them. Retry all would leave them all out.
func (f failing) IsOfStrays() bool { return record.ReasonIn(f.Error) == record.Stray }

// With passes a row of errors to its template. isText is true for a row inside another.
func (r *request) With(row any, isText bool) map[string]any {
	return map[string]any{"Request": r, "Row": row, "IsText": isText}
}

// foldedErrors describes the rows behind the link to more errors.
type foldedErrors struct {
	Count       int
	Definitions []string
}

// urgency orders the rows of errors, so that what needs a person comes first.
type urgency int

const (
	needsPerson urgency = iota // parked, hung or failed
	isRetried                  // it may recover by itself
)

func (f failing) urgency() urgency {
	if f.Kind == "retrying" {
		return isRetried
	}
	return needsPerson
}

// errorRow is a row in the list of errors. It has either a step or a group.
type errorRow struct {
	Step  *oncall.StepRow
	Group *failing

	urgency     urgency
	size        int
	definitions []string
}

// Errors returns the rows for the steps and groups, the most urgent first, and then the largest.
func (o overview) Errors() (rows []errorRow) {
	for _, step := range o.Steps {
		row := errorRow{Step: &step, urgency: isRetried, size: step.Runs.N, definitions: []string{step.DefinitionID}}
		if step.Hung {
			row.urgency = needsPerson
		}
		rows = append(rows, row)
	}
	for _, group := range o.Failing {
		rows = append(rows, errorRow{Group: &group, urgency: group.urgency(), size: group.size, definitions: group.Definitions()})
	}
	slices.SortStableFunc(rows, func(a, b errorRow) int { return cmp.Or(cmp.Compare(a.urgency, b.urgency), b.size-a.size) })
	return rows
}

// keepFirstErrors keeps the first few rows, and names the definitions of the others.
func (o *overview) keepFirstErrors() {
	rows := o.Errors()
	shown := min(fewErrors, len(rows))
	o.Steps, o.Failing = nil, nil
	for _, row := range rows[:shown] {
		if row.Step != nil {
			o.Steps = append(o.Steps, *row.Step)
		} else {
			o.Failing = append(o.Failing, *row.Group)
		}
	}
	definitions := make(map[string]bool)
	for _, row := range rows[shown:] {
		for _, name := range row.definitions {
			definitions[name] = true
		}
	}
	delete(definitions, "")
	o.Folded = foldedErrors{Count: len(rows) - shown, Definitions: slices.Sorted(maps.Keys(definitions))}
}

// arrangeErrors chooses the groups of the longer list. Each definition gets a row before any gets a second.
func (o *overview) arrangeErrors() {
	type subject struct{ definition, kind string }
	var ofDefinitions, ofKinds, others []failing
	hasRow := make(map[subject]bool)
	slices.SortStableFunc(o.Failing, func(a, b failing) int { return cmp.Compare(a.urgency(), b.urgency()) })
	for _, f := range o.Failing {
		definition, kind := subject{f.DefinitionID, ""}, subject{f.DefinitionID, f.Kind}
		switch {
		case !hasRow[definition]:
			ofDefinitions = append(ofDefinitions, f)
		case !hasRow[kind]:
			ofKinds = append(ofKinds, f)
		default:
			others = append(others, f)
		}
		hasRow[definition] = true
		hasRow[kind] = true
	}
	shown := min(len(o.Failing), max(mostErrors, len(ofDefinitions)))
	o.MoreFailing = len(o.Failing) - shown
	o.Failing = slices.Concat(ofDefinitions, ofKinds, others)[:shown]
}

// squareWith compares a definition's groups of one kind with their total. If the sample has missed some, the groups
// say that there may be more. If it has missed all, a row without an error stands for them.
func (o *overview) squareWith(definition, kind string, total store.Count) {
	var own []*failing
	sampled := 0
	for i, f := range o.Failing {
		if f.DefinitionID == definition && f.Kind == kind {
			own = append(own, &o.Failing[i])
			sampled += f.N
		}
	}
	for _, f := range own {
		f.More = total.More || sampled < total.N
		f.size = int(int64(f.N) * int64(total.N) / int64(sampled))
	}
	// The failed executions of handlers are listed by their errors alone.
	if sampled == 0 && total.N > 0 && kind != "failed" {
		o.Failing = append(o.Failing, failing{Kind: kind, DefinitionID: definition, Thing: "event", Count: total, HasAnyError: true})
	}
}
