package sqlite

import (
	"bytes"
	"strings"
	"syscall"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestAFullDiskIsTheEnginesTrouble(t *testing.T) {
	e := openFaulty(t, new(bytes.Buffer))
	walWrite.Store(after(1, func() error { return syscall.ENOSPC }))
	_, err := e.Exec(t.Context(), []engine.Statement{put("a", strings.Repeat("a", maxPending+20_000))})
	noFaults()
	wantErr(t, err, engine.ErrFull)
	exec(t, e, put("small", 1))
	wantErr(t, e.Trouble(), engine.ErrFull)
}
