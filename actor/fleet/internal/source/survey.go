package source

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/feed"
	"github.com/quorate/quorate/internal/query"
	"github.com/quorate/quorate/store/engine"
)

// survey is what seldom changes on a PostgreSQL server. The zero value fits the other engines.
type survey struct {
	cluttered   bool // see feed.Probe
	locksHidden bool // the role may not read pg_locks
	cached      bool // sessions take numbers in advance, and so use them out of order
}

const (
	surveyInterval = time.Minute

	surveyPostgres = `SELECT pg_stat_get_dead_tuples(to_regclass('quorate_inbox')) AS dead,` +
		`(has_table_privilege('pg_catalog.pg_locks','SELECT') AND has_function_privilege('pg_catalog.pg_lock_status()','EXECUTE'))::int AS locks,` +
		`(SELECT seqcache FROM pg_sequence WHERE seqrelid=` + sequence + `) AS cache`
	sequence = `to_regclass(pg_get_serial_sequence('quorate_inbox','seq'))`
)

// surveyFor renews the survey if it is old, or if one of the spans could hold many dead rows.
func (s *Prober) surveyFor(spans []feed.Span) error {
	if s.Now().Before(s.nextSurvey) && !slices.ContainsFunc(spans, isWide) {
		return nil
	}
	row, err := query.First(s.ctx, s.store.Sync(), "survey", surveyPostgres)
	if row == nil {
		return cmp.Or(err, engine.ErrProtocol)
	}
	was := s.survey
	s.survey = survey{cluttered: row.Int(0) > auditRows, locksHidden: row.Int(1) == 0, cached: row.Int(2) > 1}
	s.nextSurvey = s.Now().Add(surveyInterval)
	if s.survey.locksHidden && !was.locksHidden {
		s.log.Warn("fleet: this role may not read pg_locks, so any long transaction slows polls, and an event that another service inserts can be overtaken",
			"cure", "GRANT SELECT ON pg_locks and EXECUTE ON FUNCTION pg_lock_status() to the role")
	}
	if s.survey.cached && !was.cached {
		s.log.Error("fleet: the inbox's sequence has a cache, so events are handled late and out of order",
			"cure", "ALTER TABLE quorate_inbox ALTER seq SET CACHE 1")
	}
	return nil
}
