package sched

import (
	"cmp"
	"encoding/binary"
	"slices"
	"sort"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// packedEvents holds plain events without their rows, ordered by sequence number, in about 6 bytes each. The scheduler
// cannot simply forget these events, because the database has no index of an execution's plain events with which to
// find them again.
type packedEvents []chunk

const (
	chunkLen    = 256
	digestBytes = 2
)

// These flags are stored in the lowest bits of an event's header: see chunk.
const (
	hasNeeds = 1 << iota
	hasPriority
	flagBits = iota
)

// chunk holds up to chunkLen events. Each event is encoded in data as:
//
//   - the header, a uvarint with the difference from the previous sequence number, shifted left for the flags
//   - if hasNeeds is set, a byte with an index into needs
//   - if hasPriority is set, a byte with the priority
//   - a varint with the difference from the previous event's Since
//   - two bytes with the digest
type chunk struct {
	firstSeq, lastSeq int64 // the sequence numbers of the first and the last event
	lastSince         int64 // the Since of the last event
	len               int
	needs             []*Needs
	data              []byte
}

// append encodes an event at the end of the chunk. Its sequence number must be above all others in the chunk.
func (c *chunk) append(it item) {
	if c.len == 0 {
		c.firstSeq, c.lastSeq = it.Seq, it.Seq
	}
	header := uint64(it.Seq-c.lastSeq) << flagBits
	if it.Value.needs != nil {
		header |= hasNeeds
	}
	if it.Value.hasOwnPriority() {
		header |= hasPriority
	}
	c.data = binary.AppendUvarint(c.data, header)
	if header&hasNeeds != 0 {
		c.data = append(c.data, c.internNeeds(it.Value.needs))
	}
	if header&hasPriority != 0 {
		c.data = append(c.data, byte(it.Value.priority))
	}
	c.data = binary.AppendVarint(c.data, it.Since-c.lastSince)
	c.data = binary.LittleEndian.AppendUint16(c.data, it.Value.digest)
	c.lastSeq, c.lastSince = it.Seq, it.Since
	c.len++
	if c.len == chunkLen {
		c.data = slices.Clone(c.data) // The chunk is full, so its spare capacity is released.
	}
}

// internNeeds adds needs to c.needs unless an equal value is there, and returns its index. The index fits into a byte,
// because a chunk has at most 256 events.
func (c *chunk) internNeeds(needs *Needs) byte {
	if i := slices.IndexFunc(c.needs, needs.equal); i >= 0 {
		return byte(i)
	}
	c.needs = append(c.needs, needs)
	return byte(len(c.needs) - 1)
}

// all decodes and yields the chunk's events.
func (c *chunk) all(yield func(item) bool) {
	// The zero Columns describe a plain event. Seq and Since are stored as differences from the previous event, so the
	// loop adds them up, beginning at c.firstSeq and at 0 as append did.
	it := item{Row: inboxrow.Columns{Seq: c.firstSeq}.Row()}
	it.Since = 0
	for data := c.data; len(data) > 0; {
		header, n := binary.Uvarint(data)
		data = data[n:]
		it.Seq += int64(header >> flagBits)

		it.Value = eventInfo{}
		if header&hasNeeds != 0 {
			it.Value.needs = c.needs[data[0]]
			data = data[1:]
		}
		if header&hasPriority != 0 {
			it.Value.priority = record.Priority(data[0])
			data = data[1:]
		}

		sinceDelta, n := binary.Varint(data)
		data = data[n:]
		it.Since += sinceDelta

		it.Value.digest = binary.LittleEndian.Uint16(data)
		data = data[digestBytes:]
		if !yield(it) {
			return
		}
	}
}

func (c *chunk) items() []item { return slices.AppendSeq(make([]item, 0, c.len), c.all) }

// len returns the number of events, not of chunks.
func (p packedEvents) len() (n int) {
	for i := range p {
		n += p[i].len
	}
	return n
}

// chunkOf returns the index of the first chunk that ends at or after seq, or len(p).
func (p packedEvents) chunkOf(seq int64) int {
	return sort.Search(len(p), func(i int) bool { return p[i].lastSeq >= seq })
}

// has reports whether p holds the event with the sequence number seq.
func (p packedEvents) has(seq int64) bool {
	i := p.chunkOf(seq)
	if i == len(p) {
		return false
	}
	for it := range p[i].all {
		if it.Seq >= seq { // The events are sorted, so seq cannot come later.
			return it.Seq == seq
		}
	}
	return false
}

// indexOfSeq returns the index at which seq is in the sorted items, or would be inserted.
func indexOfSeq(items []item, seq int64) int {
	at, _ := slices.BinarySearchFunc(items, seq, func(it item, seq int64) int { return cmp.Compare(it.Seq, seq) })
	return at
}

// add inserts an event in the order of sequence numbers.
func (p *packedEvents) add(it item) {
	i := p.chunkOf(it.Seq)
	// If an event with a higher number is packed already, the new event belongs inside chunk i. A chunk can only be
	// appended to, so it is decoded and encoded again.
	if i < len(*p) {
		items := (*p)[i].items()
		p.replace(i, slices.Insert(items, indexOfSeq(items, it.Seq), it))
		return
	}
	needsNewChunk := len(*p) == 0 || (*p)[len(*p)-1].len == chunkLen
	if needsNewChunk {
		*p = append(*p, chunk{})
	}
	(*p)[len(*p)-1].append(it)
}

// remove removes the event with the sequence number seq and returns it, if it is there. Its chunk is encoded again.
func (p *packedEvents) remove(seq int64) (item, bool) {
	if !p.has(seq) {
		return item{}, false
	}
	i := p.chunkOf(seq)
	items := (*p)[i].items()
	at := indexOfSeq(items, seq)
	it := items[at]
	p.replace(i, slices.Delete(items, at, at+1))
	return it, true
}

// replace replaces chunk i with as many chunks as the items need, which may be none. The items must be sorted by
// sequence number.
func (p *packedEvents) replace(i int, items []item) {
	// Removing the first chunk is the usual case, and must not copy all the others.
	if i == 0 && len(items) == 0 {
		p.dropFirstChunk()
		return
	}
	chunkCount := (len(items) + chunkLen - 1) / chunkLen
	chunks := make([]chunk, chunkCount)
	for k, it := range items {
		target := k * chunkCount / len(items) // The items are spread evenly over the chunks.
		chunks[target].append(it)
	}
	*p = slices.Replace(*p, i, i+1, chunks...)
}

// dropFirstChunk removes the first chunk in constant time, and lets the garbage collector free its memory.
func (p *packedEvents) dropFirstChunk() {
	(*p)[0] = chunk{}
	*p = (*p)[1:]
	if len(*p) == 0 {
		*p = nil
	}
}
