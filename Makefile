GO ?= go
STATICCHECK_VERSION = v0.8.2
GOVULNCHECK_VERSION = v1.11.0

# The race detector leaves out SQLite's own code, which is translated from C: instrumenting it takes
# most of the time. The driver around it is still watched.
PLAIN_SQLITE = -gcflags=github.com/ncruces/go-sqlite3-wasm/...=-race=false

# Inlining takes two fifths of the time to compile this module, and the race detector does not need it.
NOT_INLINED = -gcflags=github.com/quorate/quorate/...=-l

# IN_NESTED runs a command in each module within this one; users do not get their dependencies.
# One compiles SQLite from C, which takes minutes with the optimizer. bench/peers and internal/testing/guest
# are mostly other projects' code, which is not worth a build with the race detector.
NESTED = $(dir $(shell find . -mindepth 2 -name go.mod -not -path '*/testdata/*' -not -path './.*'))
IN_NESTED = set -e; for module in $(NESTED); do ( \
	cd $$module; echo "in $$module"; race=-race; [ "$$($(GO) env CGO_ENABLED)" = 1 ] || race=; \
	case $$module in ./bench/peers/|./internal/testing/guest/) race=;; esac; \
	if grep -q mattn/go-sqlite3 go.mod; then \
		[ -n "$$race" ] || { echo "note: no C compiler, so it is skipped"; exit; }; \
		export CGO_CFLAGS=-O0; race=; \
	fi; $(1) ); done

SHIPPED = ./actor/... ./batcher/... ./client/... ./store/...

# It mostly waits for servers, so it starts first instead of running alone in the end.
SLOWEST = ./store/conformance

# The runs under chaos last a fixed time, and fail if too little has happened in it. TestCost would count the requests
# that a busy server makes it repeat. So they get the machine to themselves.
ALONE = ^Test(LongerRuns|WeatherThroughARelay|Cost)$$

# The race detector triples what a test costs. So test-race takes the fleet, the store and the engines, without the
# operators' tools and the suites that repeat their tests with generated programs or on other engines.
# make test races everything.
CONCURRENT = ./actor/... ./batcher ./client ./store ./store/coordination ./store/postgres ./store/sqlite ./store/workspace
RACED = $(shell $(GO) list $(CONCURRENT) | grep -Ev '/(sim|model|metamorphic|shareddbtest|cli|commands|bounds|ops/.*)$$')
OTHER_ENGINES = /^(postgres|rqlitetest)$$|//^(postgres|rqlitetest)$$

.DEFAULT_GOAL := help

.PHONY: help
help: ## Show this help
	@printf '%s\n' 'For a first change (see CONTRIBUTING.md):' \
		'  make demo                              See Quorate work' \
		'  go test -run . ./batcher               Test the package that you changed' \
		'  go test ./internal/testing/structure   Check the docs, the layers and the style' \
		'  make lint                              Run gofmt, vet and staticcheck' \
		'  go test ./...                          Test all packages before you push' \
		'' 'All targets:'
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  %-18s %s\n", $$1, $$2}'

.PHONY: demo
demo: ## Drive some thousand orders through three processes, kill one, and verify the result
	$(GO) run ./examples/fleet

.PHONY: web-ui
web-ui: ## Serve the web UI with a day of a shop to click through; PICTURES=docs writes the manual's pictures instead, with chromium
	cd actor/fleet/monitor && $(GO) test -count 1 -timeout 0 -v -run '^TestShowcase$$' $(if $(PICTURES),-pictures $(abspath $(PICTURES)),-serve)

.PHONY: cluster
cluster: ## Start three nodes of rqlite from the rqlited on PATH or in RQLITED, and print their URL
	@$(GO) run ./examples/cluster

.PHONY: test
test: ## Run go test ./... in every module, with the race detector if there is a C compiler; RQLITED=/path/to/rqlited adds real clusters, QUORATE_POSTGRES_URL a server
	@if [ -z "$$RQLITED" ] && ! command -v rqlited >/dev/null 2>&1; then \
		echo "note: no rqlited on PATH or in RQLITED, so tests on real clusters are skipped; set RQLITED=/path/to/rqlited to run them"; fi
	@if [ -z "$$QUORATE_POSTGRES_URL" ]; then \
		echo "note: QUORATE_POSTGRES_URL is not set, so tests on PostgreSQL are skipped; make test-postgres starts a server for them"; fi
	@race=-race; if [ "$$($(GO) env CGO_ENABLED)" != 1 ]; then \
		race=; echo "note: no C compiler, so the tests run without the race detector"; fi; \
	set -x; $(GO) test $$race -timeout 30m $${race:+$(PLAIN_SQLITE)} -run . $(SLOWEST) ./...
	@$(MAKE) --no-print-directory test-nested

