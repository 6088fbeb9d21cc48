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

// Waiting returns the number of this store's transactions that are waiting to start on the given
// workspace.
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

// ReadOption is an alias of Query, which selects the events that [Store.Read] returns.
//
// Deprecated: Use [Query].
type ReadOption = Query

// After returns a query for the events whose position in the log is greater than seq.
//
// Deprecated: Set [Query.After].
func After(seq int64) ReadOption { return Query{After: seq} }

// Before returns a query for the events whose position in the log is less than seq.
//
// Deprecated: Set [Query.Before]. In that field, 0 means no upper bound.
func Before(seq int64) ReadOption { return Query{Before: cmp.Or(seq, 1)} }

// First returns a query for the first n events of a log.
//
// Deprecated: Set [Query.Limit]. In that field, 0 means no limit.
func First(n int) ReadOption {
	if n == 0 {
		return Types()
	}
	return Query{Limit: n}
}

// Last returns a query for the last n events of a log.
//
// Deprecated: Set [Query.Last] and [Query.Limit]. A Limit of 0 means no limit.
func Last(n int) ReadOption {
	q := First(n)
	q.Last = true
	return q
}

// Types returns a query for the events that have one of the given types. Without arguments, the
// query selects no events.
//
// Deprecated: Set [Query.Types]. In that field, nil selects all events.
func Types(types ...string) ReadOption { return Query{Types: append([]string{}, types...)} }

// The kinds of the documents that replaced a table each. The migration writes the same.
const (
	statesKindPrefix = "rules:state:" // and the rule's name
	progressKind     = "rules:progress"
	scheduleKind     = "rules:schedule"
	deadLetterKind   = "rules:dead-letter"
	storedRuleKind   = "rules:rule"
)

// State is the JSON data that an application's event-processing rule stores about one subject, such
// as an order. ScopeKey identifies the subject.
//
// Deprecated: Store the JSON in a [Document] whose kind is "rules:state:" + rule, and whose name is
// the scope key.
type State struct {
	ScopeKey string
	Value    json.RawMessage
}

func statesKind(rule string) (string, error) { return statesKindPrefix + rule, checkName("rule", rule) }

// States returns the data that the named rule has saved about some subjects, such as orders.
// scopeKeys are the subjects' keys, and give the order of the result. Keys without a saved state
// are omitted.
//
// Deprecated: Use [Tx.Get]. The comment on the type [State] says which documents hold this data.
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

// SaveStates stores the given [State] values for the named rule. Each replaces any saved state with
// the same ScopeKey.
//
// Deprecated: Use [Tx.Put]. The comment on the type [State] says which documents hold this data.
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

// ClearStates deletes every [State] that is saved for the named rule.
//
// Deprecated: Use [Tx.Clear]. The comment on the type [State] says which documents hold this data.
func (t *Tx) ClearStates(rule string) error {
	kind, err := statesKind(rule)
	if err != nil {
		return err
	}
	return t.Clear(kind)
}

// LoadState reads the [State] saved under rule and scopeKey, and decodes its JSON into a T. found
// is false if there is no such state.
//
// Deprecated: Use [Load]. The comment on the type [State] says which documents hold this data.
func LoadState[T any](ctx context.Context, t *Tx, rule, scopeKey string) (v T, found bool, err error) {
	kind, err := statesKind(rule)
	if err != nil {
		return v, false, err
	}
	return Load[T](ctx, t, kind, scopeKey)
}

// SaveState encodes v as JSON, and stores it as the [State] for rule and scopeKey.
//
// Deprecated: Use [Save]. The comment on the type [State] says which documents hold this data.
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

