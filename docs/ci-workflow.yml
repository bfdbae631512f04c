# A sample workflow for GitHub Actions, where it has not run yet. Copy it to .github/workflows/ci.yml.
name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0   # one test upgrades a network from the previous release, which is built from the history
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - name: Build, test and run as a newcomer would
        run: .ci/run

  scenario:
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
