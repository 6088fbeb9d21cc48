GO ?= go
STATICCHECK_VERSION = v0.8.2
GOVULNCHECK_VERSION = v1.11.0

# Tests start real rqlite nodes only if RQLITED is set. These targets also use an rqlited on PATH.
export RQLITED := $(or $(RQLITED),$(shell command -v rqlited))

# The race detector leaves out SQLite's own code, which is translated from C: instrumenting it takes
# most of the time. The driver around it is still watched.
PLAIN_SQLITE = -gcflags=github.com/ncruces/go-sqlite3-wasm/...=-race=false

# Inlining takes two fifths of the time to compile this module, and the race detector does not need it.
NOT_INLINED = '-gcflags=github.com/quorate/quorate/...=-l -dwarf=false'

# IN_NESTED runs a command in each module within this one; users do not get their dependencies.
# One compiles SQLite from C, which takes minutes with the optimizer. bench/kv, bench/peers and internal/testing/guest
# are mostly other projects' code, which is not worth a build with the race detector.
NESTED = $(dir $(shell find . -mindepth 2 -name go.mod -not -path '*/testdata/*' -not -path './.*'))
IN_NESTED = set -e; for module in $(NESTED); do ( \
	cd $$module; echo "in $$module"; race=-race; [ "$$($(GO) env CGO_ENABLED)" = 1 ] || race=; \
	case $$module in ./bench/kv/|./bench/peers/|./internal/testing/guest/) race=;; esac; \
	if grep -q mattn/go-sqlite3 go.mod; then \
		[ -n "$$race" ] || { echo "note: no C compiler, so it is skipped"; exit; }; \
		export CGO_CFLAGS=-O0; race=; \
	fi; $(1) ); done

# A plain "go test ./..." does not build the tests with this tag. CONTRIBUTING.md lists their folders.
EXTRA = -tags extra

SHIPPED = ./actor/... ./batcher/... ./client/... ./store/...

# It mostly waits for servers, so it starts first instead of running alone in the end.
SLOWEST = ./store/conformance

# The runs under chaos last a fixed time, and fail if too little has happened in it. TestCost would count the requests
# that a busy server makes it repeat. The test of large loads forbids an election, which nodes also hold when they get
# too little CPU. So they get the machine to themselves.
ALONE = ^Test(LongerRuns|WeatherThroughARelay|Cost|ManyLargeLoadsOnARealCluster)$$

# The race detector triples what a test costs. So test-race takes the fleet, the store and the engines, and
# test-race-tools what operators use on them. Both leave out the CLI, and the suites that repeat their tests with
# generated programs or on other engines. make test races everything.
CONCURRENT = ./actor/... ./batcher ./client ./store ./store/coordination ./store/postgres ./store/sqlite ./store/workspace
LIST_RACED = $(GO) list $(CONCURRENT) | grep -Ev '/(sim|model|metamorphic|shareddbtest|cli|commands|bounds|ops/.*)$$'
TOOLS = /(admin/.*|erasure|monitor|report/.*|tables)$$
OTHER_ENGINES = /^(postgres|rqlitetest)$$|//^(postgres|rqlitetest)$$

.DEFAULT_GOAL := help

.PHONY: help
help: ## Show this help
	@printf '%s\n' 'For a first change (see CONTRIBUTING.md):' \
		'  make demo                              See Quorate work' \
		'  go test -tags extra -run . ./batcher   Test the package that you changed' \
		'  go test ./internal/testing/structure   Check the docs, the layers and the style' \
		'  make lint                              Run gofmt, vet and staticcheck' \
		'  go test -tags extra ./...              Test all packages before you push' \
		'' 'All targets:'
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  %-18s %s\n", $$1, $$2}'

.PHONY: demo
demo: ## Run orders through three processes, and kill one of them
	$(GO) run ./examples/fleet

# PICTURES=docs writes the manual's pictures instead, with chromium.
.PHONY: web-ui
web-ui: ## Serve the web UI with sample data
	cd actor/fleet/monitor && $(GO) test $(EXTRA) -count 1 -timeout 0 -v -run '^TestShowcase$$' $(if $(PICTURES),-pictures $(abspath $(PICTURES)),-serve)

# It needs rqlited on PATH or in RQLITED.
.PHONY: cluster
cluster: ## Start three rqlite nodes, and print their URL
	@$(GO) run ./examples/cluster

