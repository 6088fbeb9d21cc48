package jobaction

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
)

// Roster names the jobs that a preview has counted, so that a confirmation covers no others. Times alone cannot do that: a job
// may enter the list by changing its state, and a run does not know when it was enqueued.
//
// It is a sorted list with one number for each job. From the top, a number has a hash of the id, the low bits of the time at
// which the job was sent, and a bit that is set unless the job is a run that has begun.
type Roster []uint64

const (
	idBits   = 40
	timeBits = 15
	notBegun = 1
)

func entryOf(job joblist.Row) uint64 {
	sum := sha256.Sum256([]byte(job.ID))
	id := binary.BigEndian.Uint64(sum[:]) >> (64 - idBits)
	sent := uint64(job.SentAt.UnixMilli()) % (1 << timeBits)
	entry := (id<<timeBits | sent) << 1
	if !job.IsRun {
		entry |= notBegun
	}
	return entry
}

func (r Roster) has(job joblist.Row) bool {
	entry := entryOf(job)
	if _, found := slices.BinarySearch(r, entry); found || !job.IsRun {
		return found
	}
	// The run may have been counted before it began.
	const perID = 1 << (timeBits + 1)
	first := entry - entry%perID
	from, _ := slices.BinarySearch(r, first)
	to, _ := slices.BinarySearch(r, first+perID)
	return slices.ContainsFunc(r[from:to], func(e uint64) bool { return e&notBegun != 0 })
}

// String encodes the roster for a form, in about eight characters per job.
func (r Roster) String() string {
	var gaps []byte
	var last uint64
	for _, entry := range r {
		gaps = binary.AppendUvarint(gaps, entry-last)
		last = entry
	}
	return base64.RawURLEncoding.EncodeToString(gaps)
}

// ParseRoster decodes the result of [Roster.String].
func ParseRoster(text string) (_ Roster, ok bool) {
	gaps, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return nil, false
	}
	r := Roster{}
	for last := uint64(0); len(gaps) > 0; {
		gap, size := binary.Uvarint(gaps)
		if size <= 0 || last+gap < last {
			return nil, false
		}
		last += gap
		r = append(r, last)
		gaps = gaps[size:]
	}
	return r, true
}

// refusalOfUncounted returns why a confirmation does not cover a job, or "".
func (w *work) refusalOfUncounted(job joblist.Row) string {
	switch {
	case w.Counted != nil && !w.Counted.has(job):
		return "it was not counted when you were asked"
	case w.Counted == nil && !w.Asked.IsZero() && job.SentAt.After(w.Asked):
		return "it began after you were asked"
	}
	return ""
}