.PHONY: test-nested
test-nested: ## Run the tests of the nested modules
	@$(call IN_NESTED,$(GO) test $$race $${race:+$(PLAIN_SQLITE) $(NOT_INLINED)} ./...)

.PHONY: test-postgres
test-postgres: ## The same with a private PostgreSQL (needs Debian's postgresql, or PGBIN)
	@server=$$(.ci/postgres quick) && eval "$$server" && trap '.ci/postgres stop' EXIT && $(MAKE) test

.PHONY: test-all
test-all: ## Run go test ./... with every test, each at its small size
	QUORATE_ALL=1 $(GO) test -timeout 60m -skip '$(ALONE)' $(SLOWEST) ./...
	QUORATE_ALL=1 $(GO) test -p 1 -run '$(ALONE)' ./bench/chaosfleet ./bench/cost

.PHONY: test-long
test-long: ## The same with each test at its full size
	QUORATE_LONG=1 $(MAKE) --no-print-directory test-all

.PHONY: test-race
test-race: ## Run the tests of the fleet, the store and the engines with the race detector; a test that repeats itself for each engine runs on SQLite
	$(GO) test -race $(PLAIN_SQLITE) $(NOT_INLINED) -timeout 30m -skip '$(OTHER_ENGINES)' $(RACED)

.PHONY: lint
lint: ## Check formatting, vet, staticcheck and the workflows
	@out=$$(gofmt -l .); if [ -n "$$out" ]; then echo "gofmt would change:"; echo "$$out"; exit 1; fi
	$(GO) vet ./...
	@dir=$$(mktemp -d); trap 'rm -rf "$$dir"' EXIT; set -e; GOBIN=$$dir $(GO) install honnef.co/go/tools/cmd/staticcheck@$(STATICCHECK_VERSION); \
	echo "staticcheck ./..."; "$$dir/staticcheck" ./...; \
	$(call IN_NESTED,$(GO) vet ./... && "$$dir/staticcheck" ./...)
	@dir=$$(mktemp -d); trap 'rm -rf "$$dir"' EXIT; set -e; $(GO) build -o "$$dir" ./client/quoratevet; \
	for module in ./ $(NESTED); do ( cd $$module; \
		packages=$$($(GO) list -f '{{.ImportPath}} {{.Imports}} {{.TestImports}} {{.XTestImports}}' ./... | awk '/fleet\/flow[] ]/ {print $$1}'); \
		[ -z "$$packages" ] || { echo "quoratevet in $$module"; "$$dir/quoratevet" -shallow $$packages; } ); done

.PHONY: vet-platforms
vet-platforms: ## Vet the library and the CLI for macOS and Windows, and check the types of all packages for 32-bit Linux
	@dir=$$(mktemp -d); trap 'rm -rf "$$dir"' EXIT; set -ex; $(GO) build -o "$$dir" ./internal/testing/sourcevet; \
	CGO_ENABLED=0 GOOS=darwin GOARCH=arm64 "$$dir/sourcevet" $(SHIPPED); \
	CGO_ENABLED=0 GOOS=windows GOARCH=amd64 "$$dir/sourcevet" $(SHIPPED); \
	CGO_ENABLED=0 GOOS=linux GOARCH=386 "$$dir/sourcevet" -types ./...

.PHONY: compat
compat: ## Compare the API, commands and behaviour with the newest release, and upgrade the databases of all releases; QUORATE_COMPARE=EARLIER..LATER chooses other commits
	GO=$(GO) .ci/api
	$(GO) test -run . ./internal/testing/compat ./examples/order
	$(GO) test -run '^TestCompat' ./internal/sql/schemafiles ./actor/fleet/cli
	QUORATE_LONG=1 $(GO) test -count 1 -timeout 20m -run '^TestCompat(Behaviour|Newest)' ./actor/fleet/internal/testing/metamorphic ./actor/fleet/internal/testing/commands ./internal/testing/compat

