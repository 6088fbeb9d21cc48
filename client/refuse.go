package client

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// rqlite accepts some of the application's statements, and then does not do what they say. This file refuses those
// before anything is sent.

// isApplications reports whether the application has written a statement. Quorate's own requests may carry such statements.
func isApplications(ctx context.Context, st engine.Statement) bool {
	return isFromApplication(ctx) || st.Name == appsql.Name || st.Name == appsql.OwnName || st.Name == appsql.TxName
}

// checkStatements returns the error for the first of the application's statements that must be refused. If they change
// the schema, it returns the new one.
func (e *Engine) checkStatements(ctx context.Context, op string, stmts []engine.Statement) (next *appsql.Schema, err error) {
	first := slices.IndexFunc(stmts, func(st engine.Statement) bool { return isApplications(ctx, st) })
	if first < 0 {
		return nil, nil
	}
	e.refreshSchemaBriefly(ctx)
	schema := e.schema.objects()
	for i := first; i < len(stmts); i++ {
		if !isApplications(ctx, stmts[i]) {
			continue
		}
		sql := stmts[i].SQL
		if schema, err = schema.Run(sql); err != nil {
			return nil, refuseStatement(op, i, err.Error())
		}
		if returns, isAtomic := appsql.ReturnsOwnRows(trimSQL(sql)); returns && (len(stmts) > 1 || !isAtomic) && e.c.mayMissRollback() {
			return nil, refuseStatement(op, i, returningWithoutRollback)
		}
		if !appsql.ChangesSchema(sql) {
			continue
		}
		next = &schema
		if appsql.DefinesForeignKey(sql) {
			if err := e.requireForeignKeys(ctx, op, i); err != nil {
				return nil, err
			}
		}
	}
	return next, nil
}

var returningWithoutRollback = "rqlite before " + rollbackSince.String() + " commits the rest of a transaction after a statement with RETURNING has failed: " +
	"remove the clause, or run the statement alone and without OR FAIL"

// mayMissRollback reports whether any node is too old to roll back after RETURNING, since any may become the leader. One
// that ignores the clause does roll back.
func (c *cluster) mayMissRollback() bool {
	return slices.ContainsFunc(c.nodes.all(), func(n *node) bool {
		return n.version().before(rollbackSince) && !n.version().lacksReturning()
	})
}

// requireForeignKeys refuses the statement at index unless the leader enforces foreign keys. The flag also applies to
// the node's connections for reading. A check within the write would let nodes with different flags diverge.
func (e *Engine) requireForeignKeys(ctx context.Context, op string, index int) error {
	results, err := e.Query(ctx, engine.Weak, []engine.Statement{{SQL: "PRAGMA foreign_keys"}})
	if failed, ok := errors.AsType[*engine.Error](err); ok {
		return &engine.Error{Op: op, Outcome: engine.NotApplied, Reason: failed.Reason, Err: fmt.Errorf("ask whether foreign keys are enforced: %w", failed.Err)}
	}
	if err == nil && !slices.Equal(results[0].Values, []engine.Value{engine.Int(1)}) {
		return refuseStatement(op, index, "rqlite would not enforce this foreign key: start all nodes with the flag -fk, or remove REFERENCES")
	}
	return err
}
