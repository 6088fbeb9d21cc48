//go:build extra

package monitor_test

import (
	"bytes"
	"cmp"
	"context"
	"flag"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"maps"
	"net/http/httptest"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

var (
	serve    = flag.Bool("serve", false, "let TestShowcase serve the page until it is interrupted")
	pictures = flag.String("pictures", "", "let TestShowcase write the manual's pictures into this folder")
	gallery  = flag.String("gallery", "", "let TestShowcase write each view into this folder: light, dark and on a phone")
)

// TestShowcase is what make web-ui runs.
func TestShowcase(t *testing.T) {
	if !*serve && *pictures+*gallery == "" {
		t.Skip("it needs -serve, -pictures or -gallery")
	}
	fmt.Println("Playing a day of a shop…")
	s, page := newShowcase(t, []int{26, 23, 22, 20, 17, 14, 12, 11, 9, 8, 6, 5, 4, 3, 2}, 60)
	server := httptest.NewServer(page)
	defer server.Close()
	t.Run("pictures", func(t *testing.T) {
		if *pictures+*gallery == "" {
			return
		}
		b := browse(t)
		b.open(server.URL + "?view=workers")
		b.await("export/ledger")
		s.sendOneOfEach()
		b.open(server.URL + "?view=list")
		b.await("no such domain")
		if *pictures != "" {
			b.takeManual(server.URL)
		}
		if *gallery != "" {
			b.takeGallery(server.URL)
		}
	})
	if *serve {
		fmt.Println("The web UI is at", server.URL, "until you press Ctrl-C.")
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
		defer stop()
		for s.work(ctx, 4*time.Second) == nil {
			s.sell()
		}
	}
}

const firstOrder = "?id=order/1001"

func (b *tab) takeManual(site string) {
	for _, p := range []struct {
		name, view string
		height     int
	}{
		{"monitor", "?view=list", 700}, {"run", firstOrder, 1020}, {"overview", "?", 760},
		{"steps", "?view=steps", 620}, {"timeline", "?id=return/1001", 590},
	} {
		b.emulate("light", 1100, p.height)
		b.open(site + p.view)
		b.photograph(filepath.Join(*pictures, p.name+".png"))
	}
}

func (b *tab) takeGallery(site string) {
	first := func(view string) string {
		b.open(site + view)
		return fmt.Sprint(b.js(`document.querySelector("tbody a").getAttribute("href")`))
	}
	views := map[string]string{
		"overview": "?", "list": "?view=list", "search": "?view=list&q=oldmail", "run": firstOrder, "history": "?id=endpoint/acme",
		"retrying": first("?view=list&state=retrying"), "running": "?id=export/ledger",
	}
	for _, name := range []string{"workers", "schedules", "jobs", "steps", "events", "executions", "limits", "audit"} {
		views[name] = "?view=" + name
	}
	for name, view := range views {
		b.open(site + view)
		for _, mode := range []struct {
			name, scheme string
			width        int
		}{{"light", "light", 1200}, {"dark", "dark", 1200}, {"phone", "light", 375}} {
			b.emulate(mode.scheme, mode.width, 1100)
			b.photograph(filepath.Join(*gallery, name+"-"+mode.name+".png"))
		}
	}
}

func (b *tab) emulate(scheme string, width, height int) {
	b.do("Emulation.setScrollbarsHidden", map[string]any{"hidden": true}, nil)
	b.do("Emulation.setEmulatedMedia", map[string]any{"features": []map[string]string{{"name": "prefers-color-scheme", "value": scheme}}}, nil)
	b.do("Emulation.setDeviceMetricsOverride", map[string]any{"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 500}, nil)
}

// photograph writes what the window shows. A palette makes the file much smaller.
func (b *tab) photograph(path string) {
	var shot struct{ Data []byte }
	b.do("Page.captureScreenshot", nil, &shot)
	whole, err := png.Decode(bytes.NewReader(shot.Data))
	if err != nil {
		b.t.Fatal(err)
	}
	area, uses := whole.Bounds(), make(map[color.Color]int)
	for y := range area.Dy() {
		for x := range area.Dx() {
			uses[whole.At(x, y)]++
		}
	}
	colours := slices.SortedFunc(maps.Keys(uses), func(a, b color.Color) int { return cmp.Compare(uses[b], uses[a]) })
	small := image.NewPaletted(area, paletteOf(colours))
	draw.Draw(small, area, whole, image.Point{}, draw.Src)
	var file bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&file, small); err != nil {
		b.t.Fatal(err)
	}
	if err := os.WriteFile(path, file.Bytes(), 0o644); err != nil {
		b.t.Fatal(err)
	}
}

// paletteOf takes the most frequent colours, and then those unlike any that it has. Otherwise the greys of letters would fill it.
func paletteOf(byFrequency []color.Color) (palette color.Palette) {
	const frequent, unlike = 100, 24 << 8
	for _, c := range byFrequency {
		if len(palette) == 256 {
			break
		}
		if len(palette) < frequent || distance(c, palette.Convert(c)) > unlike {
			palette = append(palette, c)
		}
	}
	return palette
}

func distance(a, b color.Color) uint32 {
	apart := func(x, y uint32) uint32 { return max(x, y) - min(x, y) }
	r1, g1, b1, _ := a.RGBA()
	r2, g2, b2, _ := b.RGBA()
	return max(apart(r1, r2), apart(g1, g2), apart(b1, b2))
}
