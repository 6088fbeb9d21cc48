package permitdb

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/store"
)

// The setting of a named limit is read with each of its ledgers. So no process keeps the settings of groups that have
// no work, and a change takes effect with the next exchange. Package record describes the rows.

const (
	// UseInterval is how often a worker repeats which named limits it uses.
	UseInterval = time.Hour
	// useLife is how long a name is known after its last worker has gone.
	useLife = 7 * 24 * time.Hour
)

func settingOf(k permit.Key) tables.PermitKey {
	limit := strings.TrimPrefix(k.Definition, record.NamedLimitPrefix)
	bound := strings.TrimSuffix(k.Name, record.ByGroup)
	return settingKey(limit, bound, k.Group)
}

func settingKey(limit, bound, group string) tables.PermitKey {
	return tables.PermitKey{Definition: record.LimitSettings, Name: record.SettingName(limit, bound), Group: stored(group)}
}

func settingIn(text *string) (permit.Setting, error) {
	n, err := numbersIn(text)
	return permit.Setting{Running: n.Running, Interval: n.Interval(), Burst: n.Burst}, err
}

// numbersIn returns zero numbers if there is no row.
func numbersIn(text *string) (n record.LimitNumbers, err error) {
	if text != nil {
		err = decode(*text, &n)
	}
	return n, err
}

// Named is a named limit as a program has it.
type Named struct {
	Numbers     record.LimitNumbers
	Definitions []string // that use it
}

// NoteUses lets processes without the program know its named limits.
func NoteUses(ctx context.Context, s *store.Store, limits map[string]Named) error {
	var uses []tables.LimitUse
	for _, name := range slices.Sorted(maps.Keys(limits)) { // all processes lock in one order
		for _, definition := range slices.Sorted(slices.Values(limits[name].Definitions)) {
			uses = append(uses, tables.LimitUse{Limit: name, Definition: stored(definition), Numbers: encode(limits[name].Numbers)})
		}
	}
	return tables.Permits{Store: s}.NoteUses(ctx, uses, useLife)
}

// Standing is what is stored about a named limit and one of its groups.
type Standing struct {
	// HasTable is false before any fleet has run on the database.
	HasTable bool
	// Program has the numbers of the worker that has last told of the limit. They are zero if none has.
	Program record.LimitNumbers
	// Settings are the group's own, by bound.
	Settings map[string]record.LimitNumbers
}

// StandingOf reads it.
func StandingOf(ctx context.Context, s *store.Store, limit, group string) (Standing, error) {
	bounds := []string{record.RunningBound, record.RateBound}
	var keys []tables.PermitKey
	for _, bound := range bounds {
		keys = append(keys, settingKey(limit, bound, group))
	}
	program, settings, err := tables.Permits{Store: s}.Numbers(ctx, limit, keys)
	if failure.Refused(err) {
		return Standing{}, nil
	}
	if err != nil {
		return Standing{}, err
	}
	// A damaged row counts as one with zero numbers, so that it can be set anew or reset.
	standing := Standing{HasTable: true, Settings: make(map[string]record.LimitNumbers)}
	standing.Program, _ = numbersIn(program)
	for i, bound := range bounds {
		if settings[i] != nil {
			standing.Settings[bound], _ = numbersIn(settings[i])
		}
	}
	return standing, nil
}

// Set stores the settings of a group by their bounds, and leaves its other bound as it is.
func Set(ctx context.Context, s *store.Store, limit, group string, settings map[string]record.LimitNumbers) error {
	var rows []tables.PermitRow
	for _, bound := range slices.Sorted(maps.Keys(settings)) {
		rows = append(rows, tables.PermitRow{PermitKey: settingKey(limit, bound, group), Ledger: encode(settings[bound])})
	}
	return tables.Permits{Store: s}.Set(ctx, rows)
}

// Reset removes the settings of a group, in the order of Set.
func Reset(ctx context.Context, s *store.Store, limit, group string) error {
	return tables.Permits{Store: s}.Reset(ctx, settingKey(limit, record.RateBound, group), settingKey(limit, record.RunningBound, group))
}

func encode(n record.LimitNumbers) string {
	text, _ := json.Marshal(n) // numbers always encode
	return string(text)
}
