package workspace

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Open is the former name of New.
//
// Deprecated: Use [New].
func Open(ctx context.Context, eng engine.Engine, opts ...Option) (*Store, error) {
	return New(ctx, eng, opts...)
}

// Counters is the former name of Stats.
//
// Deprecated: Use [Stats].
type Counters = Stats

// Counters is the former name of Stats.
//
// Deprecated: Use [Store.Stats].
func (s *Store) Counters() Counters { return s.Stats() }

// Waiting returns how many transactions of this store are queued on a workspace.
//
// Deprecated: Use [Stats.Waiting], which counts all workspaces.
func (s *Store) Waiting(ref Ref) int { return s.queues.Waiting(ref) }

// Envelope returns the event with this id, and whether there is one.
//
// Deprecated: Use [Store.ByID].
func (s *Store) Envelope(ctx context.Context, ref Ref, id string) (Envelope, bool, error) {
	return only(s.ByID(ctx, ref, id))
}

// Envelope returns the event with this id, and whether there is one.
//
// Deprecated: Use [Tx.ByID].
func (t *Tx) Envelope(ctx context.Context, id string) (Envelope, bool, error) {
	return only(t.ByID(ctx, id))
}

func only[T any](found []T, err error) (v T, ok bool, _ error) {
	if err != nil || len(found) == 0 {
		return v, false, err
	}
	return found[0], true, nil
}

// ReadOption is one condition on events. [Store.Read] takes exactly one.
//
// Deprecated: Use [Query].
type ReadOption = Query

// After leaves out events up to and including this position.
//
// Deprecated: Set [Query.After].
func After(seq int64) ReadOption { return Query{After: seq} }

// Before leaves out events from this position on.
//
// Deprecated: Set [Query.Before], where 0 leaves out none.
func Before(seq int64) ReadOption { return Query{Before: cmp.Or(seq, 1)} }

// First takes the first n events.
//
// Deprecated: Set [Query.Limit], where 0 takes all.
func First(n int) ReadOption {
	if n == 0 {
		return Types()
	}
	return Query{Limit: n}
}

// Last takes the last n events.
//
// Deprecated: Set [Query.Last] and [Query.Limit], where 0 takes all.
func Last(n int) ReadOption {
	q := First(n)
	q.Last = true
	return q
}

// Types leaves out events of other types. No types leave out all.
//
// Deprecated: Set [Query.Types], where nil leaves out none.
func Types(types ...string) ReadOption { return Query{Types: append([]string{}, types...)} }

// The kinds of the documents that replaced a table each. The migration writes the same.
const (
	statesKindPrefix = "rules:state:" // and the rule's name
	progressKind     = "rules:progress"
	scheduleKind     = "rules:schedule"
	deadLetterKind   = "rules:dead-letter"
	storedRuleKind   = "rules:rule"
)

// State is what a rule remembers about one scope.
//
// Deprecated: Use a [Document] of the kind "rules:state:" + rule, named by the scope key. Its body is your JSON.
type State struct {
	ScopeKey string
	Value    json.RawMessage
}

func statesKind(rule string) (string, error) { return statesKindPrefix + rule, checkName("rule", rule) }

// States returns the states of a rule's scopes in the order asked for, without missing ones.
//
// Deprecated: Use [Tx.Get]; see [State].
func (t *Tx) States(ctx context.Context, rule string, scopeKeys ...string) ([]State, error) {
	kind, err := statesKind(rule)
	if err != nil {
		return nil, err
	}
	docs, err := t.Get(ctx, kind, scopeKeys...)
	var states []State
	for _, d := range docs {
		states = append(states, State{d.Name, d.Value})
	}
	return states, err
}

// SaveStates stores states of a rule; those of other scopes stay.
//
// Deprecated: Use [Tx.Put]; see [State].
func (t *Tx) SaveStates(rule string, states ...State) error {
	kind, err := statesKind(rule)
	if err != nil {
		return err
	}
	docs := make([]Document, len(states))
	for i, s := range states {
		docs[i] = Document{s.ScopeKey, s.Value}
	}
	return t.Put(kind, docs...)
}

