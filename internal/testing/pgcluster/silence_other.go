//go:build !linux

package pgcluster

import (
	"errors"
	"net"
)

// CanSilence tells whether [Proxy.Tear] and [Proxy.Forget] work on this system.
const CanSilence = false

func silence(net.Conn) error { return errors.ErrUnsupported }
