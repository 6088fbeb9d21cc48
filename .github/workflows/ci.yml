name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # .ci/run installs what it lacks from Debian, as root. Tests kill processes, whose children need an init.
    container:
      image: golang:1.26-bookworm # .ci/run downloads Go 1.27 into the module cache, and uses both.
      options: --init --shm-size=1g
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The checks of compatibility build earlier releases.
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache@v4
        with:
          path: |
            /go/pkg/mod
            ~/.cache/go-build
          key: go-${{ hashFiles('**/go.sum') }}-${{ github.sha }}
          restore-keys: go-${{ hashFiles('**/go.sum') }}-
      - run: go clean -testcache # Only builds are reused: every test runs again.
      - run: .ci/run