.PHONY: baseline
baseline: ## Record this tree as the release RELEASE, for make compat (needs RQLITED, QUORATE_POSTGRES_URL and pg_dump)
	@test -n "$(RELEASE)" && test -n "$$QUORATE_POSTGRES_URL" || { echo "set RELEASE and QUORATE_POSTGRES_URL"; exit 2; }
	test ! -e internal/testing/compat/testdata/$(RELEASE)
	GO=$(GO) .ci/api record $(RELEASE)
	QUORATE_RECORD=$(RELEASE) $(GO) test -count 1 -run '^Test(Compat|Record(Library|Fleet|Runs|Shop|Jobs|Receipts|Tenants|Reruns|Orders)$$)' ./internal/testing/compat ./examples/order ./internal/sql/schemafiles ./actor/fleet/cli
	cd internal/testing/compat && find testdata -name 'quorate-*.txt' ! -path 'testdata/$(RELEASE)/*' -delete && \
		sed -i.old '/^$$/,$$d' breaks.txt && sed -i.old 's/Newest = ".*"/Newest = "$(RELEASE)"/' release.go && rm *.old

.PHONY: vuln
vuln: ## Look for known vulnerabilities in what the code uses
	@dir=$$(mktemp -d); trap 'rm -rf "$$dir"' EXIT; limit=$$(command -v timeout >/dev/null && echo timeout 300); code=0; \
	{ GOBIN=$$dir $$limit $(GO) install golang.org/x/vuln/cmd/govulncheck@$(GOVULNCHECK_VERSION) && \
		$$limit "$$dir/govulncheck" ./...; } >"$$dir/out" 2>&1 || code=$$?; \
	case $$code in \
	0|3) cat "$$dir/out"; exit $$code;; \
	*) echo "note: known vulnerabilities were not looked for: govulncheck or its database cannot be reached";; \
	esac

.PHONY: bench
bench: ## Compare the asynchronous with the synchronous store on SQLite, and on rqlite also with bare tables, at a steady rate, in YCSB and under overload: real nodes if there is an rqlited, else simulated ones at a distance
	$(GO) run ./bench -engine sqlite -mode sync-pool,raw-batch,actor -op commit,load -callers 1,256 -duration 1500ms
	@command -v "$${RQLITED:-rqlited}" >/dev/null 2>&1 || echo "note: no rqlited on PATH or in RQLITED, so the nodes are simulated, and so is their distance"
	$(GO) run ./bench -engine rqlite -node-rtt 0,20ms -limit-reads -mode bare,sync-pool,actor,channel -op commit,load -callers 1,32,256,1024 -best -duration 2s -rounds 2 -warmup 200ms
	$(GO) run ./bench -engine rqlite -node-rtt 20ms -limit-reads -mode bare,sync-pool,actor -op ycsb-a,ycsb-b,ycsb-f -callers 256 -duration 2s -rounds 1
	$(GO) run ./bench -engine rqlite -node-rtt 20ms -limit-reads -mode bare,sync-pool,actor,actor-try -op overload-commit,overload-load -max-batch 16 -in-flight 2 -callers 32 -duration 2s -rounds 1
	$(GO) run ./bench -engine rqlite -node-rtt 20ms -limit-reads -mode bare,actor -op latency-commit,latency-load,latency-list -callers 64 -duration 6s -rounds 2 -warmup 700ms

.PHONY: bench-calls
bench-calls: ## Count the requests and round trips of every public call, alone and 1,000 at once, and compare them with the table (ARGS=-update writes it)
	QUORATE_LONG=1 $(GO) test ./bench/calls -count 1 -v $(ARGS)

.PHONY: peers
peers: ## Compare with River and DBOS on SQLite and PostgreSQL, a private one without QUORATE_POSTGRES_URL; RQLITED, RESTATE_SERVER and TEMPORAL add those (ARGS=flags)
	@if [ -z "$$QUORATE_POSTGRES_URL" ] && server=$$(.ci/postgres start); then \
		eval "$$server"; trap '.ci/postgres stop' EXIT; trap 'exit 1' INT TERM; fi; \
	$(GO) run -C bench/peers -tags "sqlite$${RESTATE_SERVER:+,restate}$${TEMPORAL:+,temporal}" . $(ARGS)

.PHONY: line
line: ## Slow jobs in four processes beside River and an ideal queue, or with ARGS=-backlog an urgent job's wait (QUORATE_POSTGRES_URL and RQLITED add those)
	$(GO) run -C bench/peers ./line $(ARGS)

