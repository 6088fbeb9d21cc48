//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// showcase is a day in the life of a shop. Its past is played in fake time, which only a test can do.
type showcase struct {
	t    *testing.T
	file string
	// isPresent tells that the past is over, and with it the trouble at one mail server.
	isPresent bool

	mu     sync.Mutex
	random *rand.Rand
	orders int
}

type (
	letter struct {
		To       string `json:"to"`
		Template string `json:"template"`
		Order    int    `json:"order,omitempty"`
	}
	photo struct {
		Path  string `json:"path"`
		Width int    `json:"width"`
	}
	hook struct {
		Event string `json:"event"`
		Order int    `json:"order"`
	}
	purchase struct {
		Customer string `json:"customer"`
		Items    int    `json:"items"`
		Cents    int    `json:"cents"`
	}
	parcel struct {
		Warehouse string `json:"warehouse"`
	}
	report struct {
		Month  string `json:"month"`
		Format string `json:"format"`
	}
)

// shop is a process of it.
type shop struct {
	*showcase
	*fleet.Fleet
	stop func()
}

func (c *showcase) intN(n int) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.random.IntN(n)
}

func (c *showcase) oneOf(words string) string {
	all := strings.Fields(words)
	return all[c.intN(len(all))]
}

// work takes about so long.
func (c *showcase) work(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d * time.Duration(70+c.intN(60)) / 100):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// source hides that the engine can watch its file. A goroutine that waits for the system would keep fake time from passing.
func (c *showcase) source(ctx context.Context) (engine.Engine, error) {
	eng, err := sqlite.File(c.file)(ctx)
	if err != nil {
		return nil, err
	}
	return struct{ engine.Transactor }{eng.(engine.Transactor)}, nil
}

func (c *showcase) open() *shop {
	f, err := fleet.Open(c.t.Context(), c.source, fleet.WithLogger(slog.New(slog.DiscardHandler)), fleet.WithGrace(time.Second))
	if err != nil {
		c.t.Fatal(err)
	}
	s := &shop{showcase: c, Fleet: f}
	s.defineJobs()
	s.defineWorkflows()
	s.defineReturns()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = f.Run(context.Background()) // until Close
	}()
	s.stop = func() {
		if err := f.Close(context.Background()); err != nil {
			c.t.Error(err)
		}
		<-ended
	}
	return s
}

func (s *shop) defineJobs() {
	fleet.Job(s.Fleet, "mail", func(ctx context.Context, l letter) (string, error) {
		if strings.HasSuffix(l.To, "@oldmail.example") && !s.isPresent {
			return "", fleet.Permanent(errors.New("smtp: 552 mailbox is over its quota"))
		}
		if strings.HasSuffix(l.To, ".invalid") {
			return "", fleet.Permanent(errors.New("smtp: 550 no such domain"))
		}
		return fmt.Sprintf("msg-%06d", s.intN(1e6)), s.work(ctx, 240*time.Millisecond)
	}, fleet.WithLimit(fleet.Limit{Name: "smtp", Running: 4}))
	fleet.Job(s.Fleet, "thumbnail", func(ctx context.Context, p photo) (photo, error) {
		if strings.HasSuffix(p.Path, ".heic") {
			return p, errors.New("storage: read timed out after 30s")
		}
		return photo{"thumbs/" + filepath.Base(p.Path), p.Width}, s.work(ctx, 1500*time.Millisecond)
	}, fleet.WithRetryPause(2*time.Minute))
	fleet.Job(s.Fleet, "webhook", func(ctx context.Context, h hook) (int, error) {
		if err := s.work(ctx, 400*time.Millisecond); err != nil || h.Order%13 != 0 || s.isPresent {
			return http.StatusOK, err
		}
		return 0, errors.New("POST https://hooks.partner.example/orders: status 503")
	}, fleet.WithHistory(8), fleet.WithoutParking(), fleet.WithMaxAttempts(3))
	fleet.Job(s.Fleet, "export", func(ctx context.Context, _ report) (int, error) {
		return 48_213, s.work(ctx, 20*time.Minute)
	}, fleet.WithTimeout(time.Hour))
	fleet.Periodic(s.Fleet, "sync-prices", "*/10 * * * *", func(ctx context.Context, _ time.Time) error { return s.work(ctx, time.Second) })
	fleet.Periodic(s.Fleet, "close-books", "0 3 * * *", func(ctx context.Context, _ time.Time) error { return s.work(ctx, time.Second) })
}

