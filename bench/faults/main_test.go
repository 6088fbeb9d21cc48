//go:build extra

package faults

import (
	"testing"

	"github.com/quorate/quorate/internal/testing/childprocess"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) {
	childprocess.Serve(child)
	goleak.VerifyTestMain(m)
}
