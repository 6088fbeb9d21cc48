package workspace_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/workspace"
)

func TestLeaseRefusals(t *testing.T) {
	eng := openEngine(t, "")
	used, unused := openStore(t, eng), openStore(t, eng)
	for _, c := range []struct {
		ref         workspace.Ref
		key, holder string
		ttl         time.Duration
	}{
		{workspace.Ref{}, "k", "a", time.Second},
		{ref, "", "a", time.Second},
		{ref, "k\x00", "a", time.Second},
		{ref, "k", "", time.Second},
		{ref, "k", "a", 0},
	} {
		_, err := used.AcquireLease(t.Context(), c.ref, c.key, c.holder, c.ttl)
		testkit.WantErr(t, err, workspace.ErrInvalid)
	}
	for _, s := range []*workspace.Store{used, unused} {
		must(t, s.Close())
		testkit.WantErr(t, s.ReleaseLease(t.Context(), ref, "k", "a"), workspace.ErrClosed)
	}
}
