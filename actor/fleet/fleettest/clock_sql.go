package fleettest

import (
	"regexp"
	"strings"

	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/plan"
)

// Quorate's functions and views on PostgreSQL read the server's clock. While a test runs, their definitions pass what they
// read through a function that answers with the fake time. So production has no cost of it, and any connection sees it.

// createClock makes that function beside the inbox, where all its callers find it. The time is in a sequence, in microseconds,
// since an open transaction sees such a change too, and nobody waits for it. The other sequence has the real time of that
// change. By it the functions go back to the real clock after a test was killed.
const createClock = `DO $do$DECLARE
	usual_path text:=current_setting('search_path');
BEGIN
PERFORM set_config('search_path',(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass)||',pg_temp',true);
CREATE SEQUENCE IF NOT EXISTS quorate_test_now;
CREATE SEQUENCE IF NOT EXISTS quorate_test_seen;

CREATE OR REPLACE FUNCTION quorate_test_clock(actual timestamptz) RETURNS timestamptz LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path FROM CURRENT AS
$$DECLARE
	micros bigint:=(SELECT last_value FROM quorate_test_now);
	seen timestamptz:=(SELECT to_timestamp(last_value) FROM quorate_test_seen);
BEGIN
	IF seen<actual-interval '10 minutes' THEN
		RETURN actual;
	ELSIF micros=1 THEN
		RAISE 'fleettest: the database does not know the fake time, which has moved while the fleet did not run: call Wait first';
	END IF;
	RETURN timestamptz 'epoch'+micros*interval '1 microsecond';
END$$;
` + createDue + `
GRANT EXECUTE ON FUNCTION quorate_test_clock,quorate_test_due TO PUBLIC;
PERFORM set_config('search_path',usual_path,true);
END$do$`

// unknownTime is the value of the first sequence at which the function refuses to answer.
const unknownTime = 1

// createDue makes the function for the argument at of quorate_send, which the caller may have computed from the real now().
// The sum of now() and whole seconds is known by its microseconds, and is moved into fake time. Any other time near the real
// one may have come from either clock.
const createDue = `
CREATE OR REPLACE FUNCTION quorate_test_due(at timestamptz) RETURNS timestamptz LANGUAGE plpgsql STABLE SET search_path FROM CURRENT AS
$$DECLARE
	last_year timestamptz:=now()-interval '1 year';
	actual timestamptz; seconds numeric;
BEGIN
	IF at IS NULL OR at<last_year OR NOT isfinite(at) THEN
		RETURN at;
	END IF;
	FOREACH actual IN ARRAY ARRAY[now(),statement_timestamp()] LOOP
		seconds:=extract(epoch FROM at)-extract(epoch FROM actual);
		IF seconds=trunc(seconds) THEN
			RETURN quorate_test_clock(actual)+make_interval(secs=>seconds);
		END IF;
	END LOOP;
	IF quorate_test_clock(now())<last_year AND at<now()+interval '10 years' THEN
		RAISE 'fleettest: the time % seems to be from the server''s real clock, but it is % in the test: give quorate_send a fake time, or now() plus whole seconds',
			at,quorate_test_clock(now());
	END IF;
	RETURN at;
END$$;`

var dropClock = []string{
	`DROP FUNCTION IF EXISTS quorate_test_clock,quorate_test_due`,
	`DROP SEQUENCE IF EXISTS quorate_test_now,quorate_test_seen`,
}

const setClock = `SELECT set_config('synchronous_commit','off',true),setval('quorate_test_now',?),` +
	`setval('quorate_test_seen',extract(epoch FROM clock_timestamp())::bigint)`

// selectDefinitions returns a statement for each of Quorate's functions and views that makes it again, and the schema of the clock.
const selectDefinitions = `SELECT definition,(SELECT relnamespace::regnamespace::text FROM pg_class WHERE oid='quorate_inbox'::regclass) FROM (` +
	`SELECT pg_get_functiondef(oid) AS definition FROM pg_proc WHERE pg_function_is_visible(oid) AND proname IN ('quorate_receive','` + plan.SendFunction + `')` +
	` UNION ALL SELECT format('CREATE OR REPLACE VIEW %s.%I %s AS %s',relnamespace::regnamespace,relname,'WITH('||array_to_string(reloptions,',')||')',pg_get_viewdef(oid))` +
	` FROM pg_class WHERE oid IN (to_regclass('` + jobrows.ViewName + `'),to_regclass('` + jobrows.DemandName + `'))) d`

const selectCalls = `SELECT coalesce(pg_sequence_last_value('` + plan.SendCalls + `'),0)`

var (
	realReading = regexp.MustCompile(`\b(clock|statement)_timestamp\(\)`)
	fakeReading = regexp.MustCompile(schemaPrefix + `quorate_test_clock\((\w+\(\))\)`)
	fakeDue     = regexp.MustCompile(`\tat:=` + schemaPrefix + `quorate_test_due\(at\);\n`)
)

// schemaPrefix matches a schema's name with its dot, or nothing. The server prints a view without the schemas that are on the path.
const schemaPrefix = `(?:(?:\w+|(?:"[^"]*")+)\.)?`

// inFakeTime returns a definition that goes by the fake time. It names the schema of the clock, since no schema is on
// the path of a function with its owner's rights.
func inFakeTime(definition, schema string) string {
	const beginning = "\nBEGIN\n"
	definition = inRealTime(definition) // A test that was killed has left its own.
	if strings.Contains(definition, "."+plan.SendFunction+"(") {
		definition = strings.Replace(definition, beginning, beginning+"\tat:="+schema+".quorate_test_due(at);\n", 1)
	}
	return realReading.ReplaceAllStringFunc(definition, func(reading string) string {
		return schema + ".quorate_test_clock(" + reading + ")"
	})
}

// inRealTime undoes inFakeTime.
func inRealTime(definition string) string {
	definition = fakeDue.ReplaceAllString(definition, "")
	return fakeReading.ReplaceAllString(definition, "$1")
}
