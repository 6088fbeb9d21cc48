package changes

import (
	"testing"
	"time"
)

func set[T any](t testing.TB, variable *T, value T) {
	before := *variable
	*variable = value
	t.Cleanup(func() { *variable = before })
}

// SetPageRows changes the size of pages for one test.
func SetPageRows(t testing.TB, n int64) { set(t, &pageRows, n) }

// SetRetention changes how long positions last for one test. Each write then begins a mark.
func SetRetention(t testing.TB, d time.Duration) {
	set(t, &retention, d)
	set(t, &markLife, -1)
	set(t, &timeMarkStep, time.Millisecond)
}

// Reparse returns the text of the position that a text stands for.
func Reparse(definition, text string) (string, error) {
	p, err := parsePosition(definition, everything, text)
	return p.String(), err
}
