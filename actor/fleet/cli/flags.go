package cli

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/duration"
	"github.com/quorate/quorate/store"
)

// flags are those of all commands.
type flags struct {
	json, yes, all, roots, change, retrying, exact bool
	definition, parent, errorText, exec            string
	prefix, contains, step, group, job             string
	raw                                            bool
	state                                          selection.State
	newest, down, named, anyDefinition             bool
	db, by, listen, tool                           string
	keys                                           keyFlags
	watch, unwatch                                 []string
	statuses                                       []store.Status
	labels                                         []store.Label
	idle, finished, since, due                     time.Time
	late                                           time.Duration
	limit                                          int
	rate                                           selection.Rate
	sendOptions                                    []fleet.SendOption

	jobFlags

	given []givenFlag
}

// givenFlag is a flag as it was typed.
type givenFlag struct {
	name, value string
	bare        bool // a switch without a value
}

func (f *flags) set() *flag.FlagSet {
	s := flag.NewFlagSet("quorate", flag.ContinueOnError)
	s.SetOutput(io.Discard)
	s.StringVar(&f.db, "db", f.db, "the `DATABASE`")
	s.BoolVar(&f.json, "json", false, "print JSON, one object per line")
	s.BoolVar(&f.yes, "yes", false, "do not ask for confirmation")
	s.BoolVar(&f.all, "all", false, "select everything, if no other filter is given")
	s.BoolVar(&f.roots, "roots", false, "without a parent")
	s.BoolVar(&f.retrying, "retrying", false, "events that wait for a retry, instead of parked ones")
	s.BoolVar(&f.exact, "exact", false, "match the text of -error exactly")
	s.Func("definition", "of this definition, by `NAME`", textFilter(&f.definition))
	s.Func("parent", "the children of the execution `ID`", textFilter(&f.parent))
	s.Func("error", "with this error `TEXT`; a # stands for any word with a digit", textFilter(&f.errorText))
	s.Func("execution", "for the execution `ID`", textFilter(&f.exec))
	s.Func("status", "in this `STATUS`: queued, running, suspended, failed, …; may be a list, or repeated", f.addStatuses)
	s.Func("label", "with the label `NAME=VALUE`; may be repeated", f.addLabel)
	s.Func("key", "the records with the key `DEFINITION:KEY=VALUE`", f.setKey)
	s.Func("idle", "unfinished, with no commit for this `TIME` (90m, 1d12h, 2w) or since a date", timeFilter(&f.idle))
	s.Func("finished", "finished more than this `TIME` ago, or before a date (2026-01-31, in UTC)", timeFilter(&f.finished))
	s.Func("since", "with a commit, or for jobs an attempt, within this `TIME`, or since a date", timeFilter(&f.since))
	s.Func("prefix", "whose id begins with this `TEXT`", textFilter(&f.prefix))
	s.BoolVar(&f.raw, "raw", false, "accept a -prefix that does not end with a separator")
	s.Func("contains", "with this `TEXT` in their error, ignoring case", textFilter(&f.contains))
	s.Func("job", "an earlier failed job of the id, by the `KEY` that show lists", textFilter(&f.job))
	s.Func("step", "runs that are at the step `NAME`", textFilter(&f.step))
	s.Func("state", "jobs and runs in this `STATE`: scheduled, queued, running, retrying, parked, failed, …; jobs takes a list", f.addStates)
	f.jobFlags.addTo(s)
	s.BoolVar(&f.anyDefinition, "any-definition", false, "with -state, change finished jobs and handlers too; without it or -definition, only workflow runs")
	s.Func("group", "only for this `GROUP` of the limit", textFilter(&f.group))
	s.BoolVar(&f.named, "named", false, "list the named limits and their overrides instead")
	s.BoolVar(&f.newest, "newest", false, "list the newest first")
	s.Func("late", "exit with 5 if an event, timer, message or expired record has waited longer than this `TIME`", func(text string) (err error) {
		f.late, err = duration.Parse(text)
		return err
	})
	s.Func("rate", "change no faster than this `RATE`: 10/s, 100/m, 500/h", func(text string) (err error) {
		f.rate, err = selection.ParseRate(text)
		return err
	})
	s.Func("priority", "override the priority: a `NUMBER` from 0 to 4, where 4 runs first", func(text string) error {
		n, err := strconv.Atoi(text)
		if err != nil || record.NewPriority(n) == 0 {
			return errors.New("is not a number from 0 to 4")
		}
		f.sendOptions = append(f.sendOptions, fleet.Priority(n))
		return nil
	})
	f.setEnqueueFlags(s)
	s.BoolVar(&f.down, "down", false, "return the tables to the format of the previous release")
	f.keys.addTo(s)
	s.Func("watch", "let programs watch the records of this `DEFINITION`; may be repeated", addDefinition(&f.watch))
	s.Func("unwatch", "stop noting the changes of this `DEFINITION`; may be repeated", addDefinition(&f.unwatch))
	s.StringVar(&f.tool, "tool", "", "add migration files to FOLDER, for this `TOOL`: goose, golang-migrate or atlas")
	s.StringVar(&f.by, "by", "", "group and count by `error`")
	s.StringVar(&f.listen, "listen", "127.0.0.1:8080", "listen at this `ADDRESS`")
	s.BoolVar(&f.change, "change", false, "allow changes by everybody on this machine")
	f.limit = 50
	s.Func("limit", "show up to this `NUMBER` (50 by default), or all", f.setLimit)
	return s
}

