package record

import "github.com/quorate/quorate/store/engine"

// SQLParent is [ParentIn] for a row of the inbox: the parent's id, or null.
func SQLParent(d engine.Dialect) string {
	const mark = `(event,'"` + parentMeta + `":')>0`
	if d == engine.PostgreSQL {
		return `CASE WHEN strpos` + mark + ` THEN CASE WHEN quorate_json(event,'kind')='` + StartKind + `'` +
			` THEN quorate_json(quorate_json(quorate_json(event,'meta'),'` + parentMeta + `'),'ID') END END`
	}
	const text = `CAST(event AS TEXT)`
	return `CASE WHEN instr` + mark + ` AND json_valid(` + text + `) THEN CASE WHEN json_extract(` + text + `,'$.kind')='` + StartKind + `'` +
		` THEN json_extract(` + text + `,'$.meta.` + parentMeta + `.ID') END END`
}
