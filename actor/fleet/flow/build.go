package flow

import (
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"io"
	"os"
	"strconv"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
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

// claim notes that this build adds the entries from here on.
func (m *machine) claim() {
	h := &m.header
	if h.Build != m.build {
		h.Build, h.BuildFrom = m.build, len(m.log.entries)
	}
	if h.OrderFrom == 0 {
		h.OrderFrom = len(m.log.entries)
		// Release 0.3 has written last, which does not note that it has lacked a marker.
		for _, marker := range m.log.markers {
			if isTrue(marker) {
				m.log.miss(marker)
			}
		}
	}
}

// isOwn reports whether this build has added an entry.
func (m *machine) isOwn(e *runlog.Entry) bool { return e.Place >= m.header.BuildFrom }

// hasEffect reports whether an entry stands for something that was done or taken. A step that an operator
// has retried does not: the fix may be to go without it.
func hasEffect(e *runlog.Entry) bool {
	switch e.Kind {
	case runlog.Receive, runlog.Answer, runlog.Exec, runlog.Publish:
		return e.State == runlog.Done
	}
	retriedByOperator := e.Open() && e.Forgiven > 0
	return isRequest(e) || e.Kind == runlog.Step && !retriedByOperator
}

const outsideSteps = "the function depends on something that is not in its journal, such as the order of a map, a clock or a flag"

// checkEnd keeps a run from succeeding on another path than its own build has stored, or without a step of Finally.
func (r *Run) checkEnd() {
	if r.dry || r.failure != nil || r.m.header.Failure != nil {
		return
	}
	var dropped *runlog.Entry // by a deployment
	for _, e := range r.m.log.entries[:r.lastUnreached()+1] {
		owesFinally := e.Final && e.Open() && e.Forgiven == 0
		if owesFinally && r.declared[e.Name] == nil {
			r.abort(errLacksFinally(e))
		}
		if !hasEffect(e) || r.declared[e.Name] != nil {
			continue
		} else if r.m.isOwn(e) {
			r.require(string(e.Kind), e.Name, fmt.Errorf("the build that stored it no longer comes to it: %s; fix the code, or terminate the run", outsideSteps))
		} else if dropped == nil {
			dropped = e
		}
	}
	for _, o := range r.trail {
		addedBehind := dropped != nil && o.Skips > dropped.Place && o.Place > dropped.Place
		if addedBehind && hasEffect(o.Entry) {
			r.m.turn.Worker.Warn("a step may have been renamed without a marker", fmt.Errorf("the run has executed both %q, which the code lacks, and %q, which was added behind it", dropped.Name, o.Name))
			return
		}
	}
}

func errLacksFinally(e *runlog.Entry) error {
	return fmt.Errorf("%w: it has %q from Run.Finally, which this code does not come to; to drop that step, give it an empty function", turn.ErrOtherCode, e.Name)
}

// checkInput parks a run that would take a child for another one. An input that merely differs from the stored
// one is no reason: it may hold a time or a random number, and the child has got the first.
func (r *Run) checkInput(o *operation, name string, input []byte) {
	collected := r.scout.collects() && r.enter()
	if !collected && (r.dry || o.isDetached) {
		return
	}
	o.digest = strconv.FormatUint(digest(name+"\x00", string(input), 8), 36)
	if collected {
		r.scout.inputs[o.digest] = true
		return
	} else if o.Digest == o.digest {
		return
	}
	const cure = "put what tells them apart into the names, make what is random in a step, or use Run.Changed"
	switch twin := r.m.log.digests[o.digest]; {
	case o.Digest == "" && o.State != runlog.Waiting: // release 0.3 has started it
	case twin != nil && !r.sharesInput(o, twin):
		r.require(string(o.Kind), o.Name, fmt.Errorf("it now has the input of %q; %s", twin.Name, cure))
	case o.Digest == "":
	case r.lookAtInputs().scout.inputs[o.Digest] && r.lookAtInputs().scout.inputs[o.digest]:
		r.require(string(o.Kind), o.Name, fmt.Errorf("its input now goes to another %s of that name; %s", o.Kind, cure))
	case r.m.isOwn(o.Entry):
		r.m.turn.Worker.Warn("a replay gives a child another input than it was started with", fmt.Errorf("child %q: %s", o.Name, outsideSteps))
	}
	if o.State == runlog.Waiting {
		o.Digest, r.m.log.digests[o.digest] = o.digest, o.Entry
	}
}

// sharesInput reports whether the code gives two children the same input, such as today's date.
func (r *Run) sharesInput(o *operation, twin *runlog.Entry) bool {
	if now := r.declared[twin.Name]; now != nil {
		return now.digest == o.digest
	}
	ahead := r.lookAtInputs().declared
	return ahead[o.Name] != nil && ahead[twin.Name] != nil && ahead[o.Name].digest == ahead[twin.Name].digest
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
