package fleet

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store"
)

// SetLimit overrides the numbers of a named limit (see [Limit.Name]). The change reaches all processes within
// seconds, and survives restarts and deployments until [Fleet.ResetLimit]. It applies to the given group or,
// if group is "", to all groups without an override of their own. Lowering a limit does not interrupt running
// work. To stop all work, use [Fleet.Pause].
//
// In the Limit that you pass, set Running, Rate (with its Per and Burst), or both. Whichever of Running and Rate
// you omit is left unchanged. You must set Per with Rate, unless the limit in your code counts by the second.
//
// SetLimit is safe to repeat, and records each change in the audit log. The error matches [store.ErrInvalid] if you
// set Running or Rate when the limit in your code leaves that field unset, or if you name a group for a limit
// without By. You get the same error if neither this process nor any worker in the last week has defined a limit of
// that name.
//
// "quorate copy" copies the overrides that SetLimit has stored, and [Fleet.Erase] does not remove them. A process
// that is waiting on a named rate limit checks for a new override every 3 s, or less often if there are over 1,500
// groups.
func (f *Fleet) SetLimit(ctx context.Context, name, group string, to Limit) error {
	changed, err := f.setLimit(ctx, name, group, to)
	if changed {
		f.recordLimit(ctx, "set-limit", limitTarget(name, group)+", "+to.numbers().String(), err)
	}
	return err
}

// ResetLimit removes the override that [Fleet.SetLimit] set for a group. If group is "", it removes the
// general override, and groups with their own overrides keep them. Like SetLimit, it takes effect within
// seconds, is safe to repeat, and is recorded in the audit log.
func (f *Fleet) ResetLimit(ctx context.Context, name, group string) error {
	changed, err := f.resetLimit(ctx, name, group)
	if changed {
		f.recordLimit(ctx, "reset-limit", limitTarget(name, group), err)
	}
	return err
}

// SetLimit and ResetLimit are for the CLI and the web UI, which write the audit log themselves.
func (b bridge) SetLimit(ctx context.Context, name, group string, to Limit) (changed bool, err error) {
	return b.f.setLimit(ctx, name, group, to)
}

func (b bridge) ResetLimit(ctx context.Context, name, group string) (changed bool, err error) {
	return b.f.resetLimit(ctx, name, group)
}

// setLimit reports whether it has tried to change anything. An application may set the plans of all its customers at
// each start, which must not fill the audit log.
func (f *Fleet) setLimit(ctx context.Context, name, group string, to Limit) (changed bool, _ error) {
	standing, err := f.standingOfLimit(ctx, name, group)
	if err != nil {
		return false, err
	}
	if err := checkSetting(name, group, to, standing.Program); err != nil {
		return false, err
	}
	n := to.numbers()
	settings := make(map[string]record.LimitNumbers)
	running := record.LimitNumbers{Running: n.Running}
	if n.Running > 0 && running != standing.Settings[record.RunningBound] {
		settings[record.RunningBound] = running
	}
	rate := record.LimitNumbers{Rate: n.Rate, Per: n.Per, Burst: n.Burst}
	if n.Rate > 0 && rate != standing.Settings[record.RateBound] {
		settings[record.RateBound] = rate
	}
	if len(settings) == 0 {
		return false, nil
	}
	if !standing.HasTable {
		if err := migration.Coordination.Run(ctx, f.store.Sync().Engine()); err != nil {
			return false, fmt.Errorf("set the limit %q: %w", name, err)
		}
	}
	if err := permitdb.Set(ctx, f.store.Sync(), name, group, settings); err != nil {
		return true, fmt.Errorf("set the limit %q: %w", name, err)
	}
	return true, nil
}

// checkSetting refuses numbers that would have no effect on a limit that the program has, or that are ambiguous.
func checkSetting(name, group string, to Limit, program record.LimitNumbers) error {
	invalid := func(field, reason string) error { return &store.InvalidError{Field: field, Reason: reason} }
	switch field := to.wrongField(); {
	case program == record.LimitNumbers{}:
		return errNoSuchLimit(name)
	case field != "":
		return invalid(field, "is out of range")
	case to.Name != "" && to.Name != name:
		return invalid("Limit.Name", "names another limit; leave it empty")
	case group != "" && !program.Grouped:
		return invalid("group", fmt.Sprintf("cannot be set, since the limit %q has no By", name))
	case to.Running > 0 && program.Running == 0:
		return invalid("Limit.Running", fmt.Sprintf("cannot be set, since the program gives the limit %q only a rate", name))
	case to.Rate > 0 && program.Rate == 0:
		return invalid("Limit.Rate", fmt.Sprintf("cannot be set, since the program gives the limit %q no rate", name))
	case to.Rate > 0 && to.Per == 0 && program.Per != time.Second:
		return invalid("Limit.Per", fmt.Sprintf("is missing, and the program gives the limit %q a rate per %v; name the unit, as in rate=100/m", name, program.Per))
	}
	return nil
}

