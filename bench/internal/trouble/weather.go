package trouble

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/pgcluster"
)

// Weather is a fault of links, disks or primaries. All but a real full disk need no rights: the connections pass through
// a relay on loopback, which makes its own sockets drop their packets.
type Weather string

// The kinds, in the order in which they strike.
const (
	Torn       Weather = "torn"       // a link fails when half of a commit has arrived
	Dropped    Weather = "dropped"    // all packets of the open connections vanish
	Full       Weather = "full"       // the disk is full
	OldPrimary Weather = "oldprimary" // after a failover the old primary stays alive, and is within reach again
)

var allWeather = []Weather{Torn, Dropped, Full, OldPrimary}

// ParseWeather reads a list with commas.
func ParseWeather(list string) ([]Weather, error) {
	names := strings.Split(list, ",")
	for _, name := range names {
		if !slices.Contains(allWeather, Weather(name)) {
			return nil, fmt.Errorf("want some of %v, with commas", allWeather)
		}
	}
	return slices.DeleteFunc(slices.Clone(allWeather), func(kind Weather) bool { return !slices.Contains(names, string(kind)) }), nil
}

// Fault is the name under which a report counts it.
func (kind Weather) Fault() string { return "weather: " + string(kind) }

// quickProbes let both ends give up a silent connection after about one lease of a run, as their defaults do for the
// default lease. PgBouncer keeps the settings that the manual advises, so it takes about 11 s.
const quickProbes = "&keepalives_idle=1&keepalives_interval=1&keepalives_count=2&tcp_user_timeout=3000"

// addRelays puts a relay in front of each address, and returns the URL of them all.
func (s *servers) addRelays(addrs ...string) (string, error) {
	var hosts []string
	for _, addr := range addrs {
		relay, err := pgcluster.StartProxy(addr)
		if err != nil {
			return "", err
		}
		s.relays, hosts = append(s.relays, relay), append(hosts, relay.Addr)
	}
	return s.primary.URLAt(strings.Join(hosts, ",")) + quickProbes, nil
}

// bringWeather lets one kind after the other strike until ctx ends. Each gets at least one turn, however slow the machine is.
func (w *Workers) bringWeather(ctx context.Context) error {
	lasting, rng := context.WithoutCancel(ctx), w.Rand(5)
	for turn := 0; turn < len(w.Weather) || ctx.Err() == nil; turn++ {
		retry.Sleep(ctx, Between(rng, w.Lease/2, w.Lease))
		kind := w.Weather[turn%len(w.Weather)]
		hasStruck, err := w.strike(lasting, kind, rng)
		if err != nil {
			return fmt.Errorf("%s: %w", kind.Fault(), err)
		}
		if hasStruck {
			w.Report.Fault(w.Progress, kind.Fault(), nil)
		}
		w.countLateTear()
	}
	return nil
}

// countLateTear is for a tear that has met no commit in its own turn. It stays planned, and strikes in a later one.
func (w *Workers) countLateTear() {
	select {
	case err := <-w.tear:
		if err == nil {
			w.Report.Fault(w.Progress, Torn.Fault(), nil)
		}
	default:
	}
}

func (w *Workers) strike(ctx context.Context, kind Weather, rng *rand.Rand) (hasStruck bool, _ error) {
	s := w.Database.servers
	switch {
	case kind == Torn:
		w.tear = s.relays[0].Tear(w.TearAt)
		select {
		case err := <-w.tear:
			return err == nil, nil // its process may have been killed just then
		case <-time.After(3 * w.Lease):
			return false, nil
		}
	case kind == Dropped:
		_ = s.relays[0].Forget() // it fails for connections that are just closing
		return true, nil
	case kind == Full && s == nil:
		return true, w.Database.fillDisk(ctx, Between(rng, w.Lease, 3*w.Lease))
	case kind == Full:
		return s.refuseWrites(ctx, Between(rng, w.Lease, 2*w.Lease))
	}
	return true, s.keepOldPrimary(ctx, w.Lease)
}

// A real full disk needs a mount, and PostgreSQL does not run as the root of a user namespace. So a trigger raises the
// server's own error. Sequences hold its switch and its count, since no rollback or lock touches them.
const fullDiskTrigger = `CREATE SEQUENCE chaos_is_full MINVALUE 0; CREATE SEQUENCE chaos_refusals;
CREATE FUNCTION chaos_full() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
	IF (SELECT last_value FROM chaos_is_full)=1 THEN
		RAISE disk_full USING MESSAGE='could not extend file: No space left on device', DETAIL=nextval('chaos_refusals');
	END IF;
	RETURN NEW;
END$$;
CREATE TRIGGER chaos_full BEFORE INSERT OR UPDATE ON executions FOR EACH ROW EXECUTE FUNCTION chaos_full();
CREATE TRIGGER chaos_full BEFORE INSERT OR UPDATE ON quorate_inbox FOR EACH ROW EXECUTE FUNCTION chaos_full()`

// PrepareWeather comes after Quorate's tables were made, and before the workers start.
func (w *Workers) PrepareWeather(ctx context.Context) (err error) {
	if s := w.Database.servers; s != nil && slices.Contains(w.Weather, Full) {
		_, err = s.primary.Query(ctx, fullDiskTrigger)
	}
	return err
}

// refuseWrites lets the disk seem full for a while, and reports whether a write has met that.
func (s *servers) refuseWrites(ctx context.Context, d time.Duration) (bool, error) {
	before, err := s.primary.Query(ctx, "SELECT setval('chaos_is_full',1); SELECT nextval('chaos_refusals')")
	if err != nil {
		return false, err
	}
	retry.Sleep(ctx, d)
	hasRefused, err := s.primary.Query(ctx, "SELECT setval('chaos_is_full',0); SELECT last_value>"+before+" FROM chaos_refusals")
	return hasRefused == "t", err
}

// keepOldPrimary fails over, and then makes the old primary the only server that takes connections for a moment.
// In the end a new standby takes its place.
func (s *servers) keepOldPrimary(ctx context.Context, lease time.Duration) (err error) {
	old, toOld, toNew := s.primary, s.relays[0], s.relays[1]
	s.standby.Replication.Cut()
	toOld.Cut()
	if err := s.standby.Promote(ctx); err != nil {
		return err
	}
	s.primary, s.standby, s.relays = s.standby, nil, []*pgcluster.Proxy{toNew, toOld}
	retry.Sleep(ctx, lease/2)
	toOld.Restore()
	toNew.Cut()
	retry.Sleep(ctx, lease/2)
	toNew.Restore()
	retry.Sleep(ctx, lease)
	closed := old.Close()
	if s.standby, err = s.primary.StartStandby(ctx, pgcluster.Synchronous); err == nil {
		toOld.Redirect(s.standby.Addr)
	}
	return errors.Join(closed, err)
}
