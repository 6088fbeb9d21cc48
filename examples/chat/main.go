// Chat is a support agent as a workflow. Its tokens are streamed to a page with a stop button, a human approves its refunds, and
// the conversation has no end. Kill it while it talks and start it again: the page goes on by itself.
//
//	go run ./examples/chat
package main

import (
	"context"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/sqlite"
)

//go:embed page.html
var page []byte

func main() {
	db := flag.String("db", "chat.db", "the SQLite `file`")
	listen := flag.String("listen", "localhost:8080", "the `address` of the page")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	f, err := fleet.Open(ctx, sqlite.File(*db))
	if err != nil {
		log.Fatal(err)
	}
	defer f.Close(context.Background())

	mux := http.NewServeMux()
	mux.Handle("/chats/", define(f, parrot, pay, everybody))
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) { w.Write(page) })
	server := &http.Server{Addr: *listen, Handler: mux, ReadHeaderTimeout: 10 * time.Second}
	defer server.Close()
	go func() {
		if err := server.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
			log.Fatal(err)
		}
	}()
	fmt.Printf("open http://%s and ask for a refund\n", *listen)
	err = f.Run(ctx) // until it is interrupted
	if ctx.Err() == nil {
		log.Fatal(err)
	}
}

// everybody stands in for the check that a user belongs to the chat's tenant, and may approve.
func everybody(*http.Request, string) bool { return true }

func pay(_ context.Context, key string, cents int) error {
	fmt.Printf("paying back %d cents with the key %s\n", cents, key)
	return nil
}

// parrot stands in for a language model.
func parrot(_ context.Context, history []Message, token func(string) error) (Message, error) {
	last, reply := history[len(history)-1], Message{Role: "agent"}
	switch {
	case last.Role == "tool":
		reply.Text = "I have heard back from my colleague: " + last.Text + ". Is there anything else that I can do for you?"
	case strings.Contains(last.Text, "refund"):
		reply.Text, reply.Refund = "I am sorry to hear that. I would like to pay back 1500 cents, and a colleague has to approve that first.", 1500
	default:
		reply.Text = "You said “" + last.Text + "”. I am only a parrot, but a durable one: stop my server while I talk, and I will say this again, once."
	}
	for _, word := range strings.SplitAfter(reply.Text, " ") {
		time.Sleep(100 * time.Millisecond)
		if err := token(word); err != nil {
			return Message{}, err
		}
	}
	return reply, nil
}
