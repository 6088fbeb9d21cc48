package postgres

import (
	"slices"

	"github.com/quorate/quorate/store/engine"
)

// The server compresses rows of about 2 KB and more. Its default method, pglz, then takes longer than the whole rest of
// a commit. Writes with large values therefore ask for lz4, unless the server lacks it or a method has been configured.

// largeValue is the size from which a value's row may be compressed.
const largeValue = 1500

// compression is how a connection's large values are compressed.
type compression uint8

const (
	compressionUnknown compression = iota
	compressionAsConfigured
	compressionLZ4
)

var (
	mayUseLZ4 = engine.Statement{SQL: "SELECT 1 FROM pg_settings WHERE name='default_toast_compression' AND source='default' AND 'lz4'=ANY(enumvals)"}
	useLZ4    = engine.Statement{SQL: "SELECT pg_catalog.set_config('default_toast_compression','lz4',true)"}
)

func hasLargeValue(st engine.Statement) bool {
	return slices.ContainsFunc(st.Args, func(v engine.Value) bool { return v.Size() >= largeValue })
}

// compressionSettings returns the statement that selects lz4 for a transaction with stmts, or none. The first large
// value on a connection costs a round trip, to ask whether lz4 may be used.
func (e *Engine) compressionSettings(c *conn, stmts []engine.Statement) ([]engine.Statement, *failure) {
	if c.compression == compressionAsConfigured || !slices.ContainsFunc(stmts, hasLargeValue) {
		return nil, nil
	}
	if c.compression == compressionUnknown {
		answer, f := e.queryOptional(c, mayUseLZ4)
		if f != nil {
			return nil, f
		}
		if len(answer) == 0 {
			c.compression = compressionAsConfigured
			return nil, nil
		}
		c.compression = compressionLZ4
	}
	return []engine.Statement{useLZ4}, nil
}
