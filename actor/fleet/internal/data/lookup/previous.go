package lookup

import (
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store"
)

// HasPreviousRelease reports whether a process of release 0.3 takes part in the slots of that name. Its provider
// knows no anchors.
func HasPreviousRelease(ctx context.Context, s *store.Store, slots string) (bool, error) {
	return hasMember(ctx, s, slots, func(token string) bool { return !strings.Contains(token, "+"+lease.KnowsAnchors) })
}

// HasMemberBefore7 is HasPreviousRelease for any release before store schema 7.
func HasMemberBefore7(ctx context.Context, s *store.Store, slots string) (bool, error) {
	return hasMember(ctx, s, slots, func(token string) bool { return !strings.Contains(token, "+"+lease.KnowsStore7) })
}

// HasMemberBefore8 is HasPreviousRelease for any release before store schema 8.
func HasMemberBefore8(ctx context.Context, s *store.Store, slots string) (bool, error) {
	return hasMember(ctx, s, slots, func(token string) bool { return !strings.Contains(token, "+"+lease.KnowsStore8) })
}

// HasOldMember is HasPreviousRelease for a release before store schema 4.
func HasOldMember(ctx context.Context, s *store.Store, slots string) (bool, error) {
	return hasMember(ctx, s, slots, func(token string) bool { return !strings.HasPrefix(token, lease.TokenPrefix) })
}

func hasMember(ctx context.Context, s *store.Store, slots string, with func(token string) bool) (bool, error) {
	tokens, err := tables.Locks{Store: s}.Members(ctx, slots)
	return slices.ContainsFunc(tokens, with), err
}
