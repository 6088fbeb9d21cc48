package schema

// The triggers on executions fill in Quorate's columns and labels from the JSON that another
// service writes. They are the same on all engines:
//
//   - A time is a positive number of seconds, before the year 5138. Anything else, such as a
//     date or milliseconds, is unknown. It is stored as 0, which no filter selects.
//   - quorate_moved is finished_at for an execution that has finished, else updated_at. One that
//     is saved again without finished_at keeps the time at which it finished.
//   - Setting quorate_listed to -1 lists a row again, and keeps the times that are known.
//   - If the status of an execution that Quorate has written changes, it gets the label
//     ".changed:<definition>" with its version. Package fleet looks for these.
//
// rqlite compiles them with every statement that writes an execution, so keep them short. A name costs less
// without its table, and json_each less than a UNION.

const (
	knownStatus    = `('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED')`
	finishedStatus = `('DONE','CANCELLED','FAILED')`

	whenUnlisted = ` ON executions WHEN new.quorate_listed<>new.version BEGIN `

	// touchTrigger leaves a new row to the trigger for updates. Its UPDATE has that one compiled anyway, so a copy
	// of it here would nearly double what an INSERT costs to compile.
	touchTrigger = whenUnlisted + `UPDATE executions SET quorate_listed=new.quorate_listed WHERE id=new.id; END`

	listTrigger = whenUnlisted + fillListColumns + dropOwnLabels + setLabels + `END`

	fillListColumns = `UPDATE executions SET quorate_listed=version,(quorate_created,quorate_moved,quorate_list,quorate_summary)=(SELECT` +
		` CASE WHEN quorate_created=0 AND created BETWEEN 0 AND 1e11 THEN CAST(created*1000000 AS INTEGER) ELSE quorate_created END,` +
		`CASE WHEN new.quorate_listed<0 AND quorate_moved>0 THEN quorate_moved` +
		` WHEN moved BETWEEN 0 AND 1e11 THEN CAST(moved*1000000 AS INTEGER)` +
		` WHEN moved IS NULL AND status IN ` + finishedStatus + ` AND status=rtrim(quorate_list,'+') THEN quorate_moved ELSE 0 END,` +
		`CASE WHEN status IN ` + knownStatus + ` THEN status ELSE '' END||CASE WHEN parent<>'' THEN '+' ELSE '' END,` +
		`json_array(json_extract(j,'$.outcome'),json_extract(j,'$.active_path'),parent,substr(json_extract(j,'$.error'),1,200))` +
		` FROM (` + listedFields + `)) WHERE id=new.id; `

	// The OFFSET keeps SQLite from compiling a field again at each of its uses.
	listedFields = `SELECT j,json_extract(j,'$.status') AS status,json_extract(j,'$.parent_id') AS parent,json_extract(j,'$.created_at') AS created,` +
		// json_extract reads true as 1.
		`nullif(json_extract(j,CASE WHEN json_extract(j,'$.status') IN ` + finishedStatus + ` THEN '$.finished_at' ELSE '$.updated_at' END),1) AS moved` +
		` FROM (SELECT CASE WHEN json_valid(data) THEN data END AS j) LIMIT 1 OFFSET 0`

	dropOwnLabels = `DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); `

	// The summary has the parent at 2 and the error at 3. Its first element only lends a row to the third label.
	setLabels = `INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,` +
		`CASE s.key WHEN 2 THEN '.parent' WHEN 3 THEN '.error' ELSE '.changed:'||definition_id END,CASE WHEN s.key THEN s.value ELSE version END` +
		` FROM executions e CROSS JOIN json_each(quorate_summary) s WHERE e.id=new.id` +
		` AND CASE WHEN s.key THEN s.key>1 AND s.value<>'' ELSE commit_token<>'' AND new.quorate_listed>0 AND quorate_list<>new.quorate_list END` +
		` ON CONFLICT(execution_id,name) DO UPDATE SET value=excluded.value; `
)

const listTriggerPostgres = ` ON executions FOR EACH ROW WHEN (NEW.quorate_listed<>NEW.version) EXECUTE FUNCTION quorate_others()`

