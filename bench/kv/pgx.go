package main

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/bench/internal/database"
)

const (
	// The data is text, which PostgreSQL need not parse. The last three columns are null in a run without indexes.
	pgxTable = `CREATE TABLE IF NOT EXISTS kv(id text COLLATE "C" PRIMARY KEY, version bigint NOT NULL, data text NOT NULL,
		name text COLLATE "C", grp text COLLATE "C", rank bigint)`
	pgxIndexes = `CREATE UNIQUE INDEX IF NOT EXISTS kv_name ON kv(name); CREATE INDEX IF NOT EXISTS kv_grp ON kv(grp, id)`
	pgxOrder   = `CREATE INDEX IF NOT EXISTS kv_rank ON kv(grp, rank DESC, id)`

	pgxSelect = `SELECT data, version FROM kv WHERE `
	pgxInsert = `INSERT INTO kv VALUES ($1, 1, $2, nullif($3, ''), nullif($4, ''), nullif($5::bigint, 0)) RETURNING version`
	pgxPut    = `UPDATE kv SET version = version + 1, data = $2 WHERE id = $1 RETURNING version`
	pgxSwap   = `UPDATE kv SET version = version + 1, data = $2 WHERE id = $1 AND version = $3 RETURNING version`
)

// pgxClient uses prepared statements, and as few round trips as a change in Go allows.
type pgxClient struct{ pool *pgxpool.Pool }

func openPgx(ctx context.Context, srv *server, c *config) (*session, error) {
	settings, err := pgxpool.ParseConfig(srv.database.Where[0])
	if err != nil {
		return nil, errors.New("pgx cannot parse " + database.PostgresVariable) // Its error may show the password.
	}
	settings.MaxConns = int32(min(c.pool, database.MaxPostgresConns))
	pool, err := pgxpool.NewWithConfig(ctx, settings)
	if err != nil {
		return nil, err
	}
	p := pgxClient{pool}
	if _, err = pool.Exec(ctx, pgxTable); err == nil && c.isIndexed {
		_, err = pool.Exec(ctx, pgxIndexes)
	}
	if err == nil && c.isSorted {
		_, err = pool.Exec(ctx, pgxOrder)
	}
	if err != nil {
		return nil, errors.Join(err, p.close())
	}
	return &session{load: p.load, swap: p.swap, put: p.put, add: p.add, transfer: p.transfer, list: p.list, loadBy: p.loadBy, where: p.where, sorted: p.sorted, close: p.close}, nil
}

func (p pgxClient) close() error {
	p.pool.Close()
	return nil
}

func (p pgxClient) load(ctx context.Context, key string) (record, error) {
	return scanRecord(p.pool.QueryRow(ctx, pgxSelect+`id = $1`, key))
}

func (p pgxClient) loadBy(ctx context.Context, name string) (record, error) {
	return scanRecord(p.pool.QueryRow(ctx, pgxSelect+`name = $1`, name))
}

func (p pgxClient) list(ctx context.Context, prefix string) ([]record, error) {
	return p.query(ctx, pgxSelect+`id >= $1 AND id < $2 ORDER BY id LIMIT 50`, prefix, prefix+"~")
}

func (p pgxClient) where(ctx context.Context, group string) ([]record, error) {
	return p.query(ctx, pgxSelect+`grp = $1 ORDER BY id LIMIT 50`, group)
}

func (p pgxClient) sorted(ctx context.Context, group string) ([]record, error) {
	return p.query(ctx, pgxSelect+`grp = $1 ORDER BY rank DESC, id LIMIT 50`, group)
}

func (p pgxClient) query(ctx context.Context, sql string, args ...any) ([]record, error) {
	rows, err := p.pool.Query(ctx, sql, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, func(row pgx.CollectableRow) (record, error) { return scanRecord(row) })
}

func (p pgxClient) swap(ctx context.Context, key string, old record, v value) (record, error) {
	if old.version == 0 {
		return v.written(p.pool.QueryRow(ctx, pgxInsert, key, v.encode(), v.Name, v.Group, v.Rank))
	}
	return v.written(p.pool.QueryRow(ctx, pgxSwap, key, v.encode(), old.version))
}

func (p pgxClient) put(ctx context.Context, key string, v value) (record, error) {
	return v.written(p.pool.QueryRow(ctx, pgxPut, key, v.encode()))
}

// add is optimistic, which takes two round trips and no transaction.
func (p pgxClient) add(ctx context.Context, key string) (record, error) {
	for {
		old, err := p.load(ctx, key)
		if err != nil {
			return record{}, err
		}
		if next, err := p.swap(ctx, key, old, old.plus(1)); !errors.Is(err, pgx.ErrNoRows) {
			return next, err
		}
	}
}

// transfer pipelines its transaction into two round trips. It locks in the same order as the caller, and so cannot deadlock.
func (p pgxClient) transfer(ctx context.Context, from, to string) (debit, credit record, err error) {
	conn, err := p.pool.Acquire(ctx)
	if err != nil {
		return debit, credit, err
	}
	defer conn.Release() // It closes a connection whose transaction is still open.
	var reads, writes pgx.Batch
	move := func(key string, n int64, next *record) {
		reads.Queue(pgxSelect+`id = $1 FOR UPDATE`, key).QueryRow(func(row pgx.Row) error {
			old, err := scanRecord(row)
			next.value = old.plus(n)
			writes.Queue(pgxPut, key, next.encode()).QueryRow(func(row pgx.Row) error { return row.Scan(&next.version) })
			return err
		})
	}
	reads.Queue("BEGIN")
	move(from, -1, &debit)
	move(to, 1, &credit)
	if err := conn.SendBatch(ctx, &reads).Close(); err != nil {
		return debit, credit, err
	}
	writes.Queue("COMMIT")
	err = conn.SendBatch(ctx, &writes).Close()
	return debit, credit, err
}

func scanRecord(row pgx.Row) (record, error) {
	var data []byte
	var version int64
	if err := row.Scan(&data, &version); err != nil {
		return record{}, err
	}
	return decode(data, version)
}

// written reads the version at which a statement has stored v.
func (v value) written(row pgx.Row) (record, error) {
	r := record{value: v}
	err := row.Scan(&r.version)
	return r, err
}
