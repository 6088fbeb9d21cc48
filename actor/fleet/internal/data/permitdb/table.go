// Package permitdb keeps the ledgers of package permit in a database, under a lease of package
// coordination.
//
// A ledger is one row of quorate_permits. A process reads the rows of the Running limits that it uses or waits for
// every 100 ms, in one request; less often beyond 200 of them. Unused rows go after an hour or two.
package permitdb

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/store"
)

// accountLife is how long a ledger counts as in use that none of its holders writes.
const accountLife = 10 * time.Minute

// table is a [permit.Table] for one exchange.
type table struct {
	*Client
	ctx context.Context
	me  permit.Holder
	now time.Time // of the read
}

// stored returns a text that every engine can index.
func stored(text string) string {
	if len(text) > 200 || !utf8.ValidString(text) || strings.ContainsRune(text, 0) {
		text = fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(text)))
	}
	return text
}

func keyOf(k permit.Key) tables.PermitKey {
	return tables.PermitKey{Definition: stored(k.Definition), Name: stored(k.Name), Group: stored(k.Group)}
}

func (c *Client) permits() tables.Permits { return tables.Permits{Store: c.store} }

func decode[T permit.Ledger | record.LimitNumbers](text string, into *T) error {
	if err := json.Unmarshal([]byte(text), into); err != nil {
		return fmt.Errorf("a row of quorate_permits is damaged: %w", err)
	}
	return nil
}

func (t *table) Read(keys []permit.Key) ([]permit.Row, time.Time, error) {
	ledgers := make([]tables.PermitKey, len(keys))
	var settings []tables.PermitKey
	var named []int // the keys that those are of
	for i, k := range keys {
		ledgers[i] = keyOf(k)
		if k.Named {
			named, settings = append(named, i), append(settings, settingOf(k))
		}
	}
	found, err := t.permits().Read(t.ctx, ledgers, settings)
	t.now = found.Now
	rows := make([]permit.Row, len(keys))
	for i, row := range found.Rows {
		rows[i].Key = keys[i]
		if row != nil {
			rows[i].Version, rows[i].ExpiresSoon = row.Version, row.Until.Sub(t.now) < accountLife/2
			if err := decode(row.Ledger, &rows[i].Ledger); err != nil {
				rows[i].Err = fmt.Errorf("limit %q of %s, group %q: %w", keys[i].Name, keys[i].Definition, keys[i].Group, err)
			}
		}
	}
	for n, text := range found.Settings {
		row := &rows[named[n]]
		setting, damaged := settingIn(text)
		row.Setting = setting
		if damaged != nil {
			row.Err = fmt.Errorf("the setting of %s, group %q: %w", row.Definition, row.Group, damaged)
		}
	}
	return rows, t.now, err
}

func (t *table) Swap(rows []permit.Row) ([]bool, error) {
	order := make([]int, len(rows)) // in which all processes lock rows
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(i, j int) int {
		a, b := rows[i], rows[j]
		return cmp.Or(cmp.Compare(a.Definition, b.Definition), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Group, b.Group))
	})
	swaps := make([]tables.PermitRow, len(rows))
	for at, i := range order {
		row := rows[i]
		if row.Named {
			t.sign(&row)
		}
		text, err := json.Marshal(row.Ledger)
		if err != nil {
			return nil, err
		}
		// From then on the row says no more than its absence.
		burst := cmp.Or(row.Setting.Burst, row.Burst)
		until := max(t.now.UnixMicro(), time.Unix(0, row.Next).Add(time.Duration(burst)*row.Interval).UnixMicro())
		if len(row.Accounts) > 0 {
			until = t.now.Add(accountLife).UnixMicro()
		}
		swaps[at] = tables.PermitRow{PermitKey: keyOf(row.Key), Version: row.Version, Ledger: string(text), Until: time.UnixMicro(until)}
	}
	swapped, err := t.permits().Swap(heldup.With(t.ctx, heldup.Stage{Batch: true}, nil), swaps)
	if err != nil {
		return nil, err
	}
	won := make([]bool, len(rows))
	for at, i := range order {
		won[i] = swapped[at]
	}
	return won, nil
}

// Use is a limit that is reached, for one group.
type Use struct {
	Name, Group string
	IsRate      bool
	Waiting     int // executions, as their processes last said
}

// Reached returns limits of a definition that hold events back, of the first thousand in use of its own and of each named one.
func Reached(ctx context.Context, s *store.Store, definition string) ([]Use, error) {
	own, err := tables.Permits{Store: s}.InUse(ctx, stored(definition), true)
	if failure.Refused(err) {
		return nil, nil // no fleet of this release has made the table yet
	}
	if err != nil {
		return nil, err
	}
	reached, err := reachedIn(own, "")
	for _, name := range own.Named {
		if err != nil {
			break
		}
		var named []Use
		named, err = reachedOfNamed(ctx, s, name)
		reached = append(reached, named...)
	}
	return reached, err
}

func reachedOfNamed(ctx context.Context, s *store.Store, name string) ([]Use, error) {
	ledgers, err := tables.Permits{Store: s}.InUse(ctx, stored(record.NamedLimitPrefix+name), false)
	if err != nil {
		return nil, err
	}
	return reachedIn(ledgers, name+" ")
}

// reachedIn returns the limits that are reached among some ledgers, with a prefix before their names.
func reachedIn(ledgers tables.LedgersInUse, prefix string) (reached []Use, err error) {
	for i := 0; err == nil && i < len(ledgers.Rows); i++ {
		var l permit.Ledger
		row, needed := ledgers.Rows[i], 0
		err = decode(row.Ledger, &l)
		for _, a := range l.Accounts {
			needed += a.Need
		}
		if !l.HasToken(ledgers.Now) || l.Limit > 0 && needed >= l.Limit {
			use := Use{Name: prefix + row.Name, Group: row.Group, IsRate: l.Limit == 0}
			for _, q := range l.Queues {
				use.Waiting += q.Waiting
			}
			reached = append(reached, use)
		}
	}
	return reached, err
}

// Describe names the limits of a definition that are reached, those with the longest queues first, or returns "".
func Describe(ctx context.Context, s *store.Store, definition string) (string, error) {
	reached, err := Reached(ctx, s, definition)
	slices.SortStableFunc(reached, func(a, b Use) int { return b.Waiting - a.Waiting })
	var names []string
	for i, use := range reached {
		if i == 5 {
			names = append(names, "and more")
			break
		}
		if use.Group != "" {
			use.Name += fmt.Sprintf(" (%q)", use.Group)
		}
		if use.Waiting > 0 {
			use.Name += " with " + words.Thousands(use.Waiting) + " waiting"
		}
		names = append(names, use.Name)
	}
	return strings.Join(names, ", "), err
}
