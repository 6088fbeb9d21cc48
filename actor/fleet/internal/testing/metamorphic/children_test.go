//go:build extra && !compared

package metamorphic

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// The world mends whatever is parked, so a child that was parked would come to the place of its failure again.
func TestChildThatGivesUpIsNotParked(t *testing.T) {
	testkit.Slow(t)
	seen := judgeSeeds(t, sqlite.File(":memory:", sqlite.WithReaders(1)), testkit.Size[uint64](8, 40), judgeGivingUp)
	if *firstSeed == 1 && *seedCount == 0 && !strings.Contains(seen, string(givesUp)) {
		t.Error("too little was done: no child has given up")
	}
}

func judgeGivingUp(db engine.Engine, seed uint64, tell func(result)) error {
	p := generate(seed)
	plain, err := playRight(db, p, disturbance{name: "no disturbance"}, tell)
	i := slices.IndexFunc(plain.course.visits, func(v visit) bool { return v.InChild && v.Times == 1 })
	if err != nil || i < 0 {
		return err
	}
	place := plain.course.visits[i].Name
	d := disturbance{name: "a child that gives up", atPoints: map[string]mishap{place: givesUp}, calm: true}
	disturbed, err := playRight(db, p, d, tell)
	if err == nil && slices.ContainsFunc(disturbed.course.visits, func(v visit) bool { return v.Name == place && v.Times > 1 }) {
		return fmt.Errorf("the child has run again under %v", d)
	}
	return err
}
