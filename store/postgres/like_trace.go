package postgres

import (
	"strings"

	"github.com/jackc/pgx/v5"
)

// isTraced reports whether the application's tracer is told of requests. The checks of a login belong to no call.
func (c *conn) isTraced() bool {
	return c.pgx != nil && c.server.pgx.Tracer != nil && c.caller != nil
}

// trace tells the tracer of a request, and returns what tells it of the end. A request is one query to it,
// since its statements have no times of their own. Arguments are left out: they hold payloads, which tracers log.
func (c *conn) trace(j *job) (end func(*failure)) {
	texts := make([]string, len(j.stmts))
	for i := range j.stmts {
		texts[i] = j.stmts[i].SQL
	}
	tracer := c.server.pgx.Tracer
	ctx := tracer.TraceQueryStart(c.caller, c.pgx, pgx.TraceQueryStartData{SQL: strings.Join(texts, ";\n")})
	return func(f *failure) {
		var data pgx.TraceQueryEndData
		if f != nil {
			data.Err = f.toError("request")
		}
		tracer.TraceQueryEnd(ctx, c.pgx, data)
	}
}
