DO $do$BEGIN
CREATE OR REPLACE FUNCTION quorate_deleted() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET enable_seqscan=off AS
$$BEGIN
	DELETE FROM quorate_journal WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	RETURN NULL;
END$$;
EXECUTE format('ALTER FUNCTION quorate_deleted() SET search_path=%s,pg_temp',(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_journal'::regclass));
REVOKE ALL ON FUNCTION quorate_deleted() FROM PUBLIC;
END$do$