// parse reads flags, which may stand anywhere, and returns the other words. The word after "--" is
// never a flag, and later ones are flags only if they name one.
func (f *flags) parse(args []string) (rest []string, err error) {
	set, dashes := f.set(), false
	for i := 0; i < len(args); i++ {
		arg := args[i]
		name, value, hasValue := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(arg, "-"), "-"), "=")
		known := set.Lookup(name)
		switch {
		case arg == "--":
			dashes = true
			i++
			if i < len(args) {
				rest = append(rest, args[i])
			}
		case len(arg) < 2 || arg[0] != '-':
			rest = append(rest, arg)
		case name == "h" || name == "help":
			return append([]string{"help"}, rest...), nil
		case known == nil && dashes:
			rest = append(rest, arg)
		case name == "version" && len(rest) == 0:
			rest = append(rest, name)
		case known == nil:
			var names []string
			set.VisitAll(func(f *flag.Flag) { names = append(names, "-"+f.Name) })
			return nil, usagef(`there is no flag -%s%s: see "quorate help"; put -- before an id that starts with a dash`, withoutPassword(name), words.DidYouMean("-"+cmp.Or(flagSynonyms[name], name), names))
		default:
			bare := !hasValue && isSwitch(known)
			if bare {
				value = "true"
			} else if !hasValue {
				i++
				if i == len(args) {
					return nil, usagef("-%s needs a value", name)
				}
				value = args[i]
			}
			if err := set.Set(name, value); errors.As(err, new(usageError)) {
				return nil, err
			} else if err != nil {
				return nil, usagef("-%s %s: %v", name, quote(withoutPassword(value)), err)
			}
			f.given = append(f.given, givenFlag{name, value, bare})
		}
	}
	return rest, nil
}

func isSwitch(f *flag.Flag) bool {
	_, ok := f.Value.(interface{ IsBoolFlag() bool })
	return ok
}

func (f *flags) isGiven(name string) bool {
	return slices.ContainsFunc(f.given, func(g givenFlag) bool { return g.name == name })
}

// A filter that was given is never dropped, because the command would then select more.
var (
	errEmptyFilter    = errors.New("a filter cannot be empty; is a shell variable unset?")
	errRepeatedFilter = errors.New("this filter can be given only once")
)

func textFilter(to *string) func(string) error {
	return func(text string) error {
		if text == "" {
			return errEmptyFilter
		}
		if *to != "" && *to != text {
			return errRepeatedFilter
		}
		*to = text
		return nil
	}
}

func timeFilter(to *time.Time) func(string) error {
	return func(text string) (err error) {
		if !to.IsZero() {
			return errRepeatedFilter
		}
		*to, err = selection.ParseCutoff(text, time.Now())
		return err
	}
}

func (f *flags) addStatuses(text string) error {
	statuses, err := selection.ParseStatuses(text)
	if err != nil {
		return usageError(err.Error())
	}
	f.statuses = append(f.statuses, statuses...)
	return nil
}

func (f *flags) addLabel(text string) error {
	name, value, _ := strings.Cut(text, "=")
	if name == "" || value == "" {
		return errors.New("it is not NAME=VALUE")
	}
	f.labels = append(f.labels, store.Label{Name: name, Value: value})
	return nil
}

func (f *flags) setLimit(text string) error {
	n, err := strconv.ParseInt(text, 0, 64)
	if text == "all" {
		n = many
	} else if err != nil || n < 1 {
		return errors.New(`it is neither a positive number nor "all"`)
	}
	f.limit = int(min(n, many))
	return nil
}

// query returns the filters for executions.
func (f *flags) query() selection.Executions {
	return selection.Executions{Exact: f.exact, ListQuery: store.ListQuery{DefinitionID: f.definition, ParentID: f.parent,
		RootsOnly: f.roots, Error: f.errorText, Labels: f.labels, NotMovedSince: f.idle, FinishedBefore: f.finished,
		MovedSince: f.since, IDPrefix: f.prefix, NewestFirst: f.newest}}.In(f.statuses).At(f.step, f.state).Containing(f.contains).WithPattern()
}

// eventQuery returns the filters for events.
func (f *flags) eventQuery() tables.FailedQuery {
	return tables.FailedQuery{Retrying: f.retrying, DefinitionID: f.definition, ExecutionID: f.exec, IDPrefix: f.prefix, Error: f.errorText, Exact: f.exact, Contains: f.contains}
}

// filtered reports whether any flag selects executions or events.
func (f *flags) filtered() bool {
	byList := len(f.labels)+len(f.statuses) > 0
	byText := f.definition+f.parent+f.errorText+f.exec+f.prefix+f.contains+f.step != "" || f.state != ""
	byTime := !f.idle.IsZero() || !f.finished.IsZero() || !f.since.IsZero()
	byValue := byList || byText || byTime
	return f.all || f.roots || byValue
}

// sameFilters returns the filters of executions and events as they were typed, for a suggested command.
func (f *flags) sameFilters(except ...string) string {
	return f.repeatFlags(strings.Fields(changeFilters+" "+eventFilters), except...)
}

// repeatFlags returns the given flags that are in names but not in except, as they were typed.
func (f *flags) repeatFlags(names []string, except ...string) string {
	var b strings.Builder
	for _, g := range f.given {
		switch {
		case slices.Contains(except, g.name) || !slices.Contains(names, g.name):
		case g.bare:
			fmt.Fprintf(&b, " -%s", g.name)
		case isSwitch(new(flags).set().Lookup(g.name)):
			fmt.Fprintf(&b, " -%s=%s", g.name, g.value)
		default:
			fmt.Fprintf(&b, " -%s %s", g.name, quote(g.value))
		}
	}
	return b.String()
}
