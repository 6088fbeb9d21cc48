package main

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

type member struct{ Points int } // was Score

// defineMembers renames a field of the stored states.
func defineMembers(f *fleet.Fleet) *fleet.Definition[member] {
	members := fleet.Define[member](f, "member")
	members.Migrate(1, fleet.RenameField("Score", "Points"))
	fleet.On(members, "visit", func(_ context.Context, s *fleet.Step[member], _ struct{}) error { s.State.Points++; return nil })
	return members
}

// storeOldMember stores a state as the program before the migration did.
func storeOldMember(ctx context.Context, f *fleet.Fleet, id string) error {
	x := &store.Execution{ID: id, DefinitionID: "member", Status: store.StatusRunning}
	if err := x.Context.Set("Score", 41); err != nil {
		return err
	}
	_, err := f.Store().Save(ctx, x).Await(ctx)
	return err
}

func init() {
	demos["migrate"] = func(ctx context.Context, f *fleet.Fleet, _ func()) error {
		members := defineMembers(f)
		if err := storeOldMember(ctx, f, "member/1"); err != nil {
			return err
		}
		m, x, err := members.Load(ctx, "member/1")
		if err == nil {
			fmt.Printf("stored %s, read as %+v\n", x.Context.Raw(), m)
		}
		return err
	}
}
