//go:build !unix

package meter

import "time"

// processCPU is not known here.
func processCPU() time.Duration { return 0 }
