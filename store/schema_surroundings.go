package store

import (
	"context"
	"strings"

	"github.com/quorate/quorate/internal/sql/migration"
)

// reportSurroundings warns of what is seldom meant. It refuses nothing, since a right program may have each of these.
func (s *Store) reportSurroundings(ctx context.Context) {
	found, err := migration.LookAround(ctx, s.eng)
	if err != nil && ctx.Err() == nil {
		s.log.Warn("quorate: the rights on the views and on quorate_send were not checked", "error", err)
	}
	if len(found.Outsiders) > 0 {
		s.log.Warn("quorate: some roles have privileges that may be unintended: "+migration.AdviceOnOutsiders, "roles", strings.Join(found.Outsiders, ", "))
	}
	for _, role := range found.WithoutHistory {
		s.log.Warn("quorate: this role lacks a right: " + migration.AdviceOnHistory + role)
	}
	if len(found.OtherSchemas) > 0 {
		s.log.Warn("quorate: other schemas have Quorate's tables too: "+migration.AdviceOnSchemas, "schemas", strings.Join(found.OtherSchemas, ", "))
	}
}