func errNoSuchLimit(name string) error {
	return &store.InvalidError{Field: "name", Reason: fmt.Sprintf("%q matches no limit that a worker has used within a week", name)}
}

func (f *Fleet) resetLimit(ctx context.Context, name, group string) (changed bool, _ error) {
	standing, err := f.standingOfLimit(ctx, name, group)
	switch {
	case err != nil:
		return false, err
	case len(standing.Settings) == 0 && standing.Program == record.LimitNumbers{}:
		return false, errNoSuchLimit(name)
	case len(standing.Settings) == 0:
		return false, nil
	}
	if err := permitdb.Reset(ctx, f.store.Sync(), name, group); err != nil {
		return true, fmt.Errorf("reset the limit %q: %w", name, err)
	}
	return true, nil
}

// standingOfLimit prefers this process's own program to what workers have told.
func (f *Fleet) standingOfLimit(ctx context.Context, name, group string) (permitdb.Standing, error) {
	if err := names.Check("name", name, maxLimitName); err != nil {
		return permitdb.Standing{}, err
	}
	standing, err := permitdb.StandingOf(ctx, f.store.Sync(), name, group)
	if err != nil {
		return standing, fmt.Errorf("read the limit %q: %w", name, err)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if own, found := f.namedLimits[name]; found {
		standing.Program = own.Numbers
	}
	return standing, nil
}

func limitTarget(name, group string) string {
	if group == "" {
		return name
	}
	return fmt.Sprintf("%s, group %q", name, group)
}

func (f *Fleet) recordLimit(ctx context.Context, action, target string, outcome error) {
	change := auditlog.Change{Who: auditlog.Program(), Via: "program", Action: action, Target: target}
	if outcome == nil {
		change.Changed = 1
	}
	if err := auditlog.Record(ctx, f.store.Sync(), change, outcome); err != nil {
		f.options.log.Warn("fleet: the change of a limit may be missing from the audit log", "error", err)
	}
}

// useLimits notes the named limits of a definition. It is called with the lock held, and panics if one differs from
// another of its name.
func (f *Fleet) useLimits(definition string, limits []Limit) {
	for _, l := range limits {
		named, found := f.namedLimits[l.Name]
		if found && named.Numbers != l.numbers() {
			panic(fmt.Sprintf("fleet: define %s: the limit %q differs in its numbers or its By from that of %s", definition, l.Name, named.Definitions[0]))
		}
		named.Numbers = l.numbers()
		if !slices.Contains(named.Definitions, definition) {
			named.Definitions = append(named.Definitions, definition)
		}
		f.namedLimits[l.Name] = named
	}
}

// announceLimits lets the CLI and other processes know the named limits, until ctx ends.
func (f *Fleet) announceLimits(ctx context.Context) {
	f.warnOfRatesOfTurns()
	const afterError = 5 * time.Second
	for pause := time.Duration(0); retry.Sleep(ctx, pause); {
		pause = permitdb.UseInterval
		err := permitdb.NoteUses(ctx, f.store.Sync(), f.namedLimits)
		if err == nil || ctx.Err() != nil {
			continue
		}
		pause = afterError
		if f.options.news.IsNews("named limits") {
			f.options.log.Warn("fleet: failed to record the named limits; other processes may not find them until a retry succeeds", "error", err)
		}
	}
}

// warnOfRatesOfTurns reports each rate that a workflow shares with jobs or handlers. Such a rate is probably a service's,
// which the steps of a turn then call more often than it allows.
func (f *Fleet) warnOfRatesOfTurns() {
	for name, limit := range f.namedLimits {
		workflows := slices.DeleteFunc(slices.Clone(limit.Definitions), func(d string) bool { return !f.definitions[d].handlers.Workflow })
		isMixed := len(workflows) > 0 && len(workflows) < len(limit.Definitions)
		if limit.Numbers.Rate > 0 && isMixed && f.options.news.IsNews("rate of turns "+name) {
			f.options.log.Warn("fleet: a workflow shares a rate with jobs or handlers, but a whole turn counts as one start, whatever its steps do; "+
				"to limit a step, make it a job", "limit", name, "workflows", workflows)
		}
	}
}
