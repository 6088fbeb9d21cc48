package store

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// definer is a function of PostgreSQL that runs with its owner's rights. Its path has none of the database's own schemas,
// since whoever may create in one could put a function there that suits a call better than the server's.
// So its code names each object of ours with the schema in which that lay when the function was made.
type definer struct {
	name string
	// types are those of its arguments, and header is what stands between its name and its language.
	types, header string
	// body is its code, which names no schema.
	body string
	// tables, sequences and functions are ours that the code uses.
	tables, sequences, functions []string
	// isGranted tells that operators give roles the right to call it. The others serve triggers, and a role with that
	// right could attach one to a table of its own.
	isGranted bool
}

var definers = []definer{quorateReceive, quorateDeleted, quorateDropStream, quorateSend}

func (d definer) object() object {
	revoke := revokeFromAll
	if d.isGranted {
		revoke = revokeFromPublic
	}
	return object{d.name, fmt.Sprintf(createDefiner, d.name+"("+d.types+")", d.name+d.header, d.qualifiedBody(), revoke)}
}

const createDefiner = `DO $do$DECLARE
	signature text:=quote_ident(current_schema())||'.%s';
	is_new boolean:=to_regprocedure(signature) IS NULL;
	holder regrole;
BEGIN
EXECUTE $$CREATE OR REPLACE FUNCTION %s LANGUAGE plpgsql SECURITY DEFINER SET search_path=pg_catalog,pg_temp AS $$||quote_literal(%s);
%s
END$do$`

// revokeFromPublic leaves a function that was there with the rights that an operator has given.
const revokeFromPublic = `IF is_new THEN
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
END IF;`

// revokeFromAll also takes what the database's default privileges have given.
const revokeFromAll = `EXECUTE format('REVOKE ALL ON FUNCTION %s FROM PUBLIC',signature);
FOR holder IN SELECT a.grantee FROM pg_proc p,aclexplode(p.proacl) a WHERE p.oid=to_regprocedure(signature) AND a.grantee<>p.proowner LOOP
	EXECUTE format('REVOKE ALL ON FUNCTION %s FROM %s CASCADE',signature,holder);
END LOOP;`

// qualifiedBody returns an expression for the code with the schemas in it.
func (d definer) qualifiedBody() string {
	names := slices.Concat(d.tables, d.sequences, d.functions)
	code := strings.ReplaceAll(d.body, "%", "%%")
	var arguments []string
	for i, name := range names {
		lookup := `(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='` + name + `'::regclass)`
		if slices.Contains(d.functions, name) {
			lookup = `(SELECT pronamespace::regnamespace FROM pg_proc WHERE oid='` + name + `(text,text)'::regprocedure)`
		}
		code = strings.ReplaceAll(code, `'`+name+`'`, fmt.Sprintf("%%%d$L", i+1)) // The code may name it by a text.
		code = regexp.MustCompile(`\b`+name+`\b`).ReplaceAllLiteralString(code, fmt.Sprintf("%%%d$s", i+1))
		arguments = append(arguments, lookup+`||'.`+name+`'`)
	}
	return "format(\n$$" + code + "$$,\n" + strings.Join(arguments, ",\n") + ")"
}
