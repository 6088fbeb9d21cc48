package coordination

import (
	"errors"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"
)

func zone(t testing.TB, name string) *time.Location {
	t.Helper()
	loc, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return loc
}

func TestCronRunnerTakesAZoneAndRefusesAYearField(t *testing.T) {
	bubble(t, func(f *fixture) {
		var l logbook
		r, run := f.runner(f.p, l.options())
		const spec = "CRON_TZ=Europe/Berlin 1 1 * * ?"
		f.ok(r.Cron("zone", spec, l.job, JobOptions{}))
		f.ok(r.Cron("both", spec, l.job, JobOptions{Location: zone(t, "Europe/Berlin")}))
		err := r.Cron("other", spec, l.job, JobOptions{Location: time.UTC})
		if e, ok := errors.AsType[*CronError](err); !ok || e.Field != "time zone" || !errors.Is(err, ErrInvalid) {
			t.Errorf("two zones: %v", err)
		}
		for _, spec := range []string{"0 12 * * ? *", "0 12 ? * 2 *"} {
			err := r.Cron("year", spec, l.job, JobOptions{})
			if e, ok := errors.AsType[*CronError](err); !ok || !strings.Contains(e.Reason, "ambiguous") {
				t.Errorf("%s: %v", spec, err)
			}
		}
		f.ok(r.Cron("seconds", "0 0 12 * * ?", l.job, JobOptions{}))
		defer run()()
		after(2 * time.Minute) // from midnight in UTC
		if len(l.of("zone")) != 1 || len(l.of("both")) != 1 {
			t.Errorf("ran at %v and %v", l.of("zone"), l.of("both"))
		}
	})
}
