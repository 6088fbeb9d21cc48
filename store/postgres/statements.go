package postgres

import (
	"strconv"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

const (
	// maxPrepared limits the prepared statements on one connection. The store uses a few dozen.
	maxPrepared = 500
	// maxPreparedParams is the most parameters that a statement may have to be worth preparing.
	maxPreparedParams = 2000
	// maxPreparedAge is the age at which a statement is prepared again, because the server may have chosen its plan
	// while the table was small.
	maxPreparedAge = time.Minute
)

// maxDescription limits the memory that the column descriptions of one prepared statement may take.
const maxDescription = 256 << 10

// sizeOf estimates the memory that fields take.
func sizeOf(fields []pgconn.FieldDescription) int {
	n := 0
	for i := range fields {
		n += len(fields[i].Name) + 100
	}
	return n
}

// prepared is a statement that is prepared on the server.
type prepared struct {
	sql     string
	desc    *pgconn.StatementDescription
	now     []bool  // for each parameter, whether it is an engine.Now
	formats []int16 // the format of each result column
	columns []string
	since   time.Time // when it was prepared
	used    uint64    // the value of statements.tick at its last use
}

// fits reports whether st's arguments have the types for which p was prepared. Null and untyped text fit any type.
func (p *prepared) fits(st *engine.Statement) bool {
	for i, has := range p.desc.ParamOIDs {
		oid, now := paramType(st, i)
		isTextForVarchar := has == oidVarchar && oid == oidText
		fitsType := oid == 0 || has == oid || isTextForVarchar
		if now != p.now[i] || !fitsType {
			return false
		}
	}
	return true
}

// statements caches the prepared statements of one connection. When it is full, it evicts the least recently used.
type statements struct {
	bySQL  map[string][]*prepared
	count  int
	tick   uint64   // counts uses
	serial int      // the number in the last name
	drop   []string // the names to deallocate with the next request that prepares statements
}

func newStatements() statements { return statements{bySQL: make(map[string][]*prepared)} }

// find returns the prepared statement that has this SQL and fits st's arguments, or nil.
func (s *statements) find(sql string, st *engine.Statement) *prepared {
	for _, p := range s.bySQL[sql] {
		if len(p.now) == paramCount(st) && p.fits(st) {
			s.tick++
			p.used = s.tick
			return p
		}
	}
	return nil
}

// name returns a new name for a prepared statement.
func (s *statements) name() string {
	s.serial++
	return "quorate_" + strconv.Itoa(s.serial)
}

func (s *statements) add(p *prepared) {
	for s.count >= maxPrepared {
		s.remove(s.oldest())
	}
	s.tick++
	p.used = s.tick
	s.bySQL[p.sql] = append(s.bySQL[p.sql], p)
	s.count++
}

func (s *statements) oldest() (old *prepared) {
	for _, all := range s.bySQL {
		for _, p := range all {
			if old == nil || p.used < old.used {
				old = p
			}
		}
	}
	return old
}

func (s *statements) remove(p *prepared) {
	all := s.bySQL[p.sql]
	for i := range all {
		if all[i] == p {
			s.bySQL[p.sql] = append(all[:i:i], all[i+1:]...)
			s.count--
			s.drop = append(s.drop, p.desc.Name)
			break
		}
	}
	if len(s.bySQL[p.sql]) == 0 {
		delete(s.bySQL, p.sql)
	}
}

func newPrepared(sql string, st *engine.Statement, desc *pgconn.StatementDescription) *prepared {
	p := &prepared{sql: sql, desc: desc, now: make([]bool, paramCount(st)), formats: resultFormats(desc.Fields), since: time.Now()}
	for i := range p.now {
		_, p.now[i] = paramType(st, i)
	}
	p.columns = columnNames(desc.Fields)
	return p
}

func columnNames(fields []pgconn.FieldDescription) []string {
	if len(fields) == 0 {
		return nil
	}
	names := make([]string, len(fields))
	for i := range fields {
		names[i] = fields[i].Name
	}
	return names
}

// texts caches parsed SQL for all connections. It is emptied when it reaches maxTexts entries.
type texts struct {
	mu sync.RWMutex
	m  map[string]*text
}

const maxTexts = 4096

func (t *texts) get(sql string) *text {
	t.mu.RLock()
	p := t.m[sql]
	t.mu.RUnlock()
	if p != nil {
		return p
	}
	p = parse(sql)
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.m == nil || len(t.m) >= maxTexts {
		t.m = make(map[string]*text)
	}
	t.m[sql] = p
	return p
}
