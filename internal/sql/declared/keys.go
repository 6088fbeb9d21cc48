package declared

import (
	"strconv"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Keys has the plain keys of records: see package keys.
var Keys = &Set{
	Component: migration.Component{Name: "keys", Version: 1, DDL: []string{
		`CREATE TABLE IF NOT EXISTS quorate_keys(execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,PRIMARY KEY(execution_id,name)) WITHOUT ROWID`,
		`CREATE INDEX IF NOT EXISTS quorate_keys_value ON quorate_keys(name,value,execution_id)`,
		`CREATE UNIQUE INDEX IF NOT EXISTS quorate_keys_unique ON quorate_keys(value,name) WHERE name>='` + UniqueMark + `'`,
		`CREATE TABLE IF NOT EXISTS quorate_keys_changed(id BIGINT NOT NULL PRIMARY KEY)`,
		`CREATE TABLE IF NOT EXISTS quorate_fields(definition_id TEXT NOT NULL,field TEXT NOT NULL,is_unique BIGINT NOT NULL,` +
			`name TEXT NOT NULL UNIQUE,ready BIGINT NOT NULL,PRIMARY KEY(definition_id,field,is_unique)) WITHOUT ROWID`,
	}},
	List: "quorate_fields",
	SQLite: []Trigger{
		// INSERT OR REPLACE does not run the trigger for deletions, so a new row may find keys under its id.
		{Name: "quorate_keys_inserted", Text: `AFTER INSERT ON executions BEGIN DELETE FROM quorate_keys WHERE execution_id=new.id; ` + insertKeys},
		{Name: "quorate_keys_updated", Text: `AFTER UPDATE OF ` + keyColumns + ` ON executions WHEN old.id<>new.id OR old.definition_id<>new.definition_id` +
			` OR EXISTS(SELECT 1 FROM quorate_fields f WHERE definition_id=new.definition_id AND ` + plainKeySQLite("new.data", "field") +
			` IS NOT (SELECT value FROM quorate_keys WHERE execution_id=new.id AND name=f.name))` +
			` BEGIN DELETE FROM quorate_keys WHERE execution_id IN (old.id,new.id); ` + insertKeys},
		{Name: "quorate_keys_deleted", Text: `AFTER DELETE ON executions BEGIN DELETE FROM quorate_keys WHERE execution_id=old.id; END`},
	},
	Function: keysFunction{
		name: "quorate_set_keys", keys: "quorate_keys", fields: "quorate_fields",
		rows: PlainRows(engine.PostgreSQL, "context", "f.field"), field: "f.field", isUnique: "name>='" + UniqueMark + "'",
	}.definer(),
	Columns: keyColumns,
	Marker:  "json_each", // The triggers of release 0.14 find only the member that has exactly the field's name.
}

const keyColumns = "id,definition_id,data"

// The name of a declaration begins with one of these marks.
const (
	IndexMark  = "i"
	UniqueMark = "u"
)

const (
	// MaxKeySize is the size of the longest key, in bytes. PostgreSQL can index it together with the longest id.
	MaxKeySize = 1024
	// MaxElements is the length of the longest slice in a key.
	MaxElements = 100
)

// Verdict says what becomes of a key that is computed from a document.
type Verdict int64

const (
	// Shared is a key whose last field is empty. Any number of records may have it.
	Shared Verdict = iota
	// Exclusive is a key that only one record may have if its declaration is unique.
	Exclusive
	// The triggers refuse a write whose key has one of the remaining verdicts.
	TooLong
	HasNUL
	TooManyElements
	Misfit
)

func (v Verdict) sql() string { return strconv.Itoa(int(v)) }

// KeyTaken and the messages in Refusals are those with which the triggers refuse a write. The field follows, and a sorted
// one stands in angle brackets.
const KeyTaken = "quorate: another record has this key in the field "

// Refusals has the message for each verdict that refuses a write.
var Refusals = map[Verdict]string{
	TooLong:         "quorate: the key is too long in the field ",
	HasNUL:          "quorate: the key has a NUL character in the field ",
	TooManyElements: "quorate: the slice has too many elements in the field ",
	Misfit:          "quorate: a value is of another kind than declared in the field ",
}

// refusalFor returns an expression for the message of a verdict that refuses a write.
func refusalFor(verdict string) string {
	sql := `CASE ` + verdict
	for v := TooLong; v <= Misfit; v++ {
		sql += ` WHEN ` + v.sql() + ` THEN '` + Refusals[v] + `'`
	}
	return sql + ` END`
}

// HolderMayExpire follows the field of [KeyTaken], unless the record that has the key has no expiry.
const HolderMayExpire = " (unless that record has expired)"

// noteOnHolder returns an expression for [HolderMayExpire] or an empty text. On PostgreSQL, the holder may be gone by now.
func noteOnHolder(holder string) string {
	return `CASE WHEN ` + holder + ` IS NULL OR ` + facts.SQLHasExpiry(holder) + ` THEN '` + HolderMayExpire + `' ELSE '' END`
}

// raise returns an expression with which a trigger of SQLite fails. Before SQLite 3.47, RAISE takes only a constant, but
// an invalid JSON path is an error that quotes any text.
//
// The triggers look for a duplicate themselves, because the OR REPLACE or OR IGNORE of a statement would override the
// unique index.
func raise(message string) string { return `json_extract('{}',` + message + `)` }

// raiseIfTaken returns an expression for a key, which fails if holders selects a row k. field is an expression.
func raiseIfTaken(key, holders, field string) string {
	message := `'` + KeyTaken + `'||` + field + `||CASE WHEN ` + facts.SQLHasExpiry("k.execution_id") + ` THEN '` + HolderMayExpire + `' ELSE '' END`
	return `coalesce((SELECT ` + raise(message) + ` FROM ` + holders + `),` + key + `)`
}

var insertKeys = `INSERT INTO quorate_keys SELECT new.id,n,CASE` +
	` WHEN ` + isTooLong(engine.SQLite, "v", strconv.Itoa(MaxKeySize)) + ` THEN ` + raise(`'`+Refusals[TooLong]+`'||field`) +
	` WHEN ` + hasNUL(engine.SQLite, "v") + ` THEN ` + raise(`'`+Refusals[HasNUL]+`'||field`) +
	` ELSE ` + raiseIfTaken("v", `quorate_keys k WHERE is_unique AND name=n AND value=v`, "field") + ` END` +
	` FROM (SELECT name AS n,field,is_unique,` + plainKeySQLite("new.data", "field") + ` AS v FROM quorate_fields WHERE definition_id=new.definition_id` + query.Unmerged(engine.SQLite) + `)` +
	` WHERE v IS NOT NULL; END`

// PlainRows returns a query for the key that a document has in a plain field, as the columns value and verdict. It has no
// row if the member is missing, null or empty. source is the result of [KeySource].
//
// It reads the member with exactly the field's name, or else the last whose name differs only in case. A type may have two
// such fields, so another spelling must not replace the key that release 0.14 has stored.
func PlainRows(d engine.Dialect, source, field string) string {
	key := plainKeySQLite(source, field)
	if d == engine.PostgreSQL {
		key = `(SELECT nullif(m.value,'') FROM json_each_text(` + source + `) WITH ORDINALITY m` +
			` WHERE lower(m.key COLLATE "C")=lower(` + field + ` COLLATE "C") AND m.value IS NOT NULL ORDER BY m.key=` + field + ` DESC,m.ordinality DESC LIMIT 1)`
	}
	return `SELECT v AS value,CASE WHEN ` + hasNUL(d, "v") + ` THEN ` + HasNUL.sql() +
		` WHEN ` + isTooLong(d, "v", strconv.Itoa(MaxKeySize)) + ` THEN ` + TooLong.sql() + ` ELSE ` + Exclusive.sql() + ` END AS verdict` +
		` FROM (SELECT ` + key + ` AS v` + query.Unmerged(d) + `) p WHERE v IS NOT NULL`
}

// plainKeySQLite returns an expression for the key in a field of a document, or null if there is none.
func plainKeySQLite(data, field string) string {
	key := `WHEN typeof(m.atom)='real' THEN ` + numberText("m") + ` ELSE nullif(m.value||'','')`
	return ofBestMember(key, ifValid(data)+`,'$.context'`, `=`+field+` COLLATE NOCASE`, `(m.key=`+field+`)<<32|m.id`)
}

// ofBestMember returns a subquery of SQLite for the branches of a CASE. They see, as m, the member of the highest rank that
// is not null, and whose name passes a test. object is the arguments of json_each.
//
// The aggregate selects that row, and costs less than sorting.
func ofBestMember(branches, object, test, rank string) string {
	return `(SELECT CASE WHEN max(` + rank + `) IS NULL THEN NULL ` + branches + ` END FROM json_each(` + object + `) m WHERE m.key` + test + ` AND m.type<>'null')`
}

// ifValid returns the text of a document, or null if another service has stored something that is not JSON.
func ifValid(data string) string {
	return `CASE WHEN json_valid(CAST(` + data + ` AS TEXT)) THEN CAST(` + data + ` AS TEXT) END`
}

// asArray returns the JSON of a row of json_each, as the first element of an array. That is what json_extract returns if it
// gets a second path.
func asArray(row string) string { return `json_extract(` + row + `.json,` + row + `.fullkey,'$.none')` }

// numberText returns a number as it is written. SQLite would round a fraction, or an integer above 63 bits.
func numberText(row string) string { return `trim(` + asArray(row) + `,'[,nul]')` }

// nulMark takes the place of a NUL on PostgreSQL, whose texts cannot hold one.
const nulMark = "nul-5c1e7b0a93d4f268"

// KeySource returns an expression for what [PlainRows] and [SortedRows] read of a document. That is the document on SQLite.
// On PostgreSQL it is the context, or null if there is none.
func KeySource(d engine.Dialect, data string) string {
	if d == engine.SQLite {
		return data
	}
	marked := `replace(replace(` + data + `,'\\','\u005c'),'\u0000','` + nulMark + `')`
	return `CASE quorate_json_type(` + data + `,'context') WHEN 'object' THEN quorate_json(` + marked + `,'context')::json END`
}

func hasNUL(d engine.Dialect, text string) string {
	if d == engine.PostgreSQL {
		return `strpos(` + text + `,'` + nulMark + `')>0`
	}
	return `instr(` + text + `,char(0))`
}

func isTooLong(d engine.Dialect, text, limit string) string {
	if d == engine.PostgreSQL {
		return `octet_length(` + text + `)>` + limit
	}
	return `length(CAST(` + text + ` AS BLOB))>` + limit
}
