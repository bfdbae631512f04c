# Checks this repository, and builds the files of a release for a tag. To check your own scenarios, copy samples/github-actions.yml instead.
name: ci

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  schedule:
    - cron: '17 2 * * 0'   # every Sunday, for the job `studies`

permissions:
  contents: read

jobs:
  tests:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0   # one test upgrades a network from the previous release, which is built from the history
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v4
        with:
          node-version-file: tests/Browser/package.json
      - name: Build, test and run as a newcomer would
        run: .ci/run

  studies:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 360   # the most that GitHub's own runners allow
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v4
        with:
          node-version-file: tests/Browser/package.json
      - name: Also run the long studies, and measure the coverage
        run: .ci/run all

  scenario:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - name: Compare a run with its golden file
        run: dotnet run --project scenarios/CommandLine -c Release -- check samples/quickstart.yaml
      - name: Run real nodes
        run: dotnet run --project scenarios/CommandLine -c Release --no-build -- run samples/live-4-validators.yaml --live

  release:
    if: github.ref_type == 'tag'
    needs: tests
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - name: Build the packages and the single files
        run: .ci/release "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: aurigraph-sim-${{ github.ref_name }}
          path: artifacts/release
          if-no-files-found: error
