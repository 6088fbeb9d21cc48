package erasure

import (
	"context"
	"slices"
)

// note records a descendant that a scan has found.
type note struct {
	chosen  bool // see candidate.chosen
	removed bool // by this call
}

// readNotes returns the target's notes from the database, where an interrupted call may have left some.
func (e *Erasure) readNotes(ctx context.Context) (map[string]*note, error) {
	noted := make(map[string]*note)
	err := e.tables().Notes(ctx, e.Target.key(), func(id string, chosen bool) { noted[id] = &note{chosen: chosen} })
	return noted, err
}

func (e *Erasure) writeNotes(ctx context.Context, found []*candidate) error {
	var spawned, chosen []string
	for _, v := range found {
		e.noted[v.id] = &note{chosen: v.chosen}
		if v.chosen {
			chosen = append(chosen, v.id)
		} else {
			spawned = append(spawned, v.id)
		}
	}
	if err := e.tables().AddNotes(ctx, e.Target.key(), spawned, false); err != nil {
		return err
	}
	return e.tables().AddNotes(ctx, e.Target.key(), chosen, true)
}

func (e *Erasure) dropNotes(ctx context.Context, ids []string) error {
	for _, id := range ids {
		delete(e.noted, id)
	}
	return e.tables().DropNotes(ctx, e.Target.key(), slices.DeleteFunc(ids, e.Target.covers))
}
