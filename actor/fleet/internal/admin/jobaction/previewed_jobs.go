package jobaction

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
)

// PreviewedJobs identifies the jobs that a preview has counted, so that a confirmation covers no others. Times alone
// cannot do that: a job may enter the list by changing its state, and a run does not know when it was enqueued.
//
// It is a sorted list with one number for each job. From the highest bits down, a number holds a hash of the id, the
// low bits of the time at which the job was sent, and a bit that is set unless the job is a run that has begun.
//
// A cancellation uses a hash of the start event's id in place of that time. A run remembers this event, which
// distinguishes it from the next run of a reused id. The other verbs need the time, because a finished job no longer
// has a start event.
type PreviewedJobs []uint64

const (
	idBits   = 40
	timeBits = 15
	notBegun = 1
)

func entryOf(v Verb, job joblist.Row) uint64 {
	identity := uint64(job.SentAt.UnixMilli())
	if v == Cancel && !job.IsRun {
		identity = hashOf(job.StartID)
	}
	entry := (hashOf(job.ID)>>(64-idBits)<<timeBits | identity%(1<<timeBits)) << 1
	if !job.IsRun {
		entry |= notBegun
	}
	return entry
}

func hashOf(text string) uint64 {
	sum := sha256.Sum256([]byte(text))
	return binary.BigEndian.Uint64(sum[:])
}

// Has reports whether the preview of a verb has counted a job.
func (r PreviewedJobs) Has(v Verb, job joblist.Row) bool {
	entry := entryOf(v, job)
	if _, found := slices.BinarySearch(r, entry); found || !job.IsRun {
		return found
	}
	// The run may have been counted before it began.
	if v == Cancel && job.IsReusable {
		job.IsRun = false
		return r.Has(v, job)
	}
	return slices.ContainsFunc(r.at(job.ID), func(e uint64) bool { return e&notBegun != 0 })
}

// at returns the entries of an id.
func (r PreviewedJobs) at(id string) PreviewedJobs {
	const perID = 1 << (timeBits + 1)
	first := (hashOf(id) >> (64 - idBits)) * perID
	from, _ := slices.BinarySearch(r, first)
	to, _ := slices.BinarySearch(r, first+perID)
	return r[from:to]
}

// String encodes r for a web form, in about eight characters per job.
func (r PreviewedJobs) String() string {
	var gaps []byte
	var last uint64
	for _, entry := range r {
		gaps = binary.AppendUvarint(gaps, entry-last)
		last = entry
	}
	return base64.RawURLEncoding.EncodeToString(gaps)
}

// ParsePreviewedJobs decodes the result of [PreviewedJobs.String].
func ParsePreviewedJobs(text string) (_ PreviewedJobs, ok bool) {
	gaps, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return nil, false
	}
	r := PreviewedJobs{}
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
	case w.Counted != nil && !w.Counted.Has(w.Verb, job):
		return "it was not counted when you were asked"
	case w.Counted == nil && !w.Asked.IsZero() && job.SentAt.After(w.Asked):
		return "it began after you were asked"
	}
	return ""
}
