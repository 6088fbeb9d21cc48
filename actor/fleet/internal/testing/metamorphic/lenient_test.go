//go:build extra && !always_lenient

package metamorphic

import "github.com/quorate/quorate/actor/fleet/internal/testing/harness"

func init() { lenient = append(lenient, harness.Lenient) }
