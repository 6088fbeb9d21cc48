package postgres

import (
	"strings"

	"github.com/jackc/pgx/v5"
)

// isTraced reports whether the application's tracer should see the current request. It does not see the checks of a
// login, which belong to no call.
func (c *conn) isTraced() bool {
	return c.pgx != nil && c.server.pgx.Tracer != nil && c.caller != nil
}

// trace reports the start of a request to the tracer, and returns the function that reports its end. The request
// appears as one query, because its statements cannot be timed separately. Arguments are omitted, because they hold
// payloads, which tracers would log.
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