func (s *shop) defineWorkflows() {
	step := func(r *flow.Run, name string, d time.Duration) error {
		_, err := flow.Do(r, name, func(ctx context.Context, _ string) (string, error) { return "ok", s.work(ctx, d) })
		return err
	}
	label := fleet.Job(s.Fleet, "print-label", func(ctx context.Context, _ parcel) (string, error) {
		return fmt.Sprintf("JD%08d", s.intN(1e8)), s.work(ctx, 600*time.Millisecond)
	})
	ship := flow.Define(s.Fleet, "shipment", func(r *flow.Run, p parcel) (string, error) {
		if err := step(r, "pick", 800*time.Millisecond); err != nil {
			return "", err
		}
		return flow.Spawn(r, "label", label, p).Await()
	})
	flow.Define(s.Fleet, "signup", func(r *flow.Run, l letter) (string, error) {
		_, err := flow.Do(r, "add to newsletter", func(ctx context.Context, _ string) (string, error) {
			if l.Template == "newsletter" {
				return "", errors.New("mailing list: status 429")
			}
			return "declined", s.work(ctx, 300*time.Millisecond)
		}, fleet.WithRetryPause(10*time.Minute))
		if err != nil {
			return "", err
		}
		return flow.Expect(r, flow.Message[string]("address confirmed")).Await()
	})
	flow.Define(s.Fleet, "checkout", func(r *flow.Run, p purchase) (parcels []string, err error) {
		r.Label("customer", p.Customer)
		if err := step(r, "reserve stock", 500*time.Millisecond); err != nil {
			return nil, err
		}
		if err := step(r, "check for fraud", 5*time.Second); err != nil {
			return nil, err
		}
		if err := step(r, "charge card", 1200*time.Millisecond); err != nil {
			return nil, err
		}
		if parcels, err = flow.All(flow.Spawn(r, "ship", ship, parcel{"Leipzig"}), flow.Spawn(r, "ship", ship, parcel{"Lyon"})); err != nil {
			return nil, err
		}
		if err := step(r, "send receipt", 400*time.Millisecond); err != nil {
			return nil, err
		}
		if err := flow.Sleep(r, "until delivered", 6*time.Hour); err != nil {
			return nil, err
		}
		if err := step(r, "ask for a review", 600*time.Millisecond); err != nil {
			return nil, err
		}
		return parcels, step(r, "award points", 300*time.Millisecond)
	})
}

// defineReturns defines handlers with a timeline. The first refund fails twice.
func (s *shop) defineReturns() {
	returns := fleet.Define[parcel](s.Fleet, "return-order", fleet.WithTracePayloads())
	fleet.On(returns, "requested", func(ctx context.Context, step *fleet.Step[parcel], p parcel) error {
		step.State = p
		step.After("expire", 14*24*time.Hour)
		return s.work(ctx, 250*time.Millisecond)
	})
	fleet.On(returns, "arrived", func(ctx context.Context, step *fleet.Step[parcel], _ struct{}) error {
		step.Stop("expire")
		step.Send("mail", "mail/return-1001", fleet.Start, letter{"gus@example.org", "return-arrived", 1001})
		return s.work(ctx, 400*time.Millisecond)
	})
	var refunds atomic.Int32
	fleet.On(returns, "approved", func(ctx context.Context, step *fleet.Step[parcel], _ struct{}) error {
		if refunds.Add(1) <= 2 {
			return errors.New("payment gateway: status 503")
		}
		step.Finish("refunded")
		return s.work(ctx, 900*time.Millisecond)
	})
}

// takeBack plays a return.
func (s *shop) takeBack(id string) {
	for _, event := range []struct {
		kind string
		data any
	}{{"requested", parcel{"Leipzig"}}, {"arrived", nil}, {"approved", nil}} {
		if _, err := s.Send(s.t.Context(), "return-order", id, event.kind, event.data).Await(s.t.Context()); err != nil {
			s.t.Error(err)
		}
		time.Sleep(5 * time.Second)
	}
}

func (s *shop) send(definition, id string, input any, opts ...fleet.SendOption) {
	if _, err := s.Send(s.t.Context(), definition, id, fleet.Start, input, opts...).Await(s.t.Context()); err != nil && s.t.Context().Err() == nil {
		s.t.Error(err)
	}
}

