name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        script: [run, release]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The scripts install what they lack from Debian, as root. Tests kill processes, whose children need an init.
    container:
      image: golang:1.26-bookworm # The scripts download Go 1.27 into the module cache, and use both.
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
          key: go-${{ matrix.script }}-${{ hashFiles('**/go.sum') }}-${{ github.sha }}
          restore-keys: go-${{ matrix.script }}-${{ hashFiles('**/go.sum') }}-
      - run: go clean -testcache # Only builds are reused: every test runs again.
      - run: .ci/${{ matrix.script }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs-${{ matrix.script }}
          path: .ci/logs
          include-hidden-files: true
