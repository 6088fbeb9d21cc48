package schema

import (
	"context"
	"strings"

	"github.com/quorate/quorate/internal/sql/migration"
)

// Warn logs what an operator should know about the database that [Migrator.Ensure] has accepted.
func (m *Migrator) Warn(ctx context.Context) {
	if !m.Searches.areComplete() {
		m.Log.Warn(`quorate: indexes are missing until "quorate migrate" has built them, and this process has started again`, "meanwhile", m.Searches.consequence())
	}
	m.citus.report(m.Log)
	m.reportSurroundings(ctx)
}

// reportSurroundings warns of privileges that look wrong, and of Quorate's tables in other schemas. These are not errors,
// since each may be intended.
func (m *Migrator) reportSurroundings(ctx context.Context) {
	found, err := migration.LookAround(ctx, m.Engine)
	if err != nil && ctx.Err() == nil {
		m.Log.Warn("quorate: the rights on the views and on quorate_send were not checked", "error", err)
	}
	if len(found.Outsiders) > 0 {
		m.Log.Warn("quorate: some roles have privileges that may be unintended: "+migration.AdviceOnOutsiders, "roles", strings.Join(found.Outsiders, ", "))
	}
	for _, role := range found.WithoutHistory {
		m.Log.Warn("quorate: this role lacks a right: " + migration.AdviceOnHistory + role)
	}
	if len(found.OtherSchemas) > 0 {
		m.Log.Warn("quorate: other schemas have Quorate's tables too: "+migration.AdviceOnSchemas, "schemas", strings.Join(found.OtherSchemas, ", "))
	}
}
