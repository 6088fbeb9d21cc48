-- Returns Quorate's tables to the format of release 0.4. Written by "quorate schema".
DO $quorate$
DECLARE
	recorded bigint := (SELECT version FROM quorate_schema WHERE id=1);
	usual_timeout text := current_setting('lock_timeout');
BEGIN
IF recorded<7 THEN
	RETURN;
ELSIF recorded>7 THEN
	RAISE EXCEPTION 'quorate: the tables have version %, made by a newer release: take them down with that one', recorded;
ELSIF EXISTS(SELECT 1 FROM quorate_rwlock_holders WHERE name='~' AND kind='r' AND token LIKE '%+a-7-%' AND deadline_us>extract(epoch FROM clock_timestamp())*1000000) THEN
	RAISE EXCEPTION 'quorate: nothing was changed: stop the workers of the release after 0.4, and wait out the lease of one that was killed';
END IF;
-- Whoever needs a table queues behind a statement that waits for it. So each wait is short, and is followed by a pause.
PERFORM set_config('lock_timeout','400ms',true);
LOOP
BEGIN
PERFORM pg_advisory_xact_lock(5791837264019283746);

UPDATE quorate_schema SET version=NULL WHERE id=1 AND ((SELECT max(version) FROM quorate_schema WHERE id=1)<>7);

DROP VIEW IF EXISTS quorate_jobs;

DROP VIEW IF EXISTS quorate_demand;

DROP FUNCTION IF EXISTS quorate_value(text,text);

DROP FUNCTION IF EXISTS quorate_send(text,text,jsonb,text,timestamptz,text);

DROP SEQUENCE IF EXISTS quorate_send_calls;

DROP INDEX IF EXISTS quorate_inbox_starts;

DROP INDEX IF EXISTS quorate_inbox_touched;

DROP INDEX IF EXISTS quorate_inbox_tried;

ALTER TABLE quorate_inbox DROP COLUMN max_attempts;

ALTER TABLE quorate_inbox DROP COLUMN earlier_errors;

DELETE FROM quorate_schema WHERE id=1 AND version>=6 AND version<7;

UPDATE quorate_schema SET version=6 WHERE id=1 AND version=7;

EXIT;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
	RAISE NOTICE 'quorate: a change of the schema waits for another transaction';
	PERFORM pg_sleep(0.5+random());
END;
END LOOP;
PERFORM set_config('lock_timeout',usual_timeout,true);
END $quorate$;
