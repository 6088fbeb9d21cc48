//go:build extra

package main

import (
	"context"
	"strings"
	"testing"
)

func TestListFindsMissingExecutions(t *testing.T) {
	target := &storeTarget{prefixes: []string{"a/"}}
	incomplete := func(context.Context, string) (int, error) { return listSize - 1, nil }
	if err := target.listSteps(incomplete, 1)[0].do(t.Context()); err == nil || !strings.Contains(err.Error(), "found 7") {
		t.Errorf("got %v", err)
	}
}