# The race detector needs a C compiler. RQLITED adds real clusters, and QUORATE_POSTGRES_URL a server.
.PHONY: test
test: ## Test every module, with the race detector
	@if [ -z "$$RQLITED" ]; then \
		echo "note: no rqlited on PATH or in RQLITED, so tests on real clusters are skipped; set RQLITED=/path/to/rqlited to run them"; fi
	@if [ -z "$$QUORATE_POSTGRES_URL" ]; then \
		echo "note: QUORATE_POSTGRES_URL is not set, so tests on PostgreSQL are skipped; make test-postgres starts a server for them"; fi
	@race=-race; if [ "$$($(GO) env CGO_ENABLED)" != 1 ]; then \
		race=; echo "note: no C compiler, so the tests run without the race detector"; fi; \
	set -x; $(GO) test $$race -timeout 30m $${race:+$(PLAIN_SQLITE)} $(EXTRA) -run . $(SLOWEST) ./...
	@$(MAKE) --no-print-directory test-nested

.PHONY: test-nested
test-nested: ## Test the nested modules
	$(GO) vet -C bench/kv ./...
	@$(call IN_NESTED,$(GO) test $$race $${race:+$(PLAIN_SQLITE) $(NOT_INLINED)} ./...)

# It needs Debian's postgresql, or PGBIN.
.PHONY: test-postgres
test-postgres: ## Run make test with a private PostgreSQL server
	@server=$$(.ci/postgres quick) && eval "$$server" && trap '.ci/postgres stop' EXIT && $(MAKE) test

# Of the long tests, it has only the one that copies the databases of all releases.
.PHONY: test-slow
test-slow: ## Test the library and the examples, including the slow tests
	$(GO) test $(EXTRA) -timeout 30m -run . $(SLOWEST) $(SHIPPED) ./internal/... ./examples/... ./bench/faults
	QUORATE_ALL=1 $(GO) test $(EXTRA) -run '^TestDatabasesOfReleases$$' ./actor/fleet/internal/ops/transfer

.PHONY: test-all
test-all: ## Run every test, including the long ones, at its small size
	QUORATE_ALL=1 $(GO) test $(EXTRA) -timeout 60m -skip '$(ALONE)' $(SLOWEST) ./...
	QUORATE_ALL=1 $(GO) test $(EXTRA) -timeout 30m -p 1 -run '$(ALONE)' ./bench/chaosfleet ./bench/cost ./store/conformance

.PHONY: test-long
test-long: ## Run every test at its full size
	QUORATE_LONG=1 $(MAKE) --no-print-directory test-all

# A test that repeats itself for each engine runs only on SQLite, and a slow one only if it is about concurrency.
RACE = $(GO) test $(EXTRA) -race $(PLAIN_SQLITE) $(NOT_INLINED) -timeout 30m -skip '$(OTHER_ENGINES)'

.PHONY: test-race
test-race: ## Test the fleet, the store and the engines with the race detector
	packages=$$($(LIST_RACED) | grep -Ev '$(TOOLS)') && $(RACE) $$packages

.PHONY: test-race-tools
test-race-tools: ## Test the operators' tools with the race detector
	packages=$$($(LIST_RACED) | grep -E '$(TOOLS)') && $(RACE) $$packages

# bench/kv contains the servers of etcd and NATS, which take minutes to compile. So test-nested vets it instead.
.PHONY: lint
lint: NESTED := $(filter-out ./bench/kv/,$(NESTED))
lint: ## Run gofmt, vet, staticcheck and quoratevet
	@out=$$(gofmt -l .); if [ -n "$$out" ]; then echo "gofmt would change:"; echo "$$out"; exit 1; fi
	$(GO) vet $(EXTRA) ./...
	@dir=$$(mktemp -d); trap 'rm -rf "$$dir"' EXIT; set -e; GOBIN=$$dir $(GO) install honnef.co/go/tools/cmd/staticcheck@$(STATICCHECK_VERSION); \
	echo "staticcheck $(EXTRA) ./..."; "$$dir/staticcheck" $(EXTRA) ./...; \
	$(call IN_NESTED,$(GO) vet ./... && "$$dir/staticcheck" ./...)
	@dir=$$(mktemp -d); trap 'rm -rf "$$dir"' EXIT; set -e; $(GO) build -o "$$dir" ./client/quoratevet; \
	for module in ./ $(NESTED); do ( cd $$module; \
		packages=$$($(GO) list $(EXTRA) -f '{{.ImportPath}} {{.Imports}} {{.TestImports}} {{.XTestImports}}' ./... | awk '/fleet\/flow[] ]/ {print $$1}'); \
		[ -z "$$packages" ] || { echo "quoratevet in $$module"; "$$dir/quoratevet" -shallow $(EXTRA) $$packages; } ); done

