package main

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"os"
)

// peerLog shows the errors of River and DBOS, which would otherwise pass for slowness.
var peerLog = slog.New(slog.NewTextHandler(quietShutdown{os.Stderr}, &slog.HandlerOptions{Level: slog.LevelError}))

// quietShutdown leaves out log lines about requests that a shutdown has cancelled.
type quietShutdown struct{ io.Writer }

func (w quietShutdown) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte(context.Canceled.Error())) {
		return len(line), nil
	}
	return w.Writer.Write(line)
}
