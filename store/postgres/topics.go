package postgres

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store/engine"
)

// Each topic has its own channel, so a process receives no notifications that concern only other processes.
const (
	notifyAll    = "SELECT pg_notify('" + topic.Channel + "','')"
	notifyTopics = "SELECT pg_notify(unnest(string_to_array(?,',')),'')"
	notifyPaced  = "SELECT " + pacedBroadcast
	notifyBoth   = notifyTopics + "," + pacedBroadcast // the server folds equal notifications into one

	// paced is the payload of a broadcast that is meant only for listeners without topics.
	paced          = "paced"
	pacedBroadcast = "pg_notify('" + topic.Channel + "','" + paced + "')"
)

// broadcastTimeout limits a broadcast that is sent in its own request, because Close waits for it.
const broadcastTimeout = time.Second

// narrow limits a notification at the end of stmts to the topics of ctx. If the write needs only the paced broadcast,
// and one is due, narrow appends it.
func (e *Engine) narrow(ctx context.Context, stmts []engine.Statement) []engine.Statement {
	if enginectx.BroadcastOnly.In(ctx) && !e.pacer.MayNarrow() {
		return append(slices.Clip(stmts), engine.Statement{SQL: notifyPaced})
	}
	last, topics := len(stmts)-1, enginectx.Topics(ctx, topic.Channel)
	if stmts[last].SQL != notifyAll || topics == nil {
		return stmts
	}
	sql := notifyBoth
	if e.pacer.MayNarrow() {
		sql = notifyTopics
	}
	channels := engine.Text(strings.Join(channelsOf(topics), ","))
	return append(slices.Clip(stmts[:last]), engine.Statement{SQL: sql, Args: []engine.Value{channels}})
}

// notified reports to the pacer which kind of notification a committed transaction has sent.
func (e *Engine) notified(ctx context.Context, stmts []engine.Statement) {
	switch last := stmts[len(stmts)-1].SQL; {
	case last == notifyAll, last == notifyBoth, last == notifyPaced:
		e.pacer.SawBroadcast()
	case last == notifyTopics, enginectx.BroadcastOnly.In(ctx):
		e.pacer.Narrowed(e.broadcast)
	}
}

// broadcast sends the paced broadcast in its own request. If that fails, listeners find the events by polling.
func (e *Engine) broadcast() {
	ctx, cancel := context.WithTimeout(context.Background(), broadcastTimeout)
	defer cancel()
	_ = e.do(ctx, "notify", 0, func(c *conn) *failure {
		_, f := e.runAfter(c, e.readSettings(true), []engine.Statement{{SQL: notifyPaced}}, engine.NotApplied)
		return f
	})
}

// subscribe listens to a channel and to its topics in ctx.
func (e *Engine) subscribe(ctx context.Context, c *conn, channel string) error {
	channels := append(channelsOf(enginectx.Topics(ctx, channel)), channel)
	_, err := c.pg.Exec(ctx, "LISTEN "+strings.Join(channels, ";LISTEN ")).ReadAll()
	return err
}

// await waits for a notification that should wake the listener of channel. A listener with topics skips paced
// broadcasts.
func (e *Engine) await(ctx context.Context, c *conn, channel string) error {
	for {
		if err := c.pg.WaitForNotification(ctx); err != nil || c.lastNotification.Channel != topic.Channel {
			return err
		}
		e.pacer.SawBroadcast()
		// Also return if half of the limit on received bytes is used up, so that the caller renews it.
		if c.lastNotification.Payload != paced || enginectx.Topics(ctx, channel) == nil || c.in.remaining.Load() < c.maxResponse/2 {
			return nil
		}
	}
}

func (c *conn) notification(_ *pgconn.PgConn, n *pgconn.Notification) { c.lastNotification = *n }

func channelsOf(topics []topic.Topic) []string {
	channels := make([]string, len(topics))
	for i, t := range topics {
		channels[i] = t.String()
	}
	return channels
}