// ClearStates deletes all states of a rule.
//
// Deprecated: Use [Tx.Clear]; see [State].
func (t *Tx) ClearStates(rule string) error {
	kind, err := statesKind(rule)
	if err != nil {
		return err
	}
	return t.Clear(kind)
}

// LoadState returns the state of one scope, decoded, and whether there is one.
//
// Deprecated: Use [Load]; see [State].
func LoadState[T any](ctx context.Context, t *Tx, rule, scopeKey string) (v T, found bool, err error) {
	kind, err := statesKind(rule)
	if err != nil {
		return v, false, err
	}
	return Load[T](ctx, t, kind, scopeKey)
}

// SaveState stores the state of one scope, encoded as JSON.
//
// Deprecated: Use [Save]; see [State].
func SaveState[T any](t *Tx, rule, scopeKey string, v T) error {
	kind, err := statesKind(rule)
	if err != nil {
		return err
	}
	return Save(t, kind, scopeKey, v)
}

// decoded is a document and its value.
type decoded[T any] struct {
	name  string
	value T
}

func decodeAll[T any](docs []Document, err error) ([]decoded[T], error) {
	if err != nil {
		return nil, err
	}
	out := make([]decoded[T], len(docs))
	for i, d := range docs {
		out[i].name = d.Name
		if err := json.Unmarshal(d.Value, &out[i].value); err != nil {
			return nil, fmt.Errorf("document %q: %w", d.Name, err)
		}
	}
	return out, nil
}

// creation orders the documents of a kind by when they were first saved.
type creation struct {
	Position int64 `json:"position"`
}

// creationOf returns the position that a document has, or the next one of its kind.
func (t *Tx) creationOf(ctx context.Context, kind, name string) (creation, error) {
	c, found, err := Load[creation](ctx, t, kind, name)
	if err != nil || found {
		return c, err
	}
	all, err := decodeAll[creation](t.List(ctx, kind))
	for _, d := range all {
		c.Position = max(c.Position, d.value.Position)
	}
	c.Position++
	return c, err
}

// Progress is how far a rule has come in a log.
//
// Deprecated: Use a [Document] of the kind "rules:progress", named by the rule. Its body has these
// fields, and "position", the order of creation.
type Progress struct {
	// Cursor is the position of the last event that the rule has evaluated.
	Cursor int64 `json:"cursor"`
	// Generation grows whenever the rule starts over.
	Generation int64 `json:"generation"`
	// Definition is a hash of the rule.
	Definition string `json:"definition"`
	// Deadlines are times to come, by scope key.
	Deadlines map[string]time.Time `json:"deadlines,omitempty"`
	// SilentThrough is the position up to which nothing is recorded.
	SilentThrough int64 `json:"silent_through,omitempty"`
}

// RuleProgress is the progress of one rule.
//
// Deprecated: Use a [Document]; see [Progress].
type RuleProgress struct {
	Rule string
	Progress
}

type progressBody struct {
	creation
	Progress
}

// Progress returns a rule's progress, and whether there is any.
//
// Deprecated: Use [Load]; see [Progress].
func (t *Tx) Progress(ctx context.Context, rule string) (Progress, bool, error) {
	return Load[Progress](ctx, t, progressKind, rule)
}

// SaveProgress stores a rule's progress. A negative cursor is [ErrInvalid].
//
// Deprecated: Use [Save]; see [Progress].
func (t *Tx) SaveProgress(ctx context.Context, rule string, p Progress) error {
	if p.Cursor < 0 {
		return invalid("Progress.Cursor", "is negative")
	}
	c, err := t.creationOf(ctx, progressKind, rule)
	if err != nil {
		return err
	}
	return Save(t, progressKind, rule, progressBody{c, p})
}

