package schema

import "github.com/quorate/quorate/internal/sql/migration"

// The triggers on the inbox see to rows that other services insert, which have no slot. They
// stamp the arrival, park a row that no fleet would ever read or that would run at the wrong
// time, and drop a repeated event.
//
// quorate_received remembers the latest events of other services. It is bounded by their number,
// not their age, because the nodes of rqlite have no clock in common. An event's key has more
// than its id, so that a corrected copy of one that was parked is not taken for a repeat.
// It is the same text on all engines, so that a database can be copied, unless it is too long
// for an index of PostgreSQL.

const (
	// A replayed event is due at 1, and has been here before.
	isForeignEvent = `(new.slot<0 AND new.due<>1)`

	receivedKept = `1000000`

	// inboxProblem is why a row has to be parked, or null. Milliseconds are told from other units
	// by their size: they are within the years 1973 to 9999.
	inboxProblem = `CASE WHEN definition_id='' THEN 'definition_id is empty' WHEN execution_id='' THEN 'execution_id is empty'` +
		` WHEN due<>0 AND due NOT BETWEEN 100000000000 AND 253402300799999 THEN 'due is not a time in milliseconds since 1970: '||due END`

	parkEvents = `UPDATE quorate_inbox SET parked=1,due=0,error=` + inboxProblem + ` WHERE ` + inboxProblem + ` IS NOT NULL AND `

	// SQLite stores whatever is bound: fractions, and bytes in place of texts.
	convertEvents = `UPDATE quorate_inbox SET definition_id=CAST(definition_id AS TEXT),execution_id=CAST(execution_id AS TEXT),` +
		`due=CASE WHEN typeof(due)='real' AND due>1e11 THEN CAST(due AS INTEGER)+1 ELSE due END WHERE `

	receiveTrigger = `CREATE TRIGGER IF NOT EXISTS quorate_inbox_received AFTER INSERT ON quorate_inbox WHEN ` + isForeignEvent + ` BEGIN ` +
		convertEvents + `seq=new.seq; ` + parkEvents + `seq=new.seq; ` +
		`INSERT INTO quorate_received(execution_id,event_key) SELECT execution_id,CASE WHEN NOT json_valid(j) THEN NULL WHEN json_type(j,'$.id')='text' AND json_extract(j,'$.id')<>''` +
		` THEN printf('%s|%s|%s|%d|%s',definition_id,json_extract(j,'$.kind'),json_type(j,'$.data')='object',parked,json_extract(j,'$.id')) END` +
		` FROM (SELECT definition_id,execution_id,parked,CAST(event AS TEXT) AS j FROM quorate_inbox WHERE seq=new.seq) WHERE true ON CONFLICT(execution_id,event_key) DO NOTHING; ` +
		`DELETE FROM quorate_inbox WHERE seq=new.seq AND changes()=0; ` +
		`DELETE FROM quorate_received WHERE n<=(SELECT max(n) FROM quorate_received)-` + receivedKept + `; END`
)

// stampTrigger is for embedded SQLite only: each node of rqlite would read its own clock.
var stampTrigger = object{"quorate_inbox_stamped", `CREATE TRIGGER IF NOT EXISTS quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN ` + isForeignEvent +
	` BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END`}

// quorateReceive is the trigger's function for PostgreSQL. It runs with its owner's
// rights, so that a sender needs only the right to insert into the inbox.
var quorateReceive = migration.Definer{
	Name:      "quorate_receive",
	Header:    `() RETURNS trigger`,
	Tables:    []string{"quorate_received"},
	Functions: []string{"quorate_json", "quorate_json_type"},
	Body: `DECLARE problem text; id text; k text; latest bigint;
BEGIN
	NEW.arrived:=floor(extract(epoch FROM clock_timestamp())*1000);
	SELECT ` + inboxProblem + ` INTO problem FROM (SELECT NEW.definition_id,NEW.execution_id,NEW.due) e;
	IF problem IS NOT NULL THEN
		NEW.parked:=1; NEW.due:=0; NEW.error:=problem;
	END IF;
	id:=quorate_json(NEW.event,'id');
	IF id<>'' AND quorate_json_type(NEW.event,'id')='string' AND octet_length(NEW.execution_id)<=2600 THEN
		k:=format('%s|%s|%s|%s|%s',NEW.definition_id,quorate_json(NEW.event,'kind'),(quorate_json_type(NEW.event,'data')='object')::int,NEW.parked,id);
		IF octet_length(NEW.execution_id||k)>2600 THEN
			k:=encode(sha256(convert_to(k,'UTF8')),'base64');
		END IF;
		INSERT INTO quorate_received(execution_id,event_key) VALUES(NEW.execution_id,k)
			ON CONFLICT(execution_id,event_key) DO NOTHING RETURNING n INTO latest;
		IF NOT FOUND THEN
			RETURN NULL;
		END IF;
		IF latest>` + receivedKept + ` AND latest%100=0 THEN
			BEGIN
				DELETE FROM quorate_received WHERE n=ANY(ARRAY(SELECT r.n FROM quorate_received r WHERE r.n<=latest-` + receivedKept + ` ORDER BY r.n LIMIT 1000 FOR UPDATE SKIP LOCKED));
			EXCEPTION WHEN serialization_failure THEN
				NULL;
			END;
		END IF;
	END IF;
	RETURN NEW;
END`,
}

// quorateJSONType defines quorate_json_type(data, field): the type of the field, or null.
const quorateJSONType = `CREATE OR REPLACE FUNCTION quorate_json_type(data text,field text) RETURNS text` + readField + `
	RETURN json_typeof(v);
END$$`
