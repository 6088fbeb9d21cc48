// Package tables owns the SQL that the fleet and the operators' tools send beside the store's API. It has a file for
// each table. Callers get functions and typed rows, and never see a text or a dialect.
//
// sqlite.sql and postgres.sql in this folder show the statements of all packages as they are sent.
package tables
