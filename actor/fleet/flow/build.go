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

// Another build may leave out a step or give a child another input. If the build that stored them does,
// the function depends on something outside its steps. This file tells the two apart. The header names the build that
// added the latest entries, by a checksum of the executable, so a difference within one build is no deployment.

// executable identifies this program by its file. If that cannot be read, each process counts as a build.
var executable = sync.OnceValue(func() string {
	path, _ := os.Executable()
	for _, path := range []string{"/proc/self/exe", path} { // the first outlasts a replacement of the file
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

var defined = struct {
	sync.Mutex
	times map[string]int
}{times: make(map[string]int)}

// newBuild identifies the code of a workflow. A process that defines one again may give it other code, as
// the test of a deployment does.
func newBuild(workflow string) string {
	defined.Lock()
	defer defined.Unlock()
	defined.times[workflow]++
	return executable() + "." + strconv.Itoa(defined.times[workflow])
}

// claimForThisBuild notes that this build adds the entries from here on.
func (m *machine) claimForThisBuild() {
	h := &m.header
	if h.Build != m.build {
		h.Build, h.BuildFrom = m.build, len(m.log.entries)
	}
	if h.OrderFrom == 0 {
		h.OrderFrom = len(m.log.entries)
		// Release 0.3 wrote last, and did not note that it lacked a marker.
		for _, marker := range m.log.markers {
			if isTrue(marker) {
				m.log.markMissed(marker)
			}
		}
	}
}

// isFromThisBuild reports whether this build has added an entry.
func (m *machine) isFromThisBuild(e *runlog.Entry) bool { return e.Place >= m.header.BuildFrom }

const outsideSteps = "the function depends on something that is not in its journal, such as the order of a map, a clock or a flag"

// digest hashes a JSON text. Down to a depth it ignores the order of lists, which may have been made from sets.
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
	x = (x ^ x>>32) * 0x9e3779b97f4a7c15 // or the sums of similar parts would often be equal
	return x ^ x>>29
}
