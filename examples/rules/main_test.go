//go:build extra

package main

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func Example() {
	main()
	// Output:
	// At noon
	//   progress lockout: 7
	//   state:lockout u2: [3,6]
	//   dead-letter lockout-5: "no valid user"
	//   schedule hourly: "2026-01-01T12:00:00Z"
	//   run lockout-7 for u1: retrying after attempt 1
	// An hour later
	//   progress lockout: 9
	//   state:lockout u2: [9]
	//   dead-letter lockout-5: "no valid user"
	//   schedule hourly: "2026-01-01T13:00:00Z"
	//   run lockout-7 for u1: succeeded after attempt 2
}