.PHONY: vet-platforms
vet-platforms: ## Vet for macOS and Windows, and check types for 32-bit Linux
	@dir=$$(mktemp -d); trap 'rm -rf "$$dir"' EXIT; set -ex; $(GO) build -o "$$dir" ./internal/testing/sourcevet; \
	export GOFLAGS="$$($(GO) env GOFLAGS) -tags=extra"; \
	CGO_ENABLED=0 GOOS=darwin GOARCH=arm64 "$$dir/sourcevet" $(SHIPPED); \
	CGO_ENABLED=0 GOOS=windows GOARCH=amd64 "$$dir/sourcevet" $(SHIPPED); \
	CGO_ENABLED=0 GOOS=linux GOARCH=386 "$$dir/sourcevet" -types ./...

# It compares the API, the CLI and the behaviour of programs with the newest release, and upgrades the databases of all releases.
# QUORATE_COMPARE=EARLIER..LATER chooses other commits.
.PHONY: compat
compat: ## Check compatibility with earlier releases
	GO=$(GO) .ci/api
	$(GO) test $(EXTRA) -run . ./internal/testing/compat ./examples/order
	$(GO) test $(EXTRA) -run '^TestCompat' ./internal/sql/schemafiles ./actor/fleet/cli
	QUORATE_LONG=1 $(GO) test $(EXTRA) -count 1 -timeout 20m -run '^TestCompat(Behaviour|Newest)' ./actor/fleet/internal/testing/metamorphic ./internal/testing/compat

# It needs RQLITED, QUORATE_POSTGRES_URL and pg_dump.
.PHONY: baseline
baseline: ## Record this tree as the release RELEASE, for make compat
	@test -n "$(RELEASE)" && test -n "$$QUORATE_POSTGRES_URL" || { echo "set RELEASE and QUORATE_POSTGRES_URL"; exit 2; }
	test ! -e internal/testing/compat/testdata/$(RELEASE)
	GO=$(GO) .ci/api record $(RELEASE)
	QUORATE_RECORD=$(RELEASE) $(GO) test $(EXTRA) -count 1 -run '^Test(Compat|Record(Library|Fleet|Runs|Shop|Jobs|Receipts|Tenants|Reruns|Records|Orders)$$)' ./internal/testing/compat ./examples/order ./internal/sql/schemafiles ./actor/fleet/cli
	cd internal/testing/compat && find testdata -name 'quorate-*.txt' ! -path 'testdata/$(RELEASE)/*' -delete && \
		sed -i.old '/^$$/,$$d' breaks.txt && sed -i.old 's/Newest = ".*"/Newest = "$(RELEASE)"/' release.go && rm *.old

.PHONY: vuln
vuln: ## Check the dependencies for known vulnerabilities
	@dir=$$(mktemp -d); trap 'rm -rf "$$dir"' EXIT; limit=$$(command -v timeout >/dev/null && echo timeout 300); code=0; \
	{ GOBIN=$$dir $$limit $(GO) install golang.org/x/vuln/cmd/govulncheck@$(GOVULNCHECK_VERSION) && \
		$$limit "$$dir/govulncheck" ./...; } >"$$dir/out" 2>&1 || code=$$?; \
	case $$code in \
	0|3) cat "$$dir/out"; exit $$code;; \
	*) echo "note: known vulnerabilities were not looked for: govulncheck or its database cannot be reached";; \
	esac

# docs/benchmarks.md describes this target and the other benchmarks. Most of them take flags in ARGS.
.PHONY: bench
bench: ## Compare the asynchronous store with synchronous clients
	$(GO) run ./bench -engine sqlite -mode sync-pool,raw-batch,actor -op commit,load -callers 1,256 -duration 1500ms
	@command -v "$${RQLITED:-rqlited}" >/dev/null 2>&1 || echo "note: no rqlited on PATH or in RQLITED, so the nodes are simulated, and so is their distance"
	$(GO) run ./bench -engine rqlite -node-rtt 0,20ms -mode bare,sync-pool,actor,channel -op commit,load -callers 1,32,256,1024 -best -duration 2s -rounds 2 -warmup 200ms
	$(GO) run ./bench -engine rqlite -node-rtt 20ms -mode bare,sync-pool,actor -op ycsb-a,ycsb-b,ycsb-f -callers 256 -duration 2s -rounds 1
	$(GO) run ./bench -engine rqlite -node-rtt 20ms -mode bare,sync-pool,actor,actor-try -op overload-commit,overload-load -max-batch 16 -in-flight 2 -callers 32 -duration 2s -rounds 1
	$(GO) run ./bench -engine rqlite -node-rtt 20ms -mode bare,actor -op latency-commit,latency-load,latency-list -callers 64 -duration 6s -rounds 2 -warmup 700ms

# ARGS=-update rewrites the table that the counts are compared with.
.PHONY: bench-calls
bench-calls: ## Count the requests and round trips of every public call
	QUORATE_LONG=1 $(GO) test $(EXTRA) ./bench/calls -count 1 -v $(ARGS)

# It needs Linux, and rqlited on PATH or in RQLITED.
.PHONY: bench-kv
bench-kv: ## Compare the store with etcd and NATS KV
	$(GO) run -C bench/kv . $(ARGS)

