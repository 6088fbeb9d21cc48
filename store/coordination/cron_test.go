package coordination

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func zone(t testing.TB, name string) *time.Location {
	t.Helper()
	loc, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return loc
}

func TestCronRunnerTakesAZoneAndWarnsOfAYearField(t *testing.T) {
	bubble(t, func(f *fixture) {
		var l logbook
		var log testkit.Buffer
		r, run := f.runner(f.provider(WithLogger(slog.New(slog.NewTextHandler(&log, nil)))), l.options())
		const spec = "CRON_TZ=Europe/Berlin 1 1 * * ?"
		f.ok(r.Cron("zone", spec, l.job, JobOptions{}))
		f.ok(r.Cron("both", spec, l.job, JobOptions{Location: zone(t, "Europe/Berlin")}))
		err := r.Cron("other", spec, l.job, JobOptions{Location: time.UTC})
		if e, ok := errors.AsType[*CronError](err); !ok || e.Field != "time zone" || !errors.Is(err, ErrInvalid) {
			t.Errorf("two zones: %v", err)
		}
		f.ok(r.Cron("year", "0 12 * * ? *", l.job, JobOptions{}))
		if text := log.String(); strings.Count(text, "\n") != 1 || !strings.Contains(text, "job=year") {
			t.Errorf("logged %q", text)
		}
		defer run()()
		after(2 * time.Minute) // from midnight in UTC
		if len(l.of("zone")) != 1 || len(l.of("both")) != 1 {
			t.Errorf("ran at %v and %v", l.of("zone"), l.of("both"))
		}
	})
}
