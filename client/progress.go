package client

import (
	"io"
	"time"
)

// progressBytes is how much of a body has to be transferred to restart an attempt's timer. It is more than a byte, so
// that a node which only trickles is still given up.
const progressBytes = 32 << 10

// attemptTimer ends an attempt that makes no progress. With a fixed limit, a body that is too large for the link would
// be cut off at the same place in every attempt.
type attemptTimer struct {
	*time.Timer
	limit    time.Duration
	isStrict bool // Progress does not restart the timer.
}

// extendedBy returns a body that restarts the timer as it is read.
func (t attemptTimer) extendedBy(body io.ReadCloser) io.ReadCloser {
	if t.isStrict {
		return body
	}
	return &progressingBody{ReadCloser: body, timer: t}
}

type progressingBody struct {
	io.ReadCloser
	timer attemptTimer
	read  int // since the last restart
}

func (b *progressingBody) Read(p []byte) (int, error) {
	// A read of a chunked body may block until p is full, which would hide the progress.
	n, err := b.ReadCloser.Read(p[:min(len(p), progressBytes-b.read)])
	b.read += n
	if b.read >= progressBytes {
		b.read = 0
		b.timer.Reset(b.timer.limit)
	}
	return n, err
}
