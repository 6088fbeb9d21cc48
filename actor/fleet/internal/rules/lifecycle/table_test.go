package lifecycle

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

var inputNames = [inputs]string{
	Creating: "an event that may create it", Ordinary: "another event", CancelledEvent: "an event cancelled with an earlier run",
	ChildStart: "its start as a child", Claim: "the start of another child at its id", Timer: "a timer", ChildEnd: "the end of a child", CancelRequest: "a request to cancel",
	Wake: "a wake-up", Parking: "an event is parked that halts", Terminate: "`Terminate`", Suspend: "`Suspend`",
	Resume: "`Resume`", Delete: "`ActionDelete`",
}

func TestDocsShowTheTable(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile("../../../../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	page, want := read("actor/fleet/internal/rules/lifecycle/table.md"), "| input |"
	for p := range record.Phases {
		want += fmt.Sprintf(" %v |", p)
	}
	want += "\n" + strings.Repeat("|---", int(record.Phases)+1) + "|\n"
	for in, row := range table {
		want += "| " + inputNames[in] + " |"
		for p, v := range row {
			want += " " + string(v) + " |"
			if !strings.Contains(page, "\n| "+string(v)+" | ") {
				t.Errorf("table.md does not explain %q, the verdict on %s when %v", v, inputNames[in], record.Phase(p))
			}
		}
		want += "\n"
	}
	if !strings.Contains(page, "\n\n"+want+"\n") {
		t.Errorf("table.md lacks this table:\n%s", want)
	}
	_, section, _ := strings.Cut(read("docs/handlers.md"), "## The life of an execution")
	if parts := strings.Split(section, "```"); len(parts) < 3 || !strings.Contains(read("DESIGN.md"), parts[1]) {
		t.Error("DESIGN.md and docs/handlers.md do not have the same picture")
	}
}

// What comes before the table, or chooses its row and column.
func TestDecide(t *testing.T) {
	running := func(*store.Execution) {}
	halted := haltedBy(event("pay", 1))
	cancelled := cancelledUpTo(5)
	r := Rules{Name: "d", Reuse: true, CreatedBy: []string{"open"}, Knows: func(kind string) bool { return kind != "new" }}
	for _, c := range []struct {
		name  string
		phase func(*store.Execution)
		first bool
		e     *store.InboxEntry
		want  Verdict
	}{
		{"a known kind that does not create", running, true, event("pay", 1), Stray},
		{"an unknown kind", running, true, event("new", 1), Handle},
		{"a timer", running, false, event("timer:due", 1, named), Handle},
		{"a timer that an earlier step of the commit has stopped", running, false, event("timer:off", 1, named), Ignore},
		{"an event of a suspended execution", record.Suspend, false, event("pay", 1), Wait},
		{"a replayed one", record.Suspend, false, event("pay", 1, urgent), Handle},
		{"a replayed one before the first", record.Suspend, true, event("pay", 1, urgent), Stray},
		{"Cancel of a suspended execution", record.Suspend, false, event(record.CancelKind, 1, urgent), Cancel},
		{"the event that has halted it", halted, false, event("pay", 1), Handle},
		{"one behind that", halted, false, event("pay", 2), Wait},
		{"another definition's execution", foreign, false, event("open", 1), Foreign},
		{"a wake-up for that", foreign, false, event(record.WakeKind, 1), Ignore},
		{"a broken event", running, false, event("", 1, func(e *store.InboxEntry) { e.Err = store.ErrInvalidData }), Unreadable},
		{"a start from before the cancellation", cancelled, false, event("open", 5), Ignore},
		{"a start after it", cancelled, false, event("open", 6), Restart},
		{"another event after it", cancelled, false, event("pay", 6), Stray},
	} {
		x := record.New("d", "x")
		x.Version = 1
		c.phase(x)
		got := Restart
		if !r.Restarts(x, c.e) {
			got = r.Decide(x, c.first, []string{"off"}, c.e)
		}
		if got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}
