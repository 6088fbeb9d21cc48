// Package noise supplies text that a compressor shrinks by a quarter at most, so that no server gains
// from made-up data.
package noise

import (
	"encoding/base64"
	"math/rand/v2"
	"sync"
)

// pool is much larger than the window of a compressor, so texts that lie together seldom overlap.
var pool = sync.OnceValue(func() string {
	bytes := make([]byte, 3<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(bytes) // never fails
	return base64.RawURLEncoding.EncodeToString(bytes)
})

// Text returns n bytes, up to a million, that need no escapes in JSON. It allocates nothing.
func Text(n int) string { return pool()[rand.IntN(len(pool())-n):][:n] }
