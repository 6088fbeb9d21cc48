// Cluster runs three nodes of rqlite on this machine, to try things on.
//
//	make cluster
//
// It needs an rqlited on PATH, or its path in RQLITED. The nodes listen on loopback, and their data goes when they end.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/quorate/quorate/client/rqlited"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) > 1 {
		log.Fatal("cluster takes no arguments. It runs three nodes of rqlite until Ctrl-C, and prints their URL.")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	err := run(ctx, os.Stdin, os.Stdout)
	if errors.Is(err, rqlited.ErrNotFound) {
		log.Fatal("There is no rqlited on PATH or in RQLITED. Get one from https://github.com/rqlite/rqlite/releases.")
	}
	if err != nil && ctx.Err() == nil {
		log.Fatal(err)
	}
}

// run keeps a cluster until ctx ends, and kills its leader for each line of in.
func run(ctx context.Context, in io.Reader, out io.Writer) error {
	starting, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	binary, found := rqlited.Find()
	if !found {
		return rqlited.ErrNotFound
	}
	c, err := rqlited.Start(starting, rqlited.Options{Binary: binary})
	if err != nil {
		return err
	}
	defer c.Close()
	fmt.Fprintf(out, "URL=%s\n\nEnter kills the leader with SIGKILL, and restarts it after the election. Ctrl-C ends the nodes and removes their data.\n", strings.Join(c.URLs(), ","))

	entered := make(chan struct{}, 1)
	go func() {
		for lines := bufio.NewScanner(in); lines.Scan(); {
			entered <- struct{}{}
		}
	}()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-entered:
			if err := replaceLeader(ctx, c, out); err != nil {
				return err
			}
		}
	}
}

// replaceLeader kills the leader, and starts its node again once another one leads.
func replaceLeader(ctx context.Context, c *rqlited.Cluster, out io.Writer) error {
	old, err := c.Leader(ctx)
	if err != nil {
		return err
	}
	if err := c.Kill(old); err != nil {
		return err
	}
	fmt.Fprintln(out, "killed", c.URLs()[old])
	next, err := c.Leader(ctx)
	if err != nil {
		return err
	}
	if err := c.Restart(ctx, old); err != nil {
		return err
	}
	fmt.Fprintln(out, c.URLs()[next], "leads, and the killed node is back")
	return nil
}