// Progress records how much of a workspace's log an application's event-processing rule has read.
//
// Deprecated: Use a [Document] with the kind "rules:progress" and the rule's name. Its JSON has the
// fields of this struct, and "position", which numbers the documents in order of creation.
type Progress struct {
	// Cursor is the position of the last event that the rule has evaluated.
	Cursor int64 `json:"cursor"`
	// Generation grows whenever the rule starts over.
	Generation int64 `json:"generation"`
	// Definition is a hash of the rule.
	Definition string `json:"definition"`
	// Deadlines holds the rule's pending deadlines, keyed by [State.ScopeKey].
	Deadlines map[string]time.Time `json:"deadlines,omitempty"`
	// SilentThrough is a log position up to which the application's rule should record no results.
	// The store does not interpret it.
	SilentThrough int64 `json:"silent_through,omitempty"`
}

// RuleProgress pairs a rule's name with its [Progress] through the log.
//
// Deprecated: Use a [Document]. The comment on the type [Progress] says which documents hold this
// data.
type RuleProgress struct {
	Rule string
	Progress
}

type progressBody struct {
	creation
	Progress
}

// Progress returns how much of the log the named rule has read, as saved by [Tx.SaveProgress]. It
// returns false if nothing has been saved.
//
// Deprecated: Use [Load]. The comment on the type [Progress] says which documents hold this data.
func (t *Tx) Progress(ctx context.Context, rule string) (Progress, bool, error) {
	return Load[Progress](ctx, t, progressKind, rule)
}

// SaveProgress records how much of the log the named rule has read. It fails with [ErrInvalid] if
// p.Cursor is negative.
//
// Deprecated: Use [Save]. The comment on the type [Progress] says which documents hold this data.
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

// Progress returns how far each of the application's rules (named consumers) has read a workspace's
// log, as saved by [Tx.SaveProgress]. The rules are in the order in which they were first saved.
//
// Deprecated: Use [Store.Documents]. The comment on the type [Progress] says which documents hold
// this data.
func (s *Store) Progress(ctx context.Context, ref Ref) ([]RuleProgress, error) {
	docs, err := decodeAll[progressBody](s.Documents(ctx, ref, progressKind))
	slices.SortStableFunc(docs, func(a, b decoded[progressBody]) int { return cmp.Compare(a.value.Position, b.value.Position) })
	var out []RuleProgress
	for _, d := range docs {
		out = append(out, RuleProgress{d.name, d.value.Progress})
	}
	return out, err
}

// Tick records when a named recurring schedule last fired, as saved by [Tx.SaveSchedule]. At is in
// UTC, with microsecond precision.
//
// Deprecated: Use a [Document] with the kind "rules:schedule" and the schedule's name. In its JSON,
// "ticked_at" is the time in Unix microseconds, and "position" numbers the documents in order of
// creation.
type Tick struct {
	Schedule string
	At       time.Time
}

type tickBody struct {
	creation
	TickedAt int64 `json:"ticked_at"` // microseconds since 1970
}

// Schedule returns when the named schedule last fired, as saved by [Tx.SaveSchedule]. It returns
// false if no time has been saved.
//
// Deprecated: Use [Load]. The comment on the type [Tick] says which documents hold this data.
func (t *Tx) Schedule(ctx context.Context, name string) (time.Time, bool, error) {
	tick, found, err := Load[tickBody](ctx, t, scheduleKind, name)
	if !found {
		return time.Time{}, false, err
	}
	return instant(tick.TickedAt, 0), true, nil
}

// SaveSchedule records when the named schedule last fired. It fails with [ErrInvalid] if at is the
// zero time.
//
// Deprecated: Use [Save]. The comment on the type [Tick] says which documents hold this data.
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

// Schedules returns when each of a workspace's schedules last fired. The schedules are in the order
// in which they were first saved.
//
// Deprecated: Use [Store.Documents]. The comment on the type [Tick] says which documents hold this
// data.
func (s *Store) Schedules(ctx context.Context, ref Ref) ([]Tick, error) {
	docs, err := decodeAll[tickBody](s.Documents(ctx, ref, scheduleKind))
	slices.SortStableFunc(docs, func(a, b decoded[tickBody]) int { return cmp.Compare(a.value.Position, b.value.Position) })
	var out []Tick
	for _, d := range docs {
		out = append(out, Tick{d.name, instant(d.value.TickedAt, 0)})
	}
	return out, err
}

