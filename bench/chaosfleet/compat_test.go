package main

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
)

func TestCompatFlags(t *testing.T) {
	var help strings.Builder
	command([]string{"-h"}, &help, &help)
	compat.Keeps(t, "chaosfleet", compat.Flags("chaosfleet", help.String()))
}
