package flow

import (
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"io"
	"os"
	"strconv"
	"sync"

	"github.com/quorate/quorate/internal/ids"
	"github.com/quorate/quorate/internal/jsontext"
	"github.com/quorate/quorate/internal/runlog"
)

// Another build may leave out a step or give a child another input. If the build that stored them does,
// the function depends on something outside its steps. This file tells the two apart.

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

// claim notes that this build adds the entries from here on.
func (m *machine) claim() {
	h := &m.header
	if h.Build != m.build {
		h.Build, h.BuildFrom = m.build, len(m.log.entries)
	}
	if h.OrderFrom == 0 {
		h.OrderFrom = len(m.log.entries)
	}
}

// isOwn reports whether this build has added an entry.
func (m *machine) isOwn(e *runlog.Entry) bool { return e.Place >= m.header.BuildFrom }

// hasEffect reports whether an entry stands for something that was done or taken. A step that an operator
// has retried does not: the fix may be to go without it.
func hasEffect(e *runlog.Entry) bool {
	return e.Kind == runlog.Child || e.Kind == runlog.Step && !(e.Open() && e.Forgiven > 0) || e.Kind == runlog.Receive && e.State == runlog.Done
}

const outsideSteps = "the function depends on something that is not in its journal, such as the order of a map, a clock or a flag"

// checkEnd keeps a run from succeeding on another path than its own build has stored.
func (r *Run) checkEnd() {
	if r.dry || r.failure != nil || r.m.header.Failure != nil {
		return
	}
	var dropped *runlog.Entry // by a deployment
	for _, e := range r.m.log.entries[:r.lastUnreached()+1] {
		if !hasEffect(e) || r.declared[e.Name] != nil {
			continue
		} else if r.m.isOwn(e) {
			r.require(string(e.Kind), e.Name, fmt.Errorf("the build that stored it no longer comes to it: %s; fix the code, or terminate the run", outsideSteps))
		} else if dropped == nil {
			dropped = e
		}
	}
	for _, o := range r.trail {
		if dropped != nil && o.Skips > dropped.Place && hasEffect(o.Entry) && o.Place > dropped.Place {
			r.m.turn.Warn("a step may have been renamed without a marker", fmt.Errorf("the run has executed both %q, which the code lacks, and %q, which was added behind it", dropped.Name, o.Name))
			return
		}
	}
}

// checkInput parks a run that would take a child for another one.
func (r *Run) checkInput(o *operation, name string, input []byte) {
	if r.dry || o.isDetached {
		return
	}
	if o.digest = strconv.FormatUint(digest(name+"\x00", string(input), 8), 36); o.Digest == o.digest {
		return
	}
	log := r.m.log
	if o.Digest != "" && r.m.isOwn(o.Entry) {
		r.require("child", o.Name, fmt.Errorf("the build that started it now gives it another input: %s", outsideSteps))
	}
	if twin := log.digests[o.digest]; twin != nil && (o.Digest != "" || o.State == runlog.Waiting) {
		if now := r.declared[twin.Name]; now == nil || now.digest != o.digest {
			r.require("child", o.Name, fmt.Errorf("it now has the input of %q; put what tells them apart into the names, or use Run.Changed", twin.Name))
		}
	}
	if o.State == runlog.Waiting {
		o.Digest, log.digests[o.digest] = o.digest, o.Entry
	}
}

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
