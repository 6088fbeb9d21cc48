package sched

import (
	"cmp"
	"encoding/binary"
	"slices"
	"sort"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// pile holds plain events without their bodies, by sequence number, in about 6 bytes each. The
// database has no index of an execution's plain events, so it could not cheaply find them again.
type packedEvents []chunk

const chunkLen = 256

// The lowest bits of the difference between two numbers.
const (
	hasNeeds = 1 << iota
	hasPriority
	flagBits = iota
)

// chunk has for each event the differences of its number and time to those of the one before, its
// digest, and the index of its needs and its priority if it has those, which the lowest bits of the first difference tell.
type chunk struct {
	first, last int64 // sequence numbers
	since       int64 // of the last event
	len         int
	needs       []*Needs
	data        []byte
}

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
		c.data = slices.Clone(c.data) // without the room to grow
	}
}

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

// chunkOf returns the first chunk that does not end before a number, or len(p).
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

func indexOfSeq(items []item, seq int64) int {
	at, _ := slices.BinarySearchFunc(items, seq, func(it item, seq int64) int { return cmp.Compare(it.Seq, seq) })
	return at
}

func (p *packedEvents) add(it item) {
	i := p.chunkOf(it.Seq)
	if i < len(*p) { // its number became visible late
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

// replace puts any number of events in the place of a chunk.
func (p *packedEvents) replace(i int, items []item) {
	if i == 0 && len(items) == 0 { // the usual case, which must not move all others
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
