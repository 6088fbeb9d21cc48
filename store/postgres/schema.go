package postgres

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/store/engine"
)

// A search_path only says where to search. The server skips a missing schema, and the store adopts tables anywhere on
// the path. [WithSchema] says where the tables must be, so each login checks that the path leads there.

// maxSchemaName is the length beyond which the server truncates a name.
const maxSchemaName = 63

// putSchemaFirst puts the schema of [WithSchema], if any, first on the search_path in a login's parameters.
func (o *options) putSchemaFirst(params map[string]string) {
	if o.schema == "" {
		return
	}
	_, given := splitSettings(params)
	maps.DeleteFunc(params, func(name, _ string) bool { return strings.EqualFold(name, "search_path") })
	params["search_path"] = pgx.Identifier{o.schema}.Sanitize() + "," + cmp.Or(given["search_path"], `"$user",public`)
}

// keepSchemaFirst puts the schema first again after a hook of the application, which may have set another path. It uses
// no operator, because an untrusted role could have overridden one.
func (o *options) keepSchemaFirst(ctx context.Context, c *conn) error {
	if o.schema == "" {
		return nil
	}
	const prepend = "SELECT pg_catalog.set_config('search_path',pg_catalog.concat(pg_catalog.quote_ident($1),',',pg_catalog.current_setting('search_path')),false)"
	return c.pg.ExecParams(ctx, prepend, [][]byte{[]byte(o.schema)}, nil, nil, nil).Read().Err
}

// askSchemas returns the first schema of the path, and the schema in which the path finds the inbox, or NULL.
var askSchemas = engine.Statement{SQL: "SELECT pg_catalog.concat(pg_catalog.current_schema())," +
	"(pg_catalog.pg_identify_object_as_address('pg_catalog.pg_class'::pg_catalog.regclass,pg_catalog.to_regclass('quorate_inbox'),0)).object_names[1]"}

// checkSchemas returns an error unless the result of askSchemas shows that the path leads to the schema of
// [WithSchema].
func (o *options) checkSchemas(found engine.Result) error {
	row := found.Fields(0, 2)
	first, _ := row[0].Text()
	home, hasTables := row[1].Text()
	var why string
	switch {
	case first != o.schema:
		why = "does not exist, or this role may not use it"
	case hasTables && home != o.schema:
		why = fmt.Sprintf("lacks Quorate's tables, and the search_path leads to those in %q: name that schema, or leave it out of the path", home)
	default:
		return nil
	}
	return &failure{outcome: engine.NotApplied, err: fmt.Errorf("%w: the schema %q of WithSchema %s", engine.ErrSchema, o.schema, why)}
}
