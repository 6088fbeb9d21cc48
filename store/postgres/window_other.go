//go:build !linux

package postgres

import "net"

// windowWatch has nothing to do where connections have no TCP_USER_TIMEOUT: see window_linux.go.
type windowWatch struct{}

func watchWindow(net.Conn) *windowWatch { return nil }

func (*windowWatch) checkSoon() {}