const quorateOthers = `CREATE OR REPLACE FUNCTION quorate_others() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS
$$DECLARE status text; parent text;
BEGIN
	status:=quorate_json(NEW.data,'status');
	parent:=quorate_json(NEW.data,'parent_id');
	NEW.quorate_moved:=coalesce(CASE WHEN NEW.quorate_listed<0 AND NEW.quorate_moved>0 THEN NEW.quorate_moved
		WHEN status IN ` + finishedStatus + ` THEN
			coalesce(quorate_micros(NEW.data,'finished_at'),CASE WHEN status=rtrim(NEW.quorate_list,'+') THEN NEW.quorate_moved END)
		ELSE quorate_micros(NEW.data,'updated_at') END,0);
	IF NEW.quorate_created=0 THEN
		NEW.quorate_created:=coalesce(quorate_micros(NEW.data,'created_at'),0);
	END IF;
	NEW.quorate_list:=CASE WHEN status IN ` + knownStatus + ` THEN status ELSE '' END||CASE WHEN coalesce(parent,'')='' THEN '' ELSE '+' END;
	NEW.quorate_summary:=json_build_array(quorate_json(NEW.data,'outcome'),quorate_json(NEW.data,'active_path'),parent,left(quorate_json(NEW.data,'error'),200))::text;
	NEW.quorate_listed:=NEW.version;
	RETURN NEW;
END$$`

// quorateRelabel deletes and inserts, so that other services need no right to update labels.
const quorateRelabel = `CREATE OR REPLACE FUNCTION quorate_relabel() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS
$$DECLARE changed text;
BEGIN
	IF NEW.commit_token<>'' AND NEW.version<>OLD.version AND NEW.quorate_list<>OLD.quorate_list THEN
		changed:='.changed:'||NEW.definition_id;
	END IF;
	DELETE FROM quorate_labels WHERE execution_id=NEW.id AND name IN ('.parent','.error',changed);
	INSERT INTO quorate_labels(execution_id,name,value) SELECT NEW.id,v.name,v.value
		FROM (VALUES('.parent',nullif(NEW.quorate_summary,'')::json->>2),('.error',nullif(NEW.quorate_summary,'')::json->>3),(changed,NEW.version::text)) v(name,value)
		WHERE v.value<>'' AND octet_length(v.name)+octet_length(v.value)+octet_length(NEW.id)<=2610;
	RETURN NULL;
END$$`

// quorateJSON defines quorate_json(data, field): the field as text, or null.
const quorateJSON = `CREATE OR REPLACE FUNCTION quorate_json(data text,field text) RETURNS text` + readField + `
	RETURN t;
END$$`

// quorateMicros defines quorate_micros(data, field): a time in microseconds, 0 if the field
// holds something else, and null if there is none.
const quorateMicros = `CREATE OR REPLACE FUNCTION quorate_micros(data text,field text) RETURNS bigint` + readField + `
	IF t IS NULL THEN
		RETURN NULL;
	ELSIF json_typeof(v)<>'number' OR t!~'^[0-9.]{1,60}([eE][-+]?\d{1,2})?$' THEN
		RETURN 0;
	END IF;
	RETURN CASE WHEN t::numeric<=1e11 THEN trunc(t::numeric*1000000) ELSE 0 END;
END$$`

// readField begins a function that reads a field into v, and into t as text. It returns null
// if data is not JSON, since others write it and must not fail for that. PostgreSQL refuses
// escapes that stand for no character, which JSON may hold; they are replaced before it looks,
// in the escaped text, where an escaped backslash is put out of the way first.
const readField = ` LANGUAGE plpgsql STABLE AS
$$DECLARE v json; t text;
BEGIN
	BEGIN
		v:=data::json->field;
		t:=v#>>'{}';
	EXCEPTION WHEN others THEN
		BEGIN
			t:=replace(data,'\\','\u005c');
			t:=regexp_replace(t,'\\u(0000|[dD][89abAB][0-9a-fA-F]{2}(?!\\u[dD][c-fC-F]))','\ufffd','g');
			t:=regexp_replace(t,'(?<!\\u[dD][89abAB][0-9a-fA-F]{2})\\u[dD][c-fC-F][0-9a-fA-F]{2}','\ufffd','g');
			v:=t::json->field;
			t:=v#>>'{}';
		EXCEPTION WHEN others THEN
			RETURN NULL;
		END;
	END;`
