package main

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
)

// This file has the application's own tables.

// fill creates the application's tables, and the users of a tenant.
func fill(ctx context.Context, db *sql.DB, tenant string, users int) error {
	for _, statement := range []string{
		"CREATE TABLE IF NOT EXISTS users(tenant TEXT, id INTEGER, email TEXT, PRIMARY KEY(tenant,id))",
		"CREATE TABLE IF NOT EXISTS invoices(tenant TEXT, id INTEGER, month TEXT, email TEXT, sent INTEGER DEFAULT 0, PRIMARY KEY(tenant,email,month)," +
			" FOREIGN KEY(tenant,id) REFERENCES users ON DELETE CASCADE)",
		"CREATE TABLE IF NOT EXISTS closed_tenants(tenant TEXT PRIMARY KEY)",
		"CREATE INDEX IF NOT EXISTS invoices_of_user ON invoices(tenant,id)",
		fmt.Sprintf("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<%d) INSERT INTO users SELECT '%s',i,'user'||i||'@%[2]s.example' FROM n", users, tenant),
	} {
		if _, err := db.ExecContext(ctx, statement); err != nil {
			return err
		}
	}
	return nil
}

// writeInvoices makes one for each user of a tenant. It fails if the month was billed before.
func writeInvoices(ctx context.Context, tx *sql.Tx, tenant, month string) (invoices []Invoice, _ error) {
	rows, err := tx.QueryContext(ctx, "INSERT INTO invoices(tenant,id,email,month) SELECT tenant,id,email,$1 FROM users WHERE tenant=$2 RETURNING email", month, tenant)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		in := Invoice{Month: month}
		if err := rows.Scan(&in.Email); err != nil {
			return nil, err
		}
		invoices = append(invoices, in)
	}
	return invoices, rows.Err()
}

// markSent writes with the end of the job that ctx belongs to.
func markSent(ctx context.Context, tenant string, in Invoice) error {
	return fleet.Exec(ctx, "UPDATE invoices SET sent=sent+1 WHERE tenant=$1 AND email=$2 AND month=$3", tenant, in.Email, in.Month)
}

func closeTenant(ctx context.Context, db *sql.DB, tenant string) error {
	_, err := db.ExecContext(ctx, "INSERT INTO closed_tenants(tenant) VALUES($1) ON CONFLICT DO NOTHING", tenant)
	return err
}

func isClosed(ctx context.Context, db *sql.DB, tenant string) (closed bool, err error) {
	err = db.QueryRowContext(ctx, "SELECT EXISTS(SELECT 1 FROM closed_tenants WHERE tenant=$1)", tenant).Scan(&closed)
	return closed, err
}

// deleteUsers deletes their invoices too, and the mark that their tenant is closed.
func deleteUsers(ctx context.Context, db *sql.DB, tenant string) error {
	if _, err := db.ExecContext(ctx, "DELETE FROM users WHERE tenant=$1", tenant); err != nil {
		return err
	}
	_, err := db.ExecContext(ctx, "DELETE FROM closed_tenants WHERE tenant=$1", tenant)
	return err
}