// DeadLetter records that an application's rule failed to process the event at log position Seq.
//
// Deprecated: Store this struct's JSON in a [Document] of the kind "rules:dead-letter". Choose
// document names that sort from oldest to newest.
type DeadLetter struct {
	Rule  string `json:"rule"`
	Seq   int64  `json:"seq"`
	Error string `json:"error"`
}

// DeadLetter records events that a rule failed to process. Invalid UTF-8 in an error message is
// replaced with U+FFFD.
//
// Deprecated: Use [Save]. The comment on the type [DeadLetter] says which documents hold this data.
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

// DeadLetters returns the failures that [Tx.DeadLetter] recorded for the named rule, oldest first.
// If rule is empty, it returns the failures of all rules.
//
// Deprecated: Use [Store.Documents]. The comment on the type [DeadLetter] says which documents hold
// this data.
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

// StoredRule is the JSON definition of an application's event-processing rule, saved in a
// workspace. Only its latest version is kept.
//
// Deprecated: Use a [Document] with the kind "rules:rule" and the rule's name. Its JSON has the
// keys "version", "status", "rule" and "provenance".
type StoredRule struct {
	Name string
	// Version counts from 1.
	Version int64
	// Status is RuleActive or RuleArchived.
	Status string
	// Rule and Provenance are the application's JSON.
	Rule, Provenance json.RawMessage
}

// These are the possible values of [StoredRule.Status].
//
// Deprecated: Keep the status in a [Document]. The comment on the type [StoredRule] says which
// documents hold this data.
const (
	RuleActive   = "active"
	RuleArchived = "archived"
)

// ErrVersion means that [Tx.SaveStoredRule] was given the wrong version number. The error is a
// [*VersionError].
//
// Deprecated: Compare versions in the transaction that saves the [Document].
var ErrVersion = errors.New("not the next version")

// VersionError reports that [Tx.SaveStoredRule] was given the wrong version number. Got is the
// given number, and Want is the stored version plus one.
//
// Deprecated: Compare versions in the transaction that saves the [Document].
type VersionError struct {
	Rule      string
	Want, Got int64
}

// Error returns a message with the rule's name, the given version and the expected version.
func (e *VersionError) Error() string {
	return fmt.Sprintf("rule %q: version %d was given, %d comes next", e.Rule, e.Got, e.Want)
}

// Is reports whether target is ErrVersion.
func (e *VersionError) Is(target error) bool { return target == ErrVersion }

// StoredRule returns the named rule's definition, even if it is archived. It returns false if there
// is no such rule.
//
// Deprecated: Use [Load]. The comment on the type [StoredRule] says which documents hold this data.
func (t *Tx) StoredRule(ctx context.Context, name string) (StoredRule, bool, error) {
	rule, found, err := Load[StoredRule](ctx, t, storedRuleKind, name)
	if found {
		rule.Name = name
	}
	return rule, found, err
}

// SaveStoredRule creates or replaces a rule's definition. rule.Version must be the stored version
// plus one, or 1 for a new rule. Otherwise it returns a [*VersionError].
//
// Deprecated: Use [Save]. The comment on the type [StoredRule] says which documents hold this data.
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

// StoredRules returns the rule definitions with the status [RuleActive], sorted by name.
//
// Deprecated: Use [Tx.List]. The comment on the type [StoredRule] says which documents hold this
// data.
func (t *Tx) StoredRules(ctx context.Context) ([]StoredRule, error) {
	return activeRules(t.List(ctx, storedRuleKind))
}

// StoredRules returns a workspace's rule definitions with the status [RuleActive], sorted by name.
//
// Deprecated: Use [Store.Documents]. The comment on the type [StoredRule] says which documents hold
// this data.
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
