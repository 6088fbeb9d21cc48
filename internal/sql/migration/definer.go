package migration

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Definer is a function of PostgreSQL that runs with its owner's rights. Its path has none of the database's own schemas,
// since whoever may create in one could put a function there that suits a call better than the server's.
// So its code names each object of ours with the schema in which that lay when the function was made.
type Definer struct {
	Name string
	// Types are those of its arguments, and Header is what stands between its name and its language.
	Types, Header string
	// Body is its code, which names no schema.
	Body string
	// Tables, Sequences and Functions are ours that the code uses.
	Tables, Sequences, Functions []string
	// IsGranted tells that operators give roles the right to call it. The others serve triggers, and a role with that
	// right could attach one to a table of its own.
	IsGranted bool
}

// Create returns the statement that creates or replaces the function.
func (d Definer) Create() string {
	revoke := revokeFromAll
	if d.IsGranted {
		revoke = revokeFromPublic
	}
	return fmt.Sprintf(createDefiner, d.Name+"("+d.Types+")", d.Name+d.Header, d.qualifiedBody(), revoke)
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
func (d Definer) qualifiedBody() string {
	names := slices.Concat(d.Tables, d.Sequences, d.Functions)
	code := strings.ReplaceAll(d.Body, "%", "%%")
	var arguments []string
	for i, name := range names {
		lookup := `(SELECT relnamespace::regnamespace FROM pg_class WHERE oid='` + name + `'::regclass)`
		if slices.Contains(d.Functions, name) {
			lookup = `(SELECT pronamespace::regnamespace FROM pg_proc WHERE oid='` + name + `(text,text)'::regprocedure)`
		}
		code = strings.ReplaceAll(code, `'`+name+`'`, fmt.Sprintf("%%%d$L", i+1)) // The code may name it by a text.
		code = regexp.MustCompile(`\b`+name+`\b`).ReplaceAllLiteralString(code, fmt.Sprintf("%%%d$s", i+1))
		arguments = append(arguments, lookup+`||'.`+name+`'`)
	}
	return "format(\n$$" + code + "$$,\n" + strings.Join(arguments, ",\n") + ")"
}