.PHONY: peers
peers: ## Compare jobs with River, and workflows with DBOS
	@if [ -z "$$QUORATE_POSTGRES_URL" ] && server=$$(.ci/postgres start); then \
		eval "$$server"; trap '.ci/postgres stop' EXIT; trap 'exit 1' INT TERM; fi; \
	$(GO) run -C bench/peers -tags sqlite . $(ARGS)

# It needs QUORATE_POSTGRES_URL. ARGS takes the flags of bench/peers.
.PHONY: compare-jobs
compare-jobs: ## Compare the speed of jobs with the commit RELEASE
	GO=$(GO) bench/peers/against.sh "$(RELEASE)" $(ARGS)

# QUORATE_POSTGRES_URL adds PostgreSQL. ARGS=-instructions needs valgrind.
.PHONY: cost
cost: ## Compare allocations with the newest release
	QUORATE_LONG=1 $(GO) test $(EXTRA) ./bench/cost -count 1 -timeout 0 -v -run '^TestCost$$' $(ARGS)

.PHONY: bench-once
bench-once: ## Run each quick Go benchmark once
	$(GO) test $(EXTRA) -run '^$$' -bench . -benchtime 1x -short \
		$$(for dir in $$($(GO) list $(EXTRA) -f '{{.Dir}}' ./...); do grep -qs '^func Benchmark' $$dir/*_test.go && echo $$dir; done)

# It needs RQLITED. Like the other chaos targets, it takes flags in ARGS.
.PHONY: chaos
chaos: ## Break an rqlite cluster under load, and check the history
	$(GO) run ./bench/chaos -duration 1m $(ARGS)

.PHONY: chaos-coordination
chaos-coordination: ## Kill processes that compete for locks, and check exclusion
	$(GO) run ./bench/chaoscoord -duration 1m $(ARGS)

.PHONY: chaos-fleet
chaos-fleet: ## Kill and cut off workers, and check that events apply once
	$(GO) run ./bench/chaosfleet -duration 1m $(ARGS)

# Seeds start at FROM. SEEDS, or a time such as FOR=10m, sizes the scheduler's simulation. The other sizes are STORMS (runs
# of the whole fleet), EDITS (changed workflows), LOADS (on the store), SCRIPTS (compared with the model) and PROGRAMS (generated).
.PHONY: simulate
simulate: ## Run the seeded simulations at a large size
	$(GO) test $(EXTRA) ./actor/fleet/internal/testing/sim -count 1 -timeout 0 -v -run Seeds -from $${FROM:-1} -seeds $${SEEDS:-10000} -for $${FOR:-0}
	QUORATE_LONG=1 $(GO) test $(EXTRA) ./actor/fleet/internal/testing/jobstest -count 1 -timeout 0 -run JobsInAStorm -from $${FROM:-1} -seeds $${STORMS:-100}
	QUORATE_LONG=1 $(GO) test ./actor/fleet/flow -count 1 -timeout 0 -run 'MarkerInAnyPosition|EditedCodeSideBySide' -flow.seeds $${EDITS:-500}
	$(GO) test ./actor -count 1 -timeout 0 -run NoDisturbance -from $${FROM:-1} -seeds $${LOADS:-1000}
	$(GO) test $(EXTRA) ./actor/fleet/internal/testing/model -count 1 -timeout 0 -run Seeds -from $${FROM:-1} -seeds $${SCRIPTS:-2000}
	$(GO) test $(EXTRA) ./actor/fleet/internal/testing/metamorphic -count 1 -timeout 0 -run 'Seeds|TestVersion|TestEdit|TestOutage|TestRenamed' -from $${FROM:-1} -seeds $${PROGRAMS:-500}

# FAULTS is a pattern for their names.
.PHONY: simulate-faults
simulate-faults: ## Plant known faults, and check that the simulation finds each
	$(GO) test $(EXTRA) ./actor/fleet/internal/testing/sim -count 1 -timeout 0 -v -run 'Faults/($(FAULTS))' -mutate

.PHONY: fuzz
fuzz: ## Fuzz each decoder for FUZZTIME (default 10s)
	@set -e; for pkg in $$($(GO) list ./...); do \
		for f in $$($(GO) test $(EXTRA) -list '^Fuzz' $$pkg | grep '^Fuzz' || true); do \
			echo "fuzz $$pkg $$f"; $(GO) test $(EXTRA) -run '^$$' -fuzz "^$$f\$$" -fuzztime $${FUZZTIME:-10s} -fuzzminimizetime 1x $$pkg; \
		done; \
	done

.PHONY: cover
cover: ## Show the coverage of each package
	$(GO) test $(EXTRA) -run . -cover ./...
