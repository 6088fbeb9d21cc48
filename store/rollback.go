package store

import (
	"errors"
	"fmt"
	"hash/maphash"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"
)

// A store remembers acknowledged versions in a table of fixed size. They are compared wherever rows are read: by
// loads, and where a commit that has lost looks for the reason.
//
// An execution that is deleted and created again starts at version 1 too. The column quorate_created tells the two
// apart. It is written only at creation, so updates do not pay for it.

// ErrRolledBack: the execution is at an earlier version than one that was acknowledged,
// so the database has lost commits, or an older state was restored. The error is a
// [*RolledBackError].
//
// A rollback is not noticed for an execution that the process has not used lately, or that others have moved past the lost
// version meanwhile. Nor is it for one that is missing altogether, since that may have been deleted, or for one of another
// service whose JSON has no created_at.
//
// A running fleet also checks every 2 s whether sequence numbers were given out again. If so, it logs that, forgets its
// cached states and rereads the inbox.
var ErrRolledBack = errors.New("rolled back")

// RolledBackError says that an execution went back behind a version that a commit or a
// load of this process had reported. The operation had no effect, unless the
// error matches [ErrOutcomeUnknown] too. It is reported once: from then on the version in
// the database counts, and trying again works with that. It matches [ErrRolledBack].
//
// A process remembers the versions of the executions it used last, some thousands. One
// that was deleted and created again did not go back.
type RolledBackError struct {
	// ID is the execution.
	ID string
	// Known is the version that was acknowledged, Found the one in the database.
	Known, Found int64
}

// Error names the versions.
func (e *RolledBackError) Error() string {
	return fmt.Sprintf("execution %q: rolled back from version %d to %d: the database lost commits, or was restored", e.ID, e.Known, e.Found)
}

// Is reports whether target is ErrRolledBack.
func (e *RolledBackError) Is(target error) bool { return target == ErrRolledBack }

// known is what the store remembers of an execution: the highest version that was
// acknowledged. An id that is used again has another time of creation.
type known struct {
	hash             uint64
	version, created int64
}

// versions remembers executions by the hashes of their ids. Where two share a place, the
// one used last has it.
type versions struct {
	rolledBack atomic.Uint64 // executions that went back

	mu     sync.Mutex
	rows   [1 << 13]known
	warned time.Time
}

var versionsSeed = maphash.MakeSeed()

// place locks and returns the place for an id, and its hash.
func (v *versions) place(id string) (*known, uint64) {
	hash := maphash.String(versionsSeed, id)
	v.mu.Lock()
	return &v.rows[hash%uint64(len(v.rows))], hash
}

// acknowledge notes a version that a commit or load reports. Without a time of creation
// there would be no telling whether an id was used again.
func (v *versions) acknowledge(id string, version, created int64) {
	if created == 0 {
		return
	}
	k, hash := v.place(id)
	defer v.mu.Unlock()
	if k.hash != hash || k.created != created || k.version < version {
		*k = known{hash, version, created}
	}
}

// of returns what is known of an execution before a request is sent that reads it: what
// is acknowledged while that is under way need not be in its answer.
func (v *versions) of(id string) known {
	k, hash := v.place(id)
	defer v.mu.Unlock()
	if k.hash != hash {
		return known{}
	}
	return *k
}

// back reports whether a row that was read is older than what was known before, unless
// that was reported already.
func (v *versions) back(log *slog.Logger, id string, before known, version, created int64) error {
	if version >= before.version || created != before.created {
		return nil
	}
	k, hash := v.place(id)
	reported := k.hash == hash && k.version < before.version
	if !reported {
		*k = known{hash, version, created}
	}
	warn := !reported && time.Since(v.warned) > time.Minute
	if warn {
		v.warned = time.Now()
	}
	v.mu.Unlock()
	if reported {
		return nil
	}
	v.rolledBack.Add(1)
	err := &RolledBackError{ID: id, Known: before.version, Found: version}
	if warn {
		log.Error("quorate: the database went back behind acknowledged commits; others like it are counted, and not logged for a minute", "error", err)
	}
	return err
}
