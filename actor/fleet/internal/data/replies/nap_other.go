//go:build !linux

package replies

import "time"

func nap() { time.Sleep(eagerPause) }
