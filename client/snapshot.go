package client

import (
	"bytes"
	"context"
	"strconv"

	"github.com/quorate/quorate/internal/sql/forwarded"
)

// rqlite 10 takes no snapshot while its SQLite file is unchanged, and only a snapshot shortens the Raft log. The proofs
// of reads would then pile up. So the client whose proof gets a round index in the log stores a receipt. Going by the
// index needs no agreement between clients, and counts the reads of short-lived ones too.

// entriesPerWrite is half of the entries after which rqlite takes a snapshot by default.
const entriesPerWrite = 4096

// logIndexIn returns the raft_index at the end of a response, or 0.
func logIndexIn(body []byte) uint64 {
	const key = `"raft_index":`
	at := bytes.LastIndex(body, []byte(key))
	if at < 0 {
		return 0
	}
	index, _ := strconv.ParseUint(string(bytes.Trim(body[at+len(key):], " }\r\n")), 10, 64)
	return index
}

// noteProof takes the response to a read that was an entry of the log.
func (c *cluster) noteProof(body []byte) {
	if index := logIndexIn(body); index > 0 && index%entriesPerWrite == 0 {
		c.owesWrite.Store(true)
	}
}

// allowSnapshot stores a receipt in the background, if one is due.
func (e *Engine) allowSnapshot() {
	c := e.c
	if !c.owesWrite.CompareAndSwap(true, false) {
		return
	}
	c.startOnce("snapshot", func() {
		ctx, cancel := context.WithTimeout(c.lifetime, c.attemptTimeout)
		defer cancel()
		receipt := forwarded.NewReceipt()
		if _, err := e.exec(ctx, receipt, len(receipt)); err != nil && !isTemporary(err) && c.lifetime.Err() == nil {
			c.log.Warn("rqlite's Raft log grows with each read until somebody writes, and this client cannot", "error", err)
		}
	})
}