// Progress returns the progress of all rules, in the order in which they were first saved.
//
// Deprecated: Use [Store.Documents]; see [Progress].
func (s *Store) Progress(ctx context.Context, ref Ref) ([]RuleProgress, error) {
	docs, err := decodeAll[progressBody](s.Documents(ctx, ref, progressKind))
	slices.SortStableFunc(docs, func(a, b decoded[progressBody]) int { return cmp.Compare(a.value.Position, b.value.Position) })
	var out []RuleProgress
	for _, d := range docs {
		out = append(out, RuleProgress{d.name, d.value.Progress})
	}
	return out, err
}

// Tick is the last tick of a schedule, in UTC and whole microseconds.
//
// Deprecated: Use a [Document] of the kind "rules:schedule", named by the schedule. Its body has
// "position", the order of creation, and "ticked_at" in microseconds since 1970.
type Tick struct {
	Schedule string
	At       time.Time
}

type tickBody struct {
	creation
	TickedAt int64 `json:"ticked_at"` // microseconds since 1970
}

// Schedule returns the time of a schedule's last tick, and whether there was one.
//
// Deprecated: Use [Load]; see [Tick].
func (t *Tx) Schedule(ctx context.Context, name string) (time.Time, bool, error) {
	tick, found, err := Load[tickBody](ctx, t, scheduleKind, name)
	if !found {
		return time.Time{}, false, err
	}
	return instant(tick.TickedAt, 0), true, nil
}

// SaveSchedule stores the time of a schedule's last tick. The zero time is [ErrInvalid].
//
// Deprecated: Use [Save]; see [Tick].
func (t *Tx) SaveSchedule(ctx context.Context, name string, at time.Time) error {
	if at.IsZero() {
		return invalid("time", "is zero")
	}
	c, err := t.creationOf(ctx, scheduleKind, name)
	if err != nil {
		return err
	}
	return Save(t, scheduleKind, name, tickBody{c, at.UnixMicro()})
}

// Schedules returns the last ticks of all schedules, in the order in which they were first saved.
//
// Deprecated: Use [Store.Documents]; see [Tick].
func (s *Store) Schedules(ctx context.Context, ref Ref) ([]Tick, error) {
	docs, err := decodeAll[tickBody](s.Documents(ctx, ref, scheduleKind))
	slices.SortStableFunc(docs, func(a, b decoded[tickBody]) int { return cmp.Compare(a.value.Position, b.value.Position) })
	var out []Tick
	for _, d := range docs {
		out = append(out, Tick{d.name, instant(d.value.TickedAt, 0)})
	}
	return out, err
}

// DeadLetter is an event that a rule could not evaluate.
//
// Deprecated: Use a [Document] of the kind "rules:dead-letter", whose name sorts by age. Its body has these fields.
type DeadLetter struct {
	Rule  string `json:"rule"`
	Seq   int64  `json:"seq"`
	Error string `json:"error"`
}

// DeadLetter adds to the dead letters. Bytes of an error that are not UTF-8 become U+FFFD.
//
// Deprecated: Use [Save]; see [DeadLetter].
func (t *Tx) DeadLetter(letters ...DeadLetter) error {
	written := 0
	if docs := t.docs[deadLetterKind]; docs != nil {
		written = len(docs.own)
	}
	docs := make([]Document, len(letters))
	for i, letter := range letters {
		body, err := json.Marshal(letter)
		if err := cmp.Or(err, checkName("DeadLetter.Rule", letter.Rule)); err != nil {
			return err
		}
		// These names sort by age, and after the migrated ones, which are all digits.
		docs[i] = Document{fmt.Sprintf("r%019d.%09d", t.base.revision, written+i), body}
	}
	return t.Put(deadLetterKind, docs...)
}

// DeadLetters returns the dead letters of a rule, or all if rule is empty, the oldest first.
//
// Deprecated: Use [Store.Documents]; see [DeadLetter].
func (s *Store) DeadLetters(ctx context.Context, ref Ref, rule string) ([]DeadLetter, error) {
	docs, err := decodeAll[DeadLetter](s.Documents(ctx, ref, deadLetterKind))
	var out []DeadLetter
	for _, d := range docs {
		if rule == "" || d.value.Rule == rule {
			out = append(out, d.value)
		}
	}
	return out, err
}

