package sqlite

import (
	"encoding/binary"
	"io"
	"os"
)

// The driver ends each page with a checksum if the header reserves just that much room: https://www.sqlite.org/cksumvfs.html.
const checksumSize = 8

// readHeader returns a database file's page size, and whether its pages have checksums.
func readHeader(f io.ReaderAt) (pageSize int, hasChecksums bool, _ error) {
	var header [21]byte
	_, err := f.ReadAt(header[:], 0)
	return int(header[16])<<8 | int(header[17])<<16, header[20] == checksumSize, err
}

func renewChecksum(page []byte) {
	var first, second uint32
	for ; len(page) > checksumSize; page = page[8:] {
		first += binary.LittleEndian.Uint32(page) + second
		second += binary.LittleEndian.Uint32(page[4:]) + first
	}
	binary.LittleEndian.PutUint32(page, first)
	binary.LittleEndian.PutUint32(page[4:], second)
}

// renewChecksums is for a new copy of a database. The driver gives no checksum to the pages that it writes before the
// header, which are most pages of a large copy.
func renewChecksums(f *os.File) error {
	pageSize, hasChecksums, err := readHeader(f)
	page := make([]byte, pageSize)
	for off := int64(0); hasChecksums && err == nil; off += int64(pageSize) {
		if _, err = f.ReadAt(page, off); err == nil {
			renewChecksum(page)
			_, err = f.WriteAt(page, off)
		}
	}
	if err == io.EOF {
		return nil
	}
	return err
}
