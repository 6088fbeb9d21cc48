-- Starts the job "statement" and prints its result, as a service in any language could. While the example runs:
--
--   psql "$DATABASE_URL" -v customer=1 -f examples/billing/statement.sql

\set ON_ERROR_STOP on

SELECT 'statement/' || gen_random_uuid() AS job \gset
SELECT quorate_send('statement', :'job', to_jsonb(:'customer'::bigint)) AS sent \gset

-- A program would repeat its query instead. psql has no loop, and its variables do not reach into a block.
SET billing.job = :'job';
DO $$
BEGIN
	FOR attempt IN 1..600 LOOP
		IF EXISTS (SELECT FROM quorate_jobs WHERE id = current_setting('billing.job') AND state IN ('done', 'failed', 'cancelled', 'parked')) THEN
			RETURN;
		END IF;
		PERFORM pg_sleep(0.1);
	END LOOP;
	RAISE 'the job % has not ended within a minute: does a worker run?', current_setting('billing.job');
END$$;

SELECT state, result, error FROM quorate_jobs WHERE id = :'job';
