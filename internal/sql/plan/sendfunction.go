package plan

import (
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// The function quorate_send is SendTx for programs in other languages. It writes the rows that [SendWithin] writes, so it
// repeats in SQL how Go computes a slot, a key's tokens and a packed payload. Tests compare the two.
//
// A call waits for another open transaction only if that has used the same key. The same key from Go and from SQL counts as
// one, unless the definition or the id has a character that cannot be printed, such as a no-break space.

const (
	// SendFunction is the function's name. Its arguments are promised to other programs: see docs/sharing.md.
	SendFunction = "quorate_send"
	// SendTypes are the types of those arguments.
	SendTypes = "text,text,jsonb,text,timestamptz,text"

	// prioritySetting sets the priority of the function's events. A new argument would break operators' GRANT
	// statements: those that list the argument types if it replaced the function, and those that do not if it were an
	// overload.
	prioritySetting = "quorate.priority"

	// SendCalls is a sequence that counts the events of the function. Others see it move before the sender commits, and
	// moving it blocks nobody. So a worker learns from it when to watch for commits.
	SendCalls = "quorate_send_calls"
)

// CreateSendCalls defines the sequence. Whoever may use the schema may read it, so that workers need no further right.
const CreateSendCalls = `DO $do$BEGIN
CREATE SEQUENCE IF NOT EXISTS ` + SendCalls + `;
GRANT SELECT ON SEQUENCE ` + SendCalls + ` TO PUBLIC;
END$do$`

// SendHeader follows the function's name in its definition.
const SendHeader = `(definition text,id text,data jsonb,kind text DEFAULT '` + inboxrow.StartKind + `',at timestamptz DEFAULT NULL,once text DEFAULT NULL) RETURNS boolean`

// SendBody is the function's code. It catches no error, since that would cost a subtransaction. It
// assigns the count of calls to a variable that nothing reads, since PERFORM would start an executor.
var SendBody = `DECLARE
	sent timestamptz:=clock_timestamp();
	payload text:=data::text;
	priority text:=coalesce(current_setting('` + prioritySetting + `',true),'');
	problem text; envelope text; due_millis bigint:=0;
	bytes bytea; definition_hash bigint; id_hash bigint; slot_number bigint; calls bigint;
	digest text; period bigint; beside bigint; tokens text[]; is_new boolean;
BEGIN` + checkArguments + takeKey + fnvInto("definition_hash", "definition") + fnvInto("id_hash", "id") + insertEvent + `
	calls:=nextval('` + SendCalls + `');
	RETURN true;
END`

// checkArguments refuses what a fleet with the default limits would refuse; store.Limits does not change that. Among it is a
// definition, id or kind that is null, empty, longer than 1,024 bytes or of the shape x'…'.
var checkArguments = `
	problem:=CASE` + nameProblems("definition") + nameProblems("id") + nameProblems("kind") + `
		WHEN id='quorate/fleet' THEN 'id is that of the fleet''s own settings'
		WHEN kind='` + inboxrow.WakeKind + `' THEN 'kind is ` + inboxrow.WakeKind + `, which is reserved'
		WHEN priority NOT IN ('','0','1','2','3','4') THEN 'the setting ` + prioritySetting + ` is not within 0 to 4'
		WHEN data IS NULL THEN 'data is NULL: pass a JSON value, such as ''{}'''
		WHEN octet_length(payload)>16777216 THEN 'data is above the limit of 16 MiB' END;
	IF problem IS NOT NULL THEN
		RAISE invalid_parameter_value USING MESSAGE='` + SendFunction + `: '||problem;
	END IF;`

// nameProblems is names.Check, as branches of a CASE.
func nameProblems(argument string) string {
	return strings.ReplaceAll(`
		WHEN coalesce({name},'')='' THEN '{name} is empty or NULL'
		WHEN octet_length({name})>1024 THEN '{name} is above the limit of 1024 bytes'
		WHEN strpos({name},'''')>0 AND {name}~'^[[:space:]]*[xX]''.*''[[:space:]]*$' THEN '{name} has the shape of a blob literal'`, "{name}", argument)
}

// takeKey stores the tokens of [OnceTokens] and their link, and then those of [KindTokens]. It returns false from the
// function for a duplicate. JSON quotes a name as Go does, unless it has unprintable characters.
//
// The kinds take their own statements, which see those of any sender that the first one has waited for.
var takeKey = strings.NewReplacer("{period}", seconds(OncePeriod), "{clockError}", seconds(clockError)).Replace(`
	IF once<>'' THEN
		digest:=left(encode(sha256(convert_to(to_json(definition)::text||'/'||to_json(id)::text||'/'||once,'UTF8')),'hex'),32);
		period:=floor(extract(epoch FROM sent)/{period});
		beside:=CASE WHEN extract(epoch FROM sent)-{clockError}<period*{period} THEN period-1 ELSE period+1 END;
		tokens:=ARRAY['~'||to_char(period,'FM00000000')||'/'||digest,'~'||to_char(beside,'FM00000000')||'/'||digest,
			'~'||to_char(greatest(period,beside),'FM00000000')||'/@'||left(encode(sha256(convert_to(id,'UTF8')),'hex'),24)||'/'||digest];
		WITH t AS (INSERT INTO quorate_sent(token) VALUES(tokens[1]),(tokens[2]),(tokens[3]) ON CONFLICT(token) DO NOTHING RETURNING token)
			SELECT count(*)>0 INTO is_new FROM t WHERE t.token=tokens[1];
		tokens:=ARRAY[` + kindTokenIn("period") + `,
			` + kindTokenIn("beside") + `];
		IF NOT is_new THEN
			IF ` + countKinds("quorate_sent", "tokens[1]") + `=0 THEN
				RETURN false;
			END IF;
		END IF;
		WITH t AS (INSERT INTO quorate_sent(token) VALUES(tokens[1]),(tokens[2]) ON CONFLICT(token) DO NOTHING RETURNING token)
			SELECT count(*)>0 INTO is_new FROM t WHERE t.token=tokens[1];
		IF NOT is_new THEN
			RETURN false;
		END IF;
	END IF;`)

// kindTokenIn returns the token of the kind for the period in a variable. It takes the rest from the key's link.
func kindTokenIn(variable string) string {
	return `'~'||to_char(` + variable + `,'FM00000000')||'/'||substr(tokens[3],` + strconv.Itoa(len(onceToken(0, ""))+1) + `)` +
		`||'` + kindMark + `'||left(encode(sha256(convert_to(kind,'UTF8')),'hex'),` + strconv.Itoa(kindDigestLength) + `)`
}

func seconds(d time.Duration) string { return strconv.Itoa(int(d / time.Second)) }

// fnvInto returns code that assigns the [fnv32a] hash of an argument to a variable, to compute the slot. Without a
// slot, every process would read the row.
func fnvInto(variable, argument string) string {
	return strings.NewReplacer("{hash}", variable, "{text}", argument).Replace(`
	bytes:=convert_to({text},'UTF8');
	{hash}:=2166136261;
	FOR i IN 0..length(bytes)-1 LOOP
		{hash}:=(({hash}#get_byte(bytes,i))*16777619)&4294967295;
	END LOOP;`)
}

// insertEvent packs the payload as record.Pack does, and treats the time as record.DueAt does.
var insertEvent = `
	IF jsonb_typeof(data)<>'object' OR data->'` + inboxrow.Packed + `' IS NOT NULL THEN
		payload:='{"` + inboxrow.Packed + `":'||payload||'}';
	END IF;
	IF at>sent THEN
		due_millis:=ceil(extract(epoch FROM least(at,'9999-12-31T00:00:00Z'))*1000);
	END IF;
	slot_number:=(definition_hash<<8)|(id_hash%` + strconv.Itoa(Slots) + `);
	envelope:='{"id":"'||replace(gen_random_uuid()::text,'-','')||'","kind":'||to_json(kind)::text||
		',"created_time":"'||to_char(sent AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS.US"Z"')||'","received_time":null,"data":'||payload||
		',"meta":{"` + TransactionKey + `":"'||` + serverStart + `||pg_current_xact_id()::text||'"'||
		coalesce(',"` + HeldKey + `":"'||digest||'"','')||
		CASE WHEN priority='' THEN '' ELSE ',"` + inboxrow.PriorityKey + `":'||priority END||'}}';
	INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) VALUES(definition,id,slot_number,due_millis,envelope);`
