//go:build restate

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/cenkalti/backoff/v4"
	restate "github.com/restatedev/sdk-go"
	restateserver "github.com/restatedev/sdk-go/server"

	"github.com/quorate/quorate/bench/internal/database"
)

func init() {
	entries = append(entries,
		&entry{"restate", "restate", peer, steps{256, restateSettings{}}},
		&entry{"restate", "restate", peer, calls{256, restateSettings{}}},
	)
	servers["restate"] = server{
		variable: "RESTATE_SERVER",
		about:    "one node with its log synced, one partition, batches of 256 commands, no metrics",
		unfair: "Restate is built for more cores than it shares here with its callers, and pays for HTTP twice. " +
			"Its callers are always remote: set it beside quorate-remote.",
		prepare: prepareRestate,
	}
}

const restateConfig = `disable-telemetry = true
listen-mode = "tcp"
bind-ip = "127.0.0.1"
advertised-host = "127.0.0.1"
bind-port = %[3]s
log-filter = "warn"
disable-prometheus = true
default-num-partitions = 1
rocksdb-perf-level = "disable"
rocksdb-disable-statistics = true
[worker]
max-command-batch-size = 256
[admin]
bind-address = "127.0.0.1:%[2]s"
disable-web-ui = true
[ingress]
bind-address = "127.0.0.1:%[1]s"
`

// prepareRestate cannot keep the server from asking GitHub for its latest release: there is no setting for that.
func prepareRestate(dir string, ports []string) (args, env []string, err error) {
	file := filepath.Join(dir, "restate.toml")
	// Its client for AWS Lambda would ask a metadata address for the region.
	env = []string{"AWS_EC2_METADATA_DISABLED=true", "AWS_REGION=none", "DO_NOT_TRACK=1"}
	return []string{"--config-file", file}, env, os.WriteFile(file, fmt.Appendf(nil, restateConfig, ports[0], ports[1], ports[2]), 0o600)
}

type restateSettings struct{}

func (restateSettings) runnerSettings() string {
	return "handlers in the callers' process; HTTP/1.1 to the ingress"
}

type restateApp struct {
	ingress  string
	client   *http.Client
	handlers *http.Server
}

func (s restateSettings) openRunner(ctx context.Context, db *database.Database, step stepFunc) (runner, error) {
	return s.open(ctx, db, step)
}

func (s restateSettings) openObjects(ctx context.Context, db *database.Database) (objects, error) {
	return s.open(ctx, db, nil)
}

func (restateSettings) open(ctx context.Context, db *database.Database, step stepFunc) (*restateApp, error) {
	order := restate.NewWorkflowHandler(func(ctx restate.WorkflowContext, n int) (int, error) {
		for _, name := range stepNames {
			out, err := restate.Run(ctx, func(restate.RunContext) (output, error) { return step(n), nil }, restate.WithName(name))
			if err != nil {
				return 0, err
			}
			n = out.N
		}
		return n, nil
	})
	add := restate.NewObjectHandler(func(ctx restate.ObjectContext, n int) (int, error) {
		c, err := restate.Get[counter](ctx, "state")
		if err != nil {
			return 0, err
		}
		c = c.add(n)
		restate.Set(ctx, "state", c)
		return c.N, nil
	})
	slog.SetDefault(peerLog)
	handler, err := restateserver.NewRestate().WithLogger(peerLog.Handler(), true).
		Bind(restate.NewWorkflow("Order").Handler("Run", order)).Bind(restate.NewObject("Counter").Handler("Add", add)).Handler()
	if err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	a := &restateApp{
		ingress:  "http://127.0.0.1:" + db.Where[0],
		client:   &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 4096}},
		handlers: &http.Server{Handler: handler, Protocols: new(http.Protocols), HTTP2: &http.HTTP2Config{MaxConcurrentStreams: 4096}},
	}
	a.handlers.Protocols.SetUnencryptedHTTP2(true)
	go a.handlers.Serve(l)
	err = backoff.Retry(func() error {
		deployment := map[string]any{"uri": "http://" + l.Addr().String(), "force": true}
		if err := a.post(ctx, "http://127.0.0.1:"+db.Where[1]+"/deployments", deployment, new(any)); err != nil {
			return err
		}
		_, err := a.add(ctx, "ready", 1)
		return err
	}, backoff.WithMaxRetries(backoff.NewConstantBackOff(100*time.Millisecond), 600))
	if err != nil {
		return nil, errors.Join(err, a.close(ctx))
	}
	return a, nil
}

func (a *restateApp) run(ctx context.Context, id string, input int) (n int, err error) {
	err = a.post(ctx, a.ingress+"/Order/"+id+"/Run", input, &n)
	return n, err
}

func (a *restateApp) add(ctx context.Context, id string, n int) (sum int, err error) {
	err = a.post(ctx, a.ingress+"/Counter/"+id+"/Add", n, &sum)
	return sum, err
}

func (a *restateApp) stored(ctx context.Context, id string) (int, error) { return a.add(ctx, id, 0) }

func (a *restateApp) post(ctx context.Context, url string, in, out any) error {
	body, err := json.Marshal(in)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := a.client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if body, err = io.ReadAll(resp.Body); err != nil {
		return err
	}
	if resp.StatusCode >= 300 {
		return fmt.Errorf("%s: %.200s", resp.Status, body)
	}
	return json.Unmarshal(body, out)
}

func (a *restateApp) close(context.Context) error { return a.handlers.Close() }
