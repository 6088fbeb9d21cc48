//go:build !linux

package pgcluster

import "syscall"

func attributes() *syscall.SysProcAttr { return nil }

func handOver(string) error { return nil }
