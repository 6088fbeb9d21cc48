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

const chunkLen = 256

// These flags are stored in the lowest bits of an event's first varint: see chunk.
const (
	hasNeeds = 1 << iota
	hasPriority
	flagBits = iota
)

// chunk holds up to chunkLen events. Each event is encoded in data as:
//
//   - a uvarint with the difference from the previous sequence number, shifted left to make room for the flags
//   - if hasNeeds is set, a byte with an index into needs
//   - if hasPriority is set, a byte with the priority
//   - a varint with the difference from the previous event's Since
//   - two bytes with the digest
type chunk struct {
	first, last int64 // the sequence numbers of the first and the last event
	since       int64 // the Since of the last event
	len         int
	needs       []*Needs
	data        []byte
}

// append encodes an event at the end of the chunk.
func (c *chunk) append(it item) {
	if c.len == 0 {
		c.first, c.last = it.Seq, it.Seq
	}
	step := uint64(it.Seq-c.last) << flagBits
	if it.Value.priority != 0 {
		step |= hasPriority
	}
	if needs := it.Value.needs; needs == nil {
		c.data = binary.AppendUvarint(c.data, step)
	} else {
		i := slices.IndexFunc(c.needs, needs.equal)
		if i < 0 {
			i, c.needs = len(c.needs), append(c.needs, needs)
		}
		c.data = append(binary.AppendUvarint(c.data, step|hasNeeds), byte(i))
	}
	if it.Value.priority != 0 {
		c.data = append(c.data, byte(it.Value.priority))
	}
	c.data = binary.AppendVarint(c.data, it.Since-c.since)
	c.data = binary.LittleEndian.AppendUint16(c.data, it.Value.digest)
	c.last, c.since = it.Seq, it.Since
	c.len++
	if c.len == chunkLen {
		c.data = slices.Clone(c.data) // The chunk is full, so its spare capacity is released.
	}
}

// all decodes and yields the chunk's events.
func (c *chunk) all(yield func(item) bool) {
	it := item{Row: inboxrow.Columns{Seq: c.first}.Row()}
	it.Since = 0
	for data := c.data; len(data) > 0; {
		step, n := binary.Uvarint(data)
		data, it.Value.needs, it.Value.priority = data[n:], nil, 0
		if step&hasNeeds != 0 {
			data, it.Value.needs = data[1:], c.needs[data[0]]
		}
		if step&hasPriority != 0 {
			data, it.Value.priority = data[1:], record.Priority(data[0])
		}
		sinceDelta, n := binary.Varint(data)
		data, it.Value.digest = data[n+2:], binary.LittleEndian.Uint16(data[n:])
		it.Seq += int64(step >> flagBits)
		it.Since += sinceDelta
		if !yield(it) {
			return
		}
	}
}

func (c *chunk) items() []item { return slices.AppendSeq(make([]item, 0, c.len), c.all) }

func (p packedEvents) len() (n int) {
	for i := range p {
		n += p[i].len
	}
	return n
}

// chunkOf returns the index of the first chunk that ends at or after seq, or len(p).
func (p packedEvents) chunkOf(seq int64) int {
	return sort.Search(len(p), func(i int) bool { return p[i].last >= seq })
}

func (p packedEvents) has(seq int64) bool {
	if i := p.chunkOf(seq); i < len(p) {
		for it := range p[i].all {
			if it.Seq >= seq {
				return it.Seq == seq
			}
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
	// The event became visible after one with a higher number, so its chunk must be encoded again.
	if i < len(*p) {
		items := (*p)[i].items()
		p.replace(i, slices.Insert(items, indexOfSeq(items, it.Seq), it))
		return
	}
	if i == 0 || (*p)[i-1].len == chunkLen {
		*p = append(*p, chunk{})
	}
	(*p)[len(*p)-1].append(it)
}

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

// replace replaces chunk i with as many chunks as the items need, which may be none.
func (p *packedEvents) replace(i int, items []item) {
	// Removing the first chunk is the usual case, and must not copy all the others.
	if i == 0 && len(items) == 0 {
		(*p)[0] = chunk{}
		if *p = (*p)[1:]; len(*p) == 0 {
			*p = nil
		}
		return
	}
	chunks := make([]chunk, (len(items)+chunkLen-1)/chunkLen)
	for k, it := range items {
		chunks[k*len(chunks)/len(items)].append(it)
	}
	*p = slices.Replace(*p, i, i+1, chunks...)
}