// sell sends what one visitor brings about.
func (s *shop) sell() {
	s.orders++
	order, customer := 1000+s.orders, s.oneOf("bea carl dana emil fay gus hana ivo june kai lena mo")
	address := customer + "@" + s.oneOf("example.com example.org example.net")
	switch s.orders % 12 {
	case 1:
		s.send("checkout", fmt.Sprint("order/", order), purchase{customer, 1 + s.intN(4), 990 + 100*s.intN(200)})
	case 2, 5, 9:
		s.send("thumbnail", fleet.NewID(), photo{fmt.Sprintf("uploads/%s/IMG_%d.jpg", customer, 2000+s.intN(7000)), 640})
	case 3, 7:
		s.send("webhook", "endpoint/"+s.oneOf("acme globex"), hook{s.oneOf("order.paid order.shipped"), order})
	default:
		s.send("mail", fleet.NewID(), letter{address, s.oneOf("receipt receipt shipped welcome"), order})
	}
}

// sendOneOfEach puts jobs in several states at the top of the list.
func (s *shop) sendOneOfEach() {
	s.send("webhook", "endpoint/acme", hook{"order.paid", 2141})
	s.send("mail", fleet.NewID(), letter{"emil@exmaple.invalid", "receipt", 2141})
	s.send("mail", fleet.NewID(), letter{To: "dana@example.org", Template: "reminder"}, fleet.At(time.Now().Add(4*time.Hour)))
	s.send("thumbnail", fleet.NewID(), photo{"uploads/fay/IMG_5120.heic", 640})
	s.send("mail", fleet.NewID(), letter{"hana@example.com", "welcome", 0})
}

// playPast plays a minute of some hours of the last day, and then the last minutes before a time.
func (c *showcase) playPast(end time.Time, hours []int, minutes int) {
	for i, ago := range hours {
		time.Sleep(time.Until(end.Add(-time.Duration(ago) * time.Hour)))
		shop := c.open()
		if i == 0 {
			for _, name := range []string{"ann", "ben", "cleo"} {
				shop.send("mail", fleet.NewID(), letter{To: name + "@oldmail.example", Template: "invoice"})
			}
		}
		if i == 1 {
			shop.takeBack("return/1001")
		}
		for range 12 + c.intN(36) {
			shop.sell()
			time.Sleep(time.Second)
		}
		time.Sleep(20 * time.Second)
		shop.stop()
	}
	time.Sleep(time.Until(end.Add(-time.Duration(minutes) * time.Minute)))
	shop := c.open()
	defer shop.stop()
	for left := minutes; left > 0; left-- {
		visitors := 8 + int(4*math.Sin(float64(left)/7)) + c.intN(4)
		for range visitors {
			shop.sell()
			time.Sleep(time.Minute / time.Duration(visitors))
		}
		if left%3 == 0 {
			shop.send("signup", fmt.Sprint("signup/", 500-left), letter{To: fmt.Sprintf("guest%d@example.net", left), Template: c.oneOf("welcome welcome welcome newsletter")})
		}
		if left%7 == 1 {
			shop.send("thumbnail", fleet.NewID(), photo{fmt.Sprintf("uploads/june/IMG_%d.heic", 4100+left), 640})
			shop.send("mail", fleet.NewID(), letter{To: "kai@example.org", Template: "reminder"}, fleet.At(end.Add(3*time.Hour)))
		}
	}
	time.Sleep(15 * time.Second) // for the last work
}

// newShowcase plays the past, and returns a process in the present with its page.
func newShowcase(t *testing.T, hours []int, minutes int) (*shop, http.Handler) {
	c := &showcase{t: t, file: filepath.Join(t.TempDir(), "shop.db"), random: rand.New(rand.NewPCG(1, 2))}
	now := time.Now()
	faketime.Test(t, func(inner *testing.T) {
		c.t = inner
		c.playPast(now.Add(-20*time.Second), hours, minutes)
	})
	c.t, c.isPresent = t, true
	s := c.open()
	t.Cleanup(s.stop)
	s.send("export", "export/ledger", report{"2026-11", "csv"})
	page, err := monitor.New(s.Fleet, monitor.WithAccess(func(r *http.Request) monitor.Access {
		if monitor.OnLoopback(r) {
			return monitor.Change
		}
		return monitor.None
	}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { page.Close() })
	return s, page
}
