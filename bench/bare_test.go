//go:build extra

package main

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/bench/internal/database"
)

// inspected is a bare target that counts its tables, views and triggers in the end.
type inspected struct {
	*bareTarget
	objects int
}

func (i *inspected) verify(ctx context.Context) (err error) {
	i.objects, err = database.Number(ctx, i.eng, `SELECT count(*) FROM sqlite_master WHERE name NOT LIKE 'sqlite%'`)
	if err != nil {
		return err
	}
	return i.bareTarget.verify(ctx)
}

func TestBareKeepsToSixTablesBesideAStore(t *testing.T) {
	t.Setenv("RQLITED", filepath.Join(t.TempDir(), "none"))
	bare := new(inspected)
	defer func() { bareMode.open = openBare }()
	bareMode.open = func(ctx context.Context, env *environment) (target, error) {
		opened, err := openBare(ctx, env)
		bare.bareTarget, _ = opened.(*bareTarget)
		return bare, err
	}
	code, out, errs := bench(t, quick("-engine", "rqlite", "-mode", "bare,actor", "-callers", "1,3", "-best")...)
	if code != 0 || bare.objects != 6 || strings.Count(out, "suit it best") != 2 {
		t.Errorf("exit status %d, %d objects: %s\n%s", code, bare.objects, errs, out)
	}
}

func TestBareNeedsNodesOfItsOwn(t *testing.T) {
	if code, _, errs := bench(t, "-engine", "sqlite", "-mode", "bare"); code != 2 || !strings.Contains(errs, "without -url") {
		t.Errorf("exit status %d: %s", code, errs)
	}
}

func TestEachModeGetsItsBestCallers(t *testing.T) {
	contest := func(op string, callers int, bare, actor float64) []*line {
		return []*line{{Op: op, Callers: callers, PerSecond: bare}, {Op: op, Callers: callers, PerSecond: actor}}
	}
	tables := bestOf([][]*line{contest("load", 4, 20, 10), contest("load", 256, 5, 60), contest("commit", 4, 1, 2)})
	var got []string
	for _, l := range slices.Concat(tables...) {
		got = append(got, fmt.Sprintf("%s by %d: %g", l.Op, l.Callers, l.Ratio))
	}
	if want := []string{"load by 4: 1", "load by 256: 3", "commit by 4: 1", "commit by 4: 2"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
