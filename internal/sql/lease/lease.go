// Package lease says how a workspace's lease is stored as a row of quorate_locks. Both
// formats are part of the stored data and must not change.
package lease

import (
	"crypto/sha256"
	"encoding/hex"
)

// Name returns the name of the lock. It is a hash because the parts may be longer than a
// lock's name and hold any character but NUL.
func Name(tenant, workspace, key string) string {
	sum := sha256.Sum256([]byte(tenant + "\x00" + workspace + "\x00" + key))
	return "ws:" + hex.EncodeToString(sum[:])
}

// Token returns the token of a named holder. What follows a token's last @ identifies a
// process; it is empty here, because such a lease outlives the process that took it.
func Token(holder string) string { return holder + "@" }
