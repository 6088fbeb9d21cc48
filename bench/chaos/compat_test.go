package main

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
)

func TestCompatFlags(t *testing.T) {
	var help strings.Builder
	command([]string{"-h"}, &help, &help)
	compat.Keeps(t, "chaos", compat.Flags("chaos", help.String()))
}
