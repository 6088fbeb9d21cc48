DO $do$BEGIN
CREATE OR REPLACE FUNCTION quorate_drop_stream() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET enable_seqscan=off AS
$$BEGIN
	IF TG_LEVEL='ROW' THEN
		DELETE FROM quorate_streams WHERE execution_id=(SELECT old.execution_id WHERE (SELECT scope FROM quorate_streams WHERE execution_id=old.execution_id ORDER BY place DESC LIMIT 1)=old.checkpoints AND NOT EXISTS(SELECT 1 FROM executions WHERE id=old.execution_id) AND (old.parked=0 OR NOT EXISTS(SELECT 1 FROM quorate_inbox i WHERE i.execution_id=old.execution_id AND (name IS NOT NULL OR due>0 OR parked=1) AND i.checkpoints=old.checkpoints)));
	ELSE
		DELETE FROM quorate_streams WHERE execution_id=ANY(ARRAY(SELECT id::text COLLATE "C" FROM gone));
	END IF;
	RETURN NULL;
END$$;
EXECUTE format('ALTER FUNCTION quorate_drop_stream() SET search_path=%s,%s,%s,pg_temp',
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_streams'::regclass),
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='quorate_inbox'::regclass),
	(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='executions'::regclass));
REVOKE ALL ON FUNCTION quorate_drop_stream() FROM PUBLIC;
END$do$
