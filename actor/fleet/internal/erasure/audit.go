package erasure

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// readChanges returns the entries of the audit log that an erasure may have to redact.
func (e *Erasure) readChanges(ctx context.Context) ([]tables.Logged, error) {
	return e.tables().Redactable(ctx, auditlog.MaxChanges)
}

// redactChanges removes the candidates' ids from the audit log. It runs before the candidates are removed, because
// afterwards nothing would show that an id belonged to a descendant.
func (s *scan) redactChanges(ctx context.Context) error {
	for range maxPasses {
		var redactions []tables.Redaction
		for _, c := range s.changes {
			if redacted, changed := auditlog.Redact(c.Entry, s.covers); changed {
				redactions = append(redactions, tables.Redaction{Logged: c, Redacted: redacted})
			}
		}
		if len(redactions) == 0 {
			return nil
		}
		if err := s.tables().Redact(ctx, redactions); err != nil {
			return err
		}
		var err error
		if s.changes, err = s.readChanges(ctx); err != nil {
			return err
		}
	}
	return errArriving
}
