package coordination

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/engine"
)

// SlotsShare reports how many slots in a set of [Slots] have an owner, and how many processes share
// the set. [LookAtSlots] returns it.
type SlotsShare struct {
	// Name is the name that was passed to [Provider.Slots].
	Name string
	// Taken is the number of slots that have an owner, and Processes is the number of participants.
	// A dead process is counted until its lease expires.
	Taken, Processes int
}

const (
	takenSQL   = `SELECT name AS name FROM quorate_locks WHERE name>=? AND name<? AND ` + lease.SlotDeadline + `>?`
	membersSQL = `SELECT name AS name FROM quorate_rwlock_holders WHERE name>=? AND name<? AND name<>'` + lease.AnchorName + `' AND kind='r' AND deadline_us>?`
)

// LookAtSlots counts the owned slots and the participating processes of each set of [Slots] whose
// name begins with prefix. The map is keyed by the name that was passed to [Provider.Slots].
// LookAtSlots only reads, and needs no [Provider]. If the coordination tables do not exist, the
// result is empty. Errors come from the engine.
func LookAtSlots(ctx context.Context, eng engine.Engine, prefix string) (map[string]SlotsShare, error) {
	from := "~" + prefix
	args := []engine.Value{engine.Text(from), engine.Text(from + "\U0010FFFF"), engine.Now(0)}
	results, err := eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{{SQL: takenSQL, Args: args}, {SQL: membersSQL, Args: args}})
	if _, ok := errors.AsType[*engine.StatementError](err); ok && !errors.Is(err, engine.ErrUnauthorized) {
		return nil, nil // the tables are not there
	}
	if err != nil {
		return nil, fmt.Errorf("look at slots: %w", err)
	}
	shares := make(map[string]SlotsShare)
	taken := make(map[string]float64) // a part counts as its fraction
	for kind := range results {
		for i := range results[kind].Len() {
			name, _ := results[kind].Row(i)[0].Text()
			var p part
			if kind == 0 {
				slash := strings.LastIndexByte(name, '/')
				p, _ = parsePart(name[slash+1:])
				name = name[:max(0, slash)]
			}
			name = strings.TrimPrefix(name, "~")
			s := shares[name]
			s.Name = name
			if kind == 0 {
				taken[name] += p.size()
				s.Taken = int(taken[name])
			} else {
				s.Processes++
			}
			shares[name] = s
		}
	}
	return shares, nil
}
