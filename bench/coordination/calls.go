package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/coordination"
)

// operation makes one call. It fails with errTooLate if it is still waiting for a lock at the time end.
type operation func(ctx context.Context, key string, end time.Time) error

var errTooLate = errors.New("the measurement has ended")

// call is one thing that is measured, in both ways.
type call struct {
	name           string
	quorate, plain operation
}

var value = bytes.Repeat([]byte("v"), 200)

func (db *database) calls() ([]call, error) {
	// The rate is so high that every call is allowed.
	limiter, err := db.provider.Limiter("api", coordination.Rate{Limit: 1_000_000, Window: time.Second})
	if err != nil {
		return nil, err
	}
	cache, err := db.provider.Cache("pages", coordination.CacheOptions{})
	if err != nil {
		return nil, err
	}
	allow := func(ctx context.Context, key string, _ time.Time) error {
		_, err := limiter.Allow(ctx, key, 1)
		return err
	}
	set := func(ctx context.Context, key string, _ time.Time) error { return cache.Set(ctx, key, value, time.Hour) }
	hit := func(ctx context.Context, key string, _ time.Time) error {
		_, err := cache.GetOrSet(ctx, key, time.Hour, func(context.Context) ([]byte, error) { return value, nil })
		return err
	}
	return []call{
		{"Allow", allow, db.plainAllow},
		{"Set", set, db.plainSet},
		{"hit", hit, db.plainHit},
		{"lock", db.lock, db.plainLock},
		{"read lock", db.readLock, db.plainReadLock},
	}, nil
}

func (db *database) lock(ctx context.Context, key string, end time.Time) error {
	lock, err := db.provider.Lock(key, coordination.LockOptions{})
	if err != nil {
		return err
	}
	waiting, cancel := context.WithDeadline(ctx, end)
	defer cancel()
	held, err := lock.Acquire(waiting)
	if errors.Is(err, context.DeadlineExceeded) && !time.Now().Before(end) {
		return errTooLate
	}
	if err != nil {
		return err
	}
	return held.Release(ctx)
}

func (db *database) readLock(ctx context.Context, key string, _ time.Time) error {
	lock, err := db.provider.RWLock(key, coordination.RWLockOptions{})
	if err != nil {
		return err
	}
	held, err := lock.AcquireRead(ctx)
	if err != nil {
		return err
	}
	return held.Release(ctx)
}

const plainTables = `CREATE TABLE limits (key text PRIMARY KEY, tat timestamptz NOT NULL);
CREATE TABLE cache (key text PRIMARY KEY, value bytea NOT NULL, expires timestamptz NOT NULL);
CREATE TABLE locks (name text PRIMARY KEY, token text NOT NULL, fence bigint NOT NULL, expires timestamptz NOT NULL);
CREATE TABLE writers (name text PRIMARY KEY, expires timestamptz NOT NULL);
CREATE TABLE readers (name text, token text, expires timestamptz NOT NULL, PRIMARY KEY (name, token))`

func (db *database) plainAllow(ctx context.Context, key string, _ time.Time) error {
	_, err := db.pool.Exec(ctx, `INSERT INTO limits VALUES ($1, now() + interval '1 us')
ON CONFLICT (key) DO UPDATE SET tat = greatest(limits.tat, now()) + interval '1 us' WHERE limits.tat < now() + interval '1 s'`, key)
	return err
}

func (db *database) plainSet(ctx context.Context, key string, _ time.Time) error {
	_, err := db.pool.Exec(ctx, `INSERT INTO cache VALUES ($1, $2, now() + interval '1 h')
ON CONFLICT (key) DO UPDATE SET value = excluded.value, expires = excluded.expires`, key, value)
	return err
}

func (db *database) plainHit(ctx context.Context, key string, end time.Time) error {
	err := db.pool.QueryRow(ctx, `SELECT value FROM cache WHERE key = $1 AND expires > now()`, key).Scan(new([]byte))
	if errors.Is(err, pgx.ErrNoRows) {
		return db.plainSet(ctx, key, end)
	}
	return err
}

// plainLock polls as often as a Lock does by default.
func (db *database) plainLock(ctx context.Context, key string, end time.Time) error {
	token := rand.Text()
	for {
		taken, err := db.pool.Exec(ctx, `INSERT INTO locks VALUES ($1, $2, 1, now() + interval '15 s')
ON CONFLICT (name) DO UPDATE SET token = $2, fence = locks.fence + 1, expires = excluded.expires WHERE locks.expires < now()`, key, token)
		if err != nil {
			return err
		}
		if taken.RowsAffected() > 0 {
			break
		}
		if !retry.Sleep(ctx, 100*time.Millisecond) || time.Now().After(end) {
			return errTooLate
		}
	}
	_, err := db.pool.Exec(ctx, `UPDATE locks SET expires = '-infinity' WHERE name = $1 AND token = $2`, key, token)
	return err
}

// plainReadLock is the least that a read lock needs. No writer ever comes.
func (db *database) plainReadLock(ctx context.Context, key string, _ time.Time) error {
	token := rand.Text()
	if _, err := db.pool.Exec(ctx, `INSERT INTO readers SELECT $1, $2, now() + interval '15 s'
WHERE NOT EXISTS (SELECT FROM writers WHERE name = $1 AND expires > now())`, key, token); err != nil {
		return err
	}
	_, err := db.pool.Exec(ctx, `DELETE FROM readers WHERE name = $1 AND token = $2`, key, token)
	return err
}
