// Package bell wakes a goroutine that waits on a channel with room for one value.
package bell

// Ring never blocks: rings that have not been heard yet count as one.
func Ring(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
