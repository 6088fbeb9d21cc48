package migration

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/store/engine"
)

// Previous is the commit of the release that "quorate migrate -down" leads to. It has the same schema as this tree.
const Previous = "a181a70e"

// PreviousNumber is the number by which messages and the manual name the release [Previous].
const PreviousNumber = "0.14"

// Versioned is a set of tables whose version is on record.
type Versioned struct {
	Name string
	// Version is the newest that this release knows.
	Version int
	// Table has the record, in the column version of the rows that Where selects.
	Table, Where string
}

// Versioned describes the component for [CheckPrevious].
func (c Component) Versioned() Versioned {
	return Versioned{c.Name, c.Version, "quorate_migrations", "component='" + c.Name + "'"}
}

// CheckPrevious returns an error unless the database has tables that the release [Previous] can open.
func CheckPrevious(ctx context.Context, eng engine.Engine, all []Versioned) error {
	found := false
	for _, v := range all {
		at, err := v.recorded(ctx, eng)
		if err != nil {
			return fmt.Errorf("read the version of %s: %w", v.Name, err)
		}
		if at > v.Version {
			return fmt.Errorf("%w: the tables of %s have version %d, made by a newer release: take them down with that one", engine.ErrSchema, v.Name, at)
		}
		found = found || at > 0
	}
	if !found {
		return fmt.Errorf("%w: the database has no tables of Quorate", engine.ErrSchema)
	}
	return nil
}

// recorded returns the version on record, 0 if there is none.
func (v Versioned) recorded(ctx context.Context, eng engine.Engine) (int, error) {
	rows, err := read(ctx, eng, `SELECT coalesce(max(version),0) AS version FROM `+v.Table+` WHERE `+v.Where)
	if isMissing(err) && !engine.HeldUp(err) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	if len(rows) == 1 {
		if at, ok := rows[0].At(0).Int(); ok {
			return int(at), nil
		}
	}
	return 0, fmt.Errorf("%w: the stored version is not a number", engine.ErrSchema)
}
