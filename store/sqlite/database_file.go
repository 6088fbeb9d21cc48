package sqlite

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// databaseFile is the database file of one connection. A checkpoint writes zeros in place of the unallocated space of each page.
//
// That completes secure_delete. When SQLite moves rows between pages, it leaves copies in that space, and deleting a row
// later does not overwrite them. SQLite's own remedy is VACUUM, which stops all writers while it copies the whole database.
// The layout of pages is at https://www.sqlite.org/fileformat.html#b_tree_pages.
type databaseFile struct {
	*file
	isCheckpointing bool  // Only then is each write one whole page.
	announced       int64 // the size that a checkpoint is about to give the file
}

// The first byte of the b-tree pages that hold data.
const (
	indexInterior = 2
	indexLeaf     = 10
	tableLeaf     = 13
)

// maxRecognisedPages is the size of a database up to which the first byte identifies a b-tree page. Overflow and
// freelist pages begin with a page number, whose first byte is then 0. It takes twice as many pages to reach 2.
const maxRecognisedPages = 1 << 24

func (f *databaseFile) SizeHint(size int64) error {
	f.announced = size
	return f.file.SizeHint(size)
}

func (f *databaseFile) CheckpointStart() { f.isCheckpointing = true }
func (f *databaseFile) CheckpointDone()  { f.isCheckpointing = false }

func (f *databaseFile) WriteAt(page []byte, off int64) (int, error) {
	from, to := unallocated(page)
	if isClean := bytes.Count(page[from:to], []byte{0}) == to-from; isClean || !f.isCheckpointing {
		return f.file.WriteAt(page, off)
	}
	size, err := f.Size()
	if err != nil {
		return 0, err
	}
	if max(size, f.announced)/int64(len(page)) >= maxRecognisedPages {
		return f.file.WriteAt(page, off)
	}
	_, hasChecksums, err := readHeader(f) // A checkpoint writes the header first.
	if err != nil {
		return 0, err
	}
	page = slices.Clone(page) // The original is SQLite's memory.
	clear(page[from:to])
	if hasChecksums {
		renewChecksum(page)
	}
	return f.file.WriteAt(page, off)
}

// unallocated returns the space between the cell pointers and the cells of a b-tree page. It is empty for other pages.
func unallocated(page []byte) (from, to int) {
	const smallestPage = 512
	if len(page) < smallestPage {
		return 0, 0
	}
	cells := int(binary.BigEndian.Uint16(page[3:]))
	switch kind := page[0]; {
	case kind == indexLeaf, kind == tableLeaf:
		from = 8 + 2*cells
	case kind == indexInterior && cells > 0: // With auto_vacuum, a pointer map can begin with 2 and four zeros.
		from = 12 + 2*cells
	default:
		return 0, 0
	}
	to = int(binary.BigEndian.Uint16(page[5:]))
	if from > to || to > len(page) {
		return 0, 0
	}
	return from, to
}
