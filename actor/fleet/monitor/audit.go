package monitor

import (
	"cmp"
	"net"
	"net/http"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/oncall"
)

// WithOperator names who sends a request, for the audit log of changes. By default, or if name returns
// "", that is the request's remote address.
func WithOperator(name func(*http.Request) string) Option {
	return func(o *options) { o.operator = name }
}

func (r *request) operator() string {
	if r.h.operator != nil {
		if name := r.h.operator(r.Request); name != "" {
			return name
		}
	}
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	return cmp.Or(host, r.RemoteAddr, "unknown")
}

// record adds a change to the audit log, and reports whether that has worked.
func (r *request) record(d *deed, t *target, changed int, outcome error) bool {
	what := []string{t.What}
	for _, filter := range t.Where {
		what = append(what, filter.Text+" "+strconv.Quote(filter.Value))
	}
	c := oncall.Change{Who: r.operator(), Via: "web UI", Action: d.Do, Target: strings.Join(what, ", "), Executions: t.executions, Changed: changed}
	err := oncall.Record(r.Context(), r.h.fleet.Store().Sync(), c, outcome)
	if err != nil {
		r.h.log.Error("monitor: a change may be missing from the audit log", "who", c.Who, "action", c.Action, "target", c.Target, "error", err)
	}
	return err == nil
}

// changed counts n only if all have surely changed.
func changed(n int, err error) (int, error) {
	if err != nil {
		return 0, err
	}
	return n, nil
}
