package declared

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/store/engine"
)

// triggerNames returns the names of the triggers. Those of PostgreSQL are for insertions, deletions, updates and TRUNCATE.
func (s *Set) triggerNames(d engine.Dialect) (names []string) {
	if d == engine.PostgreSQL {
		prefix := "quorate_" + s.Component.Name
		return []string{prefix + "_inserted", prefix + "_deleted", prefix + "_updated", prefix + "_truncated"}
	}
	for _, t := range s.SQLite {
		names = append(names, t.Name)
	}
	return names
}

// HasTriggers returns a condition in SQL: all triggers are present, and serve a definition that has a row in the list.
// definition is an expression.
func (s *Set) HasTriggers(d engine.Dialect, definition string) string {
	names := s.triggerNames(d)
	list := `('` + strings.Join(names, `','`) + `')`
	if d != engine.PostgreSQL {
		return fmt.Sprintf(`(SELECT count(*) FROM sqlite_master WHERE type='trigger' AND name IN %s)=%d`, list, len(names))
	}
	// A zero byte ends each of a trigger's arguments.
	const zero = `decode('00','hex')`
	return fmt.Sprintf(`(SELECT count(*) FROM pg_trigger WHERE tgrelid='executions'::regclass AND tgname IN %s AND tgenabled IN ('O','A')`+
		` AND position(`+zero+`||convert_to(%s,getdatabaseencoding())||`+zero+` IN `+zero+`||tgargs)>0)=%d`, list, definition, len(names))
}

// IsOutdated returns a condition in SQL: the triggers are those of an earlier release, since their code lacks [Set.Marker].
func (s *Set) IsOutdated(d engine.Dialect) string {
	first := s.triggerNames(d)[0]
	switch {
	case s.Marker == "":
		return `false`
	case d == engine.PostgreSQL:
		return `EXISTS(SELECT 1 FROM pg_trigger t WHERE t.tgrelid='executions'::regclass AND t.tgname='` + first + `'` +
			` AND strpos((SELECT p.prosrc FROM pg_proc p WHERE p.oid=t.tgfoid),'` + s.Marker + `')=0)`
	default:
		return `EXISTS(SELECT 1 FROM sqlite_master WHERE type='trigger' AND name='` + first + `' AND instr(sql,'` + s.Marker + `')=0)`
	}
}

// install creates the triggers for the definitions in the list.
func (s *Set) install(ctx context.Context, eng engine.Engine) error {
	if eng.Traits().Dialect == engine.PostgreSQL {
		return eng.Define(ctx, []string{s.Function.Create(), s.rewritePostgres()})
	}
	ddl := s.dropTriggers(engine.SQLite) // That is one transaction with their creation, so no write misses them.
	if view := s.SQLiteView; view.Name != "" {
		ddl = append(ddl, `CREATE VIEW IF NOT EXISTS `+view.Name+` `+view.Text)
	}
	for _, t := range s.SQLite {
		ddl = append(ddl, `CREATE TRIGGER IF NOT EXISTS `+t.Name+` `+t.Text)
	}
	return eng.Define(ctx, ddl)
}

// narrow makes the triggers serve only the definitions in the list.
func (s *Set) narrow(ctx context.Context, eng engine.Engine) error {
	if eng.Traits().Dialect == engine.PostgreSQL {
		return s.install(ctx, eng)
	}
	// SQLite has no conditional DDL. The first statement fails if a definition is left, or has been declared meanwhile.
	guard := `INSERT INTO quorate_migrations(component,version) SELECT NULL,0 FROM ` + s.List + ` LIMIT 1`
	err := eng.Define(ctx, append([]string{guard}, s.dropTriggers(engine.SQLite)...))
	if !failure.Refused(err) {
		return err
	}
	if left, _ := s.Definitions(ctx, eng); len(left) > 0 {
		return nil
	}
	return err
}

func (s *Set) dropTriggers(d engine.Dialect) (ddl []string) {
	if d == engine.PostgreSQL {
		return []string{`DROP FUNCTION IF EXISTS ` + s.Function.Name + `() CASCADE`}
	}
	for _, name := range s.triggerNames(d) {
		ddl = append(ddl, `DROP TRIGGER IF EXISTS `+name)
	}
	if view := s.SQLiteView; view.Name != "" {
		ddl = append(ddl, `DROP VIEW IF EXISTS `+view.Name)
	}
	return ddl
}

// rewritePostgres returns the statement that writes the list into the triggers, or drops them if it is empty.
//
// The lock on executions waits for the writers in flight. The lock on the list makes a concurrent declaration wait, which
// could otherwise find its definition in triggers that are about to lose it.
func (s *Set) rewritePostgres() string {
	names := s.triggerNames(engine.PostgreSQL)
	return `DO $do$DECLARE list text; arguments text; t record;
BEGIN
LOCK TABLE executions IN SHARE ROW EXCLUSIVE MODE;
LOCK TABLE ` + s.List + ` IN SHARE MODE;
SELECT format('ANY(%L::text[])',array_agg(definition_id)),string_agg(quote_literal(definition_id),',') INTO list,arguments
	FROM (SELECT DISTINCT definition_id FROM ` + s.List + ` ORDER BY 1) d;
IF arguments IS NULL THEN
	` + s.dropTriggers(engine.PostgreSQL)[0] + `;
	RETURN;
END IF;
FOR t IN VALUES
	('` + names[0] + `','INSERT','NEW.definition_id='||list),
	('` + names[1] + `','DELETE','OLD.definition_id='||list),
	('` + names[2] + `','UPDATE OF ` + s.Columns + `','NEW.definition_id='||list||' OR OLD.definition_id='||list)
LOOP
	EXECUTE format('CREATE OR REPLACE TRIGGER %s AFTER %s ON executions FOR EACH ROW WHEN (%s) EXECUTE FUNCTION ` + s.Function.Name + `(%s)',
		t.column1,t.column2,t.column3,arguments);
END LOOP;
EXECUTE format('CREATE OR REPLACE TRIGGER ` + names[3] + ` BEFORE TRUNCATE ON executions EXECUTE FUNCTION ` + s.Function.Name + `(%s)',arguments);
END$do$`
}