.PHONY: against
against: ## Measure quick jobs with the commit RELEASE and with this tree in turn, near and at 20 ms (needs QUORATE_POSTGRES_URL; ARGS=flags of peers)
	GO=$(GO) bench/peers/against.sh "$(RELEASE)" $(ARGS)

.PHONY: cost
cost: ## Count what a job, a step and a commit allocate in bulk, and a single job and workflow, and fail above 3 % more than with the newest release (QUORATE_POSTGRES_URL adds that; ARGS=-instructions needs valgrind)
	QUORATE_LONG=1 $(GO) test ./bench/cost -count 1 -timeout 0 -v -run '^TestCost$$' $(ARGS)

.PHONY: nodes
nodes: ## Measure what a fleet costs three nodes of rqlite, with the commit RELEASE and with this tree in turn (needs rqlited; ARGS=flags of nodes)
	GO=$(GO) bench/nodes/against.sh "$(RELEASE)" $(ARGS)

.PHONY: bench-once
bench-once: ## Run the Go benchmarks once, but for those that take minutes
	$(GO) test -run '^$$' -bench . -benchtime 1x -short \
		$$(for dir in $$($(GO) list -f '{{.Dir}}' ./...); do grep -qs '^func Benchmark' $$dir/*_test.go && echo $$dir; done)

.PHONY: chaos
chaos: ## Break a cluster under load for a minute and check the history (RQLITED, ARGS=flags)
	$(GO) run ./bench/chaos -duration 1m $(ARGS)

.PHONY: chaos-coordination
chaos-coordination: ## Stop and kill processes that fight for locks, and check that none is held twice
	$(GO) run ./bench/chaoscoord -duration 1m $(ARGS)

.PHONY: chaos-fleet
chaos-fleet: ## Kill, stop and cut off processes that run a fleet, and check that each event takes effect once and in order
	$(GO) run ./bench/chaosfleet -duration 1m $(ARGS)

.PHONY: simulate
simulate: ## Simulate the scheduler with SEEDS (default 10000) seeds from FROM on, or FOR a time such as 10m; then run the whole fleet through STORMS (100) seeds, compare it with its model in SCRIPTS (2000), deploy EDITS (500) changed workflows, and disturb PROGRAMS (500) generated programs and LOADS (1000) loads on the store
	$(GO) test ./actor/fleet/internal/testing/sim -count 1 -timeout 0 -v -run Seeds -from $${FROM:-1} -seeds $${SEEDS:-10000} -for $${FOR:-0}
	QUORATE_LONG=1 $(GO) test ./actor/fleet/internal/testing/jobstest -count 1 -timeout 0 -run JobsInAStorm -from $${FROM:-1} -seeds $${STORMS:-100}
	QUORATE_LONG=1 $(GO) test ./actor/fleet/flow -count 1 -timeout 0 -run 'MarkerInAnyPosition|EditedCodeSideBySide' -flow.seeds $${EDITS:-500}
	$(GO) test ./actor -count 1 -timeout 0 -run NoDisturbance -from $${FROM:-1} -seeds $${LOADS:-1000}
	$(GO) test ./actor/fleet/internal/testing/model -count 1 -timeout 0 -run Seeds -from $${FROM:-1} -seeds $${SCRIPTS:-2000}
	$(GO) test ./actor/fleet/internal/testing/metamorphic -count 1 -timeout 0 -run 'Seeds|TestVersion|TestEdit|TestOutage|TestRenamed' -from $${FROM:-1} -seeds $${PROGRAMS:-500}

.PHONY: simulate-faults
simulate-faults: ## Put known faults into the fleet, one at a time, and see the simulation find each; FAULTS is a pattern for their names
	$(GO) test ./actor/fleet/internal/testing/sim -count 1 -timeout 0 -v -run 'Faults/($(FAULTS))' -mutate

.PHONY: fuzz
fuzz: ## Fuzz every decoder, FUZZTIME (default 10s) each
	@set -e; for pkg in $$($(GO) list ./...); do \
		for f in $$($(GO) test -list '^Fuzz' $$pkg | grep '^Fuzz' || true); do \
			echo "fuzz $$pkg $$f"; $(GO) test -run '^$$' -fuzz "^$$f\$$" -fuzztime $${FUZZTIME:-10s} -fuzzminimizetime 1x $$pkg; \
		done; \
	done

.PHONY: cover
cover: ## Show the coverage of each package
	$(GO) test -run . -cover ./...