// StoredRule is the latest version of a rule that is kept as data.
//
// Deprecated: Use a [Document] of the kind "rules:rule", named by the rule. Its body has "version",
// "status", "rule" and "provenance".
type StoredRule struct {
	Name string
	// Version counts from 1.
	Version int64
	// Status is RuleActive or RuleArchived.
	Status string
	// Rule and Provenance are the application's JSON.
	Rule, Provenance json.RawMessage
}

// The statuses of a stored rule.
//
// Deprecated: Keep the status in a [Document]; see [StoredRule].
const (
	RuleActive   = "active"
	RuleArchived = "archived"
)

// ErrVersion matches a [*VersionError].
//
// Deprecated: Compare versions in the transaction that saves the [Document].
var ErrVersion = errors.New("not the next version")

// VersionError says that a stored rule was given the version Got where Want comes next.
//
// Deprecated: Compare versions in the transaction that saves the [Document].
type VersionError struct {
	Rule      string
	Want, Got int64
}

// Error names the rule and both versions.
func (e *VersionError) Error() string {
	return fmt.Sprintf("rule %q: version %d was given, %d comes next", e.Rule, e.Got, e.Want)
}

// Is reports whether target is ErrVersion.
func (e *VersionError) Is(target error) bool { return target == ErrVersion }

// StoredRule returns a stored rule, archived or not, and whether there is one.
//
// Deprecated: Use [Load]; see [StoredRule].
func (t *Tx) StoredRule(ctx context.Context, name string) (StoredRule, bool, error) {
	rule, found, err := Load[StoredRule](ctx, t, storedRuleKind, name)
	if found {
		rule.Name = name
	}
	return rule, found, err
}

// SaveStoredRule stores the next version of a rule. Any other version is a [*VersionError].
//
// Deprecated: Use [Save]; see [StoredRule].
func (t *Tx) SaveStoredRule(ctx context.Context, rule StoredRule) error {
	if rule.Status != RuleActive && rule.Status != RuleArchived {
		return invalid("StoredRule.Status", "is neither active nor archived")
	}
	if rule.Provenance == nil {
		rule.Provenance = json.RawMessage("null")
	}
	if err := cmp.Or(checkDocument("StoredRule.Rule", rule.Rule), checkDocument("StoredRule.Provenance", rule.Provenance)); err != nil {
		return err
	}
	old, _, err := t.StoredRule(ctx, rule.Name)
	if err != nil {
		return err
	}
	if rule.Version != old.Version+1 {
		return &VersionError{Rule: rule.Name, Want: old.Version + 1, Got: rule.Version}
	}
	// An encoder would reformat the application's JSON.
	body := fmt.Appendf(nil, `{"version":%d,"status":%q,"rule":%s,"provenance":%s}`, rule.Version, rule.Status, rule.Rule, rule.Provenance)
	return t.Put(storedRuleKind, Document{rule.Name, body})
}

// StoredRules returns the active rules, by name.
//
// Deprecated: Use [Tx.List]; see [StoredRule].
func (t *Tx) StoredRules(ctx context.Context) ([]StoredRule, error) {
	return activeRules(t.List(ctx, storedRuleKind))
}

// StoredRules returns the active rules of a workspace, by name.
//
// Deprecated: Use [Store.Documents]; see [StoredRule].
func (s *Store) StoredRules(ctx context.Context, ref Ref) ([]StoredRule, error) {
	return activeRules(s.Documents(ctx, ref, storedRuleKind))
}

func activeRules(docs []Document, err error) ([]StoredRule, error) {
	all, err := decodeAll[StoredRule](docs, err)
	var active []StoredRule
	for _, d := range all {
		if d.value.Status == RuleActive {
			d.value.Name = d.name
			active = append(active, d.value)
		}
	}
	return active, err
}
