//go:build extra

package main

import "testing"

func TestStateHasTheWantedSize(t *testing.T) {
	for _, size := range []int{400, 512, 100 << 10} {
		d, err := newDataset(size, 1)
		if err != nil {
			t.Fatal(err)
		}
		if text, err := d.execution().MarshalJSON(); err != nil || len(text) != size {
			t.Errorf("%d bytes, want %d; %v", len(text), size, err)
		}
	}
}

func TestShares(t *testing.T) {
	for _, n := range []int{1, 7, 4096} {
		for _, callers := range []int{1, 3, 7} {
			all := make([]int, n)
			for i := range callers {
				mine := share(all, i, callers)
				if n >= callers && len(mine) == 0 {
					t.Fatalf("share %d of %d is empty", i, callers)
				}
				for k := range mine {
					mine[k]++
				}
			}
			for i, owners := range all {
				if owners != 1 {
					t.Fatalf("%d callers: element %d belongs to %d", callers, i, owners)
				}
			}
		}
	}
}
