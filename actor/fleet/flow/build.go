package flow

import (
	"hash/crc32"
	"hash/fnv"
	"io"
	"os"
	"strconv"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/json/jsontext"
)

// A replay may leave out a stored step, or give a child a different input. After a deployment that is expected. If the
// build that stored the entry does it, the function is not deterministic. To distinguish the two cases, the header
// names the build that added the latest entries, by a checksum of its executable.

// executable returns a checksum of this program's file. If the file cannot be read, it returns a random id, so that
// each process counts as a separate build.
var executable = sync.OnceValue(func() string {
	path, _ := os.Executable()
	for _, path := range []string{"/proc/self/exe", path} { // /proc/self/exe still works after the file was replaced
		if file, err := os.Open(path); err == nil {
			defer file.Close()
			sum := crc32.NewIEEE()
			if _, err := io.Copy(sum, file); err == nil {
				return strconv.FormatUint(uint64(sum.Sum32()), 36)
			}
		}
	}
	return ids.Random()
})

// defined counts how often this process has defined each workflow, by name.
var defined = struct {
	sync.Mutex
	times map[string]int
}{times: make(map[string]int)}

// newBuild returns an id for the code of a workflow that is being defined. Each definition gets its own id, because a
// process may define a workflow again with different code, as the test of a deployment does.
func newBuild(workflow string) string {
	defined.Lock()
	defer defined.Unlock()
	defined.times[workflow]++
	return executable() + "." + strconv.Itoa(defined.times[workflow])
}

// claimForThisBuild records in the header that all further entries are added by this build.
func (m *machine) claimForThisBuild() {
	h := &m.header
	if h.Build != m.build {
		h.Build, h.BuildFrom = m.build, len(m.log.entries)
	}
	if h.OrderFrom == 0 {
		h.OrderFrom = len(m.log.entries)
		// Release 0.3 may have written last. It did not record whether its code lacked a marker, so assume that it did.
		for _, marker := range m.log.markers {
			if isTrue(marker) {
				m.log.markMissed(marker)
			}
		}
	}
}

func (m *machine) isFromThisBuild(e *runlog.Entry) bool { return e.Index >= m.header.BuildFrom }

// outsideSteps is the explanation in errors and logs for a function that is not deterministic.
const outsideSteps = "the function depends on something that is not in its journal, such as the order of a map, a clock or a flag"

// digest hashes a label and a JSON text. In the outer depth levels of the text, it ignores the order of members and
// list elements, because a list may have been built from a set.
func digest(label, text string, depth int) uint64 {
	if depth > 0 && (text[0] == '{' || text[0] == '[') {
		var sum uint64
		for key, part := range jsontext.Parts(text) {
			sum += digest(key, part, depth-1)
		}
		text = strconv.FormatUint(sum, 36)
	}
	h := fnv.New64a()
	_, _ = io.WriteString(h, label+text) // a hash cannot fail
	x := h.Sum64()
	x = (x ^ x>>32) * 0x9e3779b97f4a7c15 // without this mixing, the sums of similar parts would often be equal
	return x ^ x>>29
}
