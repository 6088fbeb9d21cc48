package coordination

import (
	"math"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// A slow computation must not overwrite a newer change from any process.
//
// Its result must not be stored if its key was set or deleted, one of its tags was invalidated, or the cache was
// cleared since it began. A computation therefore reads two numbers when it begins, and its result is stored only if
// neither has changed:
//
//   - The version of the key's row. This is a random number that every write replaces, or 0 if there is no row. A
//     deletion leaves a row without a value, called a tombstone. So does the sweep of an expired value.
//   - The greatest mark of its tags. A row whose tag and key are empty counts the cache's invalidations. An invalidated
//     tag has a row with an empty key, whose mark is the count at that time. Clear marks the tag *. Callers' tags and
//     keys are stored with a leading slash, so they never collide with * or with the empty text.
//
// Tombstones and marks are deleted after tombstoneLife, so the result of a computation that takes more than half of
// that time is never stored.
const tombstoneLife = time.Hour

// clearedTag is the tag that every key has.
const clearedTag = "*"

const (
	cacheGetSQL = `SELECT value,` + cacheFactsSQL
	// cacheConfirmSQL is cacheGetSQL with an empty value, for callers that already have the value.
	cacheConfirmSQL = `SELECT '` + string(plainValue) + `' AS value,` + cacheFactsSQL
	cacheFactsSQL   = `expires,took,version,expires-?3 AS remaining,until-?3 AS reserve,written-?3 AS ahead
FROM quorate_cache WHERE space=?1 AND key=?2`

	cacheSetSQL = `INSERT INTO quorate_cache (space,key,value,expires,until,took,version,written) VALUES (?1,?2,?3,?4,?5,?6,?7,?8)
ON CONFLICT(space,key) DO UPDATE SET value=excluded.value, expires=excluded.expires, until=excluded.until, took=excluded.took,
version=excluded.version, written=excluded.written`
	cacheTagSQL = `INSERT INTO quorate_cache_tags (space,tag,key,mark,until) VALUES (?1,?2,?3,0,?4)
ON CONFLICT(space,tag,key) DO UPDATE SET until=excluded.until`

	// cacheCountSQL adds ?2 to the count of invalidations. Every write begins with it, even if it adds 0. On
	// PostgreSQL, the lock on this row serializes the writers of a cache, so that they do not deadlock.
	cacheCountSQL = `INSERT INTO quorate_cache_tags (space,tag,key,mark,until) VALUES (?1,'','',?2,?3)
ON CONFLICT(space,tag,key) DO UPDATE SET mark=quorate_cache_tags.mark+excluded.mark`
	cacheClearSQL  = `DELETE FROM quorate_cache WHERE space=?1`
	cacheClearTags = `DELETE FROM quorate_cache_tags WHERE space=?1 AND key<>''`

	// These two change a key's tags only if its row has the version ?3, so a computation whose result was not stored
	// leaves the tags of the newer value alone.
	ifStored            = ` AND EXISTS (SELECT 1 FROM quorate_cache WHERE space=?1 AND key=?2 AND version=?3)`
	cacheTagIfStoredSQL = `INSERT INTO quorate_cache_tags (space,tag,key,mark,until)
SELECT space,?4,key,0,until FROM quorate_cache WHERE space=?1 AND key=?2 AND version=?3
ON CONFLICT(space,tag,key) DO UPDATE SET until=excluded.until`
)

const (
	setTombstone = `UPDATE quorate_cache SET value='', expires=0, until=?3, took=0, version=?4`

	// Both indexes of the tags begin with the cache's name, so on PostgreSQL these clauses select an index with ORDER
	// BY.
	tagsByKey = ` FROM quorate_cache_tags t` + query.NoSort + ` WHERE t.space=?1 AND t.key BETWEEN ?2 AND ?2 ORDER BY t.key`
	tagsByTag = ` FROM quorate_cache_tags t` + query.NoSort + ` WHERE t.space=?1 AND t.tag BETWEEN ?2 AND ?2 AND t.key<>'' ORDER BY t.tag`
)

// The writers of a cache are serialized by cacheCountSQL, so no row's ctid changes while these statements run.
var (
	cacheUntagSQL = [...]string{
		engine.SQLite:     `DELETE FROM quorate_cache_tags WHERE space=?1 AND key=?2`,
		engine.PostgreSQL: `DELETE FROM quorate_cache_tags WHERE ctid=ANY(ARRAY(SELECT t.ctid` + tagsByKey + `))`,
	}
	cacheUntagAllSQL = [...]string{
		engine.SQLite:     `DELETE FROM quorate_cache_tags WHERE space=?1 AND tag=?2 AND key<>''`,
		engine.PostgreSQL: `DELETE FROM quorate_cache_tags WHERE ctid=ANY(ARRAY(SELECT t.ctid` + tagsByTag + `))`,
	}
	cacheTombstoneTaggedSQL = [...]string{
		engine.SQLite:     setTombstone + ` WHERE space=?1 AND key IN (SELECT key FROM quorate_cache_tags WHERE space=?1 AND tag=?2 AND key<>'')`,
		engine.PostgreSQL: setTombstone + ` FROM (SELECT t.space,t.key` + tagsByTag + `) t WHERE quorate_cache.space=ANY(ARRAY[t.space]) AND quorate_cache.key=t.key`,
	}
)

// entry is a row of quorate_cache as one request read it. The zero entry means that there is no row.
type entry struct {
	value          []byte
	expires        int64 // 0 in a tombstone
	version        int64
	took           time.Duration // how long the computation ran, or 0 for a value that was set
	remaining      time.Duration // until the value expires
	staleRemaining time.Duration // until the value is too old even to be served stale
	mark           int64         // the greatest mark of the caller's tags; only readEntry sets it
}

func (e *entry) live() bool { return e.expires != 0 && e.remaining > 0 }

// canServeStale reports whether the value is recent enough to be served if computing a new one fails.
func (e *entry) canServeStale() bool { return e.expires != 0 && e.staleRemaining > 0 }

// stored returns a caller's key or tag in its stored form. The slash distinguishes it from the cache's own rows.
func stored(text string) engine.Value { return engine.Text("/" + text) }

func (c *Cache) space() engine.Value { return engine.Text(c.name) }

func statement(sql string, args ...engine.Value) engine.Statement {
	return engine.Statement{SQL: sql, Args: args}
}

// nonce returns a random version for one write. It is never 0, which means that there is no row.
func nonce() engine.Value { return engine.Int(1 + rand.Int64N(math.MaxInt64)) }

func (c *Cache) getStatement(key string) engine.Statement {
	return statement(cacheGetSQL, c.space(), stored(key), c.p.now(0))
}

func (c *Cache) confirmStatement(key string) engine.Statement {
	return statement(cacheConfirmSQL, c.space(), stored(key), c.p.now(0))
}

// entry decodes the result of getStatement or confirmStatement. The indexes follow the order of the columns in
// cacheGetSQL.
func (c *Cache) entry(res *engine.Result) (entry, error) {
	if res.Len() == 0 {
		return entry{}, nil
	}
	row := res.Fields(0, 7)
	text, ok := row[0].Text()
	var n [7]int64
	for i := 1; i < len(n); i++ {
		var isInt bool
		n[i], isInt = row[i].Int()
		ok = ok && isInt
	}
	e := entry{expires: n[1], took: time.Duration(n[2]) * time.Microsecond, version: n[3]}
	// A row whose time of writing is far in the future comes from a wrong clock. Its true expiry is unknown, so it
	// counts as expired.
	if n[6] <= micros(maxSkew) {
		e.remaining, e.staleRemaining = time.Duration(n[4])*time.Microsecond, time.Duration(n[5])*time.Microsecond
	}
	if ok && e.expires != 0 {
		e.value, ok = decodeValue(text)
	}
	if !ok {
		return entry{}, &Error{"read cache", c.name, errStored}
	}
	return e, nil
}

func (c *Cache) setStatements(key string, value []byte, ttl time.Duration, tags []string) []engine.Statement {
	until := c.p.now(ttl + c.opts.StaleFor)
	stmts := make([]engine.Statement, 0, 2+len(tags))
	stmts = append(stmts,
		statement(cacheSetSQL, c.space(), stored(key), engine.Text(encodeValue(value)), c.p.now(ttl), until, engine.Int(0), nonce(), c.p.now(0)),
		statement(cacheUntagSQL[c.p.traits.Dialect], c.space(), stored(key)))
	for _, tag := range tags {
		stmts = append(stmts, statement(cacheTagSQL, c.space(), stored(tag), stored(key), until))
	}
	return stmts
}

func (c *Cache) deleteStatements(key string) []engine.Statement {
	return []engine.Statement{
		statement(cacheSetSQL, c.space(), stored(key), engine.Text(""), engine.Int(0), c.p.now(tombstoneLife), engine.Int(0), nonce(), c.p.now(0)),
		statement(cacheUntagSQL[c.p.traits.Dialect], c.space(), stored(key)),
	}
}

// beginWrite returns the first statement of every write: see cacheCountSQL. n is 1 for an invalidation that marks a
// tag, and otherwise 0.
func (c *Cache) beginWrite(n int64) engine.Statement { return beginCacheWrite(c.name, n) }

func beginCacheWrite(space string, n int64) engine.Statement {
	return statement(cacheCountSQL, engine.Text(space), engine.Int(n), engine.Int(math.MaxInt64))
}

// markStatement returns the statement that sets a tag's mark to the cache's current count of invalidations.
func (c *Cache) markStatement(tag engine.Value) engine.Statement {
	sql := `INSERT INTO quorate_cache_tags (space,tag,key,mark,until) VALUES (?1,?2,'',(` + c.greatestMark("''") + `),?3)
ON CONFLICT(space,tag,key) DO UPDATE SET mark=excluded.mark, until=excluded.until`
	return statement(sql, c.space(), tag, c.p.now(tombstoneLife))
}

func (c *Cache) deleteTagStatements(tag string) []engine.Statement {
	return []engine.Statement{
		c.markStatement(stored(tag)),
		statement(cacheTombstoneTaggedSQL[c.p.traits.Dialect], c.space(), stored(tag), c.p.now(tombstoneLife), nonce()),
		statement(cacheUntagAllSQL[c.p.traits.Dialect], c.space(), stored(tag)),
	}
}

func (c *Cache) clearStatements() []engine.Statement {
	return []engine.Statement{
		c.markStatement(engine.Text(clearedTag)),
		statement(cacheClearSQL, c.space()),
		statement(cacheClearTags, c.space()),
	}
}

// greatestMark returns the query for the greatest mark of tags, which is an SQL list. All marks have the same empty
// key, so PostgreSQL must not use the index by key. Its query reads the first row of each tag instead. That is the row
// with the tag's mark if there is one, and otherwise a row whose mark is 0.
func (c *Cache) greatestMark(tags string) string {
	if c.p.traits.Dialect == engine.PostgreSQL {
		return `SELECT COALESCE(max((SELECT t.mark FROM quorate_cache_tags t` + query.NoSort +
			` WHERE t.space=?1 AND t.tag BETWEEN w.tag AND w.tag ORDER BY t.tag,t.key LIMIT 1)),0) AS mark FROM unnest(ARRAY[` + tags + `]) w(tag)`
	}
	return `SELECT COALESCE(max(mark),0) AS mark FROM quorate_cache_tags WHERE space=?1 AND key='' AND tag IN (` + tags + `)`
}

// tagParameters returns an SQL list of clearedTag and one parameter for each of a computation's tags. tags is the
// number of those tags, and first is the number of the first parameter.
func tagParameters(tags, first int) string {
	var b strings.Builder
	b.WriteString("'" + clearedTag + "'")
	for i := range tags {
		b.WriteString(",?")
		b.WriteString(strconv.Itoa(first + i))
	}
	return b.String()
}

// marksStatement returns the query for the greatest mark of tags and clearedTag.
func (c *Cache) marksStatement(tags []string) engine.Statement {
	args := make([]engine.Value, 1, 1+len(tags))
	args[0] = c.space()
	for _, tag := range tags {
		args = append(args, stored(tag))
	}
	return engine.Statement{SQL: c.greatestMark(tagParameters(len(tags), 2)), Args: args}
}

// storeResultStatements returns the statements that store the result of a computation that began after reading e. They
// store nothing if the key's version or the tags' marks have changed since. The second statement changes a row only if
// the result was stored.
func (c *Cache) storeResultStatements(key string, value []byte, e *entry, took, ttl time.Duration, tags []string) []engine.Statement {
	version := nonce()
	sql := `INSERT INTO quorate_cache (space,key,value,expires,until,took,version,written)
SELECT ?1,?2,?3,?4,?5,?6,?7,?8 WHERE (` + c.greatestMark(tagParameters(len(tags), 11)) + `)<=?9
ON CONFLICT(space,key) DO UPDATE SET value=excluded.value, expires=excluded.expires, until=excluded.until, took=excluded.took,
version=excluded.version, written=excluded.written WHERE quorate_cache.version=?10`
	args := make([]engine.Value, 0, 10+len(tags))
	args = append(args, c.space(), stored(key), engine.Text(encodeValue(value)), c.p.now(ttl), c.p.now(ttl+c.opts.StaleFor),
		engine.Int(max(1, micros(took))), version, c.p.now(0), engine.Int(e.mark), engine.Int(e.version))
	for _, tag := range tags {
		args = append(args, stored(tag))
	}
	stmts := make([]engine.Statement, 0, 3+len(tags))
	stmts = append(stmts, c.beginWrite(0), engine.Statement{SQL: sql, Args: args}, statement(cacheUntagSQL[c.p.traits.Dialect]+ifStored, c.space(), stored(key), version))
	for _, tag := range tags {
		stmts = append(stmts, statement(cacheTagIfStoredSQL, c.space(), stored(key), version, stored(tag)))
	}
	return stmts
}
