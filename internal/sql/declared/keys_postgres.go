package declared

import (
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// keysFunction describes the function by which PostgreSQL keeps the keys of one form.
type keysFunction struct {
	name, keys, fields string
	// rows is a query for the keys of the variable context under the declaration f.
	rows string
	// field is how a refusal names f.
	field string
	// isUnique tells of a row of keys that it is in the unique index.
	isUnique string
	// uniqueColumn follows the values of a new row, if the table stores whether its rows are unique.
	uniqueColumn string
}

func (f keysFunction) definer() migration.Definer {
	return migration.Definer{
		Name: f.name,
		// The function's plans are cached, and may be made while the tables are empty. Left to choose, a session can settle
		// on planning anew for each row, which multiplies its cost. A record that a policy hides must not pass for deleted.
		Header:    "() RETURNS trigger SET enable_seqscan=off SET jit=off SET plan_cache_mode=force_generic_plan SET row_security=off",
		Body:      f.body(),
		Tables:    []string{f.fields, f.keys, "quorate_keys_changed", "quorate_labels"},
		Functions: []string{"quorate_json", "quorate_json_type"},
	}
}

// body returns the trigger function. It computes the keys that the record should have, deletes the record's other keys, and
// inserts the missing ones.
//
// It raises the error for a duplicate itself, because the DETAIL of the unique index would put the key into the server's log.
//
// A writer at REPEATABLE READ would miss the declarations and keys that were added after its snapshot. Whoever adds those
// also updates the row of quorate_keys_changed. The function's INSERT into that table then fails on purpose, with a
// serialization failure.
//
// The function reads the context with a cast to json, which parses less often than [KeySource]. It falls back to KeySource if
// that fails, as it does for a NUL or for invalid JSON.
//
// A stale key stays behind if its record changes while the triggers are off. So on a conflict, the function computes the
// holder's keys anew, and deletes the conflicting key if it is stale. The condition on xmin spares a key that the holder has
// regained during that check.
func (f keysFunction) body() string {
	insert := `INSERT INTO ` + f.keys + ` VALUES(NEW.id,names[i],keys[i]` + f.uniqueColumn + `) ON CONFLICT DO NOTHING;`
	return `DECLARE context json; document text; holder text; writer xid;
	names text[]; fields text[]; keys text[]; verdicts int[]; uniques bool[]; wanted text[]; stored text[];
BEGIN
	IF TG_OP='TRUNCATE' THEN
		DELETE FROM ` + f.keys + ` WHERE true;
		RETURN NULL;
	END IF;
	IF current_setting('transaction_isolation')<>'read committed' THEN
		INSERT INTO quorate_keys_changed VALUES(1) ON CONFLICT DO NOTHING;
	END IF;
	IF TG_OP='DELETE' OR OLD.id<>NEW.id THEN
		DELETE FROM ` + f.keys + ` WHERE execution_id=OLD.id COLLATE "C";
	END IF;
	IF TG_OP='DELETE' THEN
		RETURN NULL;
	END IF;
	BEGIN
		context:=NEW.data::json->'context';
		context:=CASE json_typeof(context) WHEN 'object' THEN context END;
	EXCEPTION WHEN others THEN
		context:=` + KeySource(engine.PostgreSQL, "NEW.data") + `;
	END;
	SELECT array_agg(name),array_agg(field),array_agg(value),array_agg(verdict),array_agg(is_unique),array_agg(is_unique||name||' '||value),
		ARRAY(SELECT (` + f.isUnique + `)||name||' '||value FROM ` + f.keys + ` WHERE execution_id=NEW.id COLLATE "C")
		INTO names,fields,keys,verdicts,uniques,wanted,stored
		FROM (SELECT f.name,` + f.field + ` AS field,k.value,k.verdict,f.is_unique=1 AND k.verdict=` + Exclusive.sql() + ` AS is_unique
			FROM ` + f.fields + ` f CROSS JOIN LATERAL (` + f.rows + `) k WHERE f.definition_id=NEW.definition_id COLLATE "C") k;
	IF NOT stored<@coalesce(wanted,'{}') THEN
		DELETE FROM ` + f.keys + ` WHERE execution_id=NEW.id COLLATE "C" AND (` + f.isUnique + `)||name||' '||value<>ALL(coalesce(wanted,'{}'));
	END IF;
	FOR i IN 1..coalesce(cardinality(names),0) LOOP
		IF verdicts[i]>` + Exclusive.sql() + ` THEN
			RAISE check_violation USING MESSAGE=` + refusalFor("verdicts[i]") + `||fields[i];
		END IF;
		CONTINUE WHEN wanted[i]=ANY(stored);
		` + insert + `
		CONTINUE WHEN FOUND OR NOT uniques[i];
		SELECT execution_id,xmin INTO holder,writer FROM ` + f.keys + ` WHERE name=names[i] AND value=keys[i] AND ` + f.isUnique + `;
		CONTINUE WHEN holder=NEW.id;
		EXECUTE format('SELECT data FROM %s WHERE id=$1 AND definition_id=$2',coalesce(pg_partition_root(TG_RELID),TG_RELID::regclass))
			INTO document USING holder,NEW.definition_id;
		context:=` + KeySource(engine.PostgreSQL, "document") + `;
		IF NOT EXISTS(SELECT 1 FROM ` + f.fields + ` f CROSS JOIN LATERAL (` + f.rows + `) k WHERE f.name=names[i] AND k.value=keys[i] AND k.verdict=` + Exclusive.sql() + `) THEN
			DELETE FROM ` + f.keys + ` WHERE execution_id=holder AND name||''=names[i] AND value||''=keys[i] AND xmin=writer;
			` + insert + `
			CONTINUE WHEN FOUND;
			holder:=NULL;
		END IF;
		RAISE unique_violation USING MESSAGE='` + KeyTaken + `'||fields[i]||` + noteOnHolder("holder") + `;
	END LOOP;
	RETURN NULL;
END`
}
