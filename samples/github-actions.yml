# Fails a pull request if a scenario's figures change or its knee drops. Copy it to .github/workflows; see docs/guide/regressions.md.
name: capacity

on: pull_request

permissions:
  contents: read

env:
  SCENARIO: files/steady.yaml
  REQUIRE: knee >= 20K/s

defaults:
  run:
    shell: bash   # sets pipefail, so that `tee` hides no exit code

jobs:
  capacity:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          dotnet-version: 11.0.x

      - name: Install
        env:
          FEED: ${{ vars.AURIGRAPH_FEED }}   # your feed or folder with the packed tool
        run: dotnet tool install --global aurigraph-sim --version 0.7.0 --source "${FEED:?Set the variable AURIGRAPH_FEED}"

      - name: Check
        run: aurigraph-sim check "$SCENARIO" --figures-within 2% --junit results/check.xml --quiet 2>&1 | tee check.log

      - name: Capacity
        if: ${{ !cancelled() }}
        run: aurigraph-sim capacity "$SCENARIO" --require "$REQUIRE" --junit results/capacity.xml --quiet 2>&1 | tee capacity.log

      - name: Summary
        if: ${{ !cancelled() }}
        run: |
          exec >> "$GITHUB_STEP_SUMMARY"
          for step in check capacity; do
            printf '## %s\n\n~~~\n%s\n~~~\n\n' "$step" "$(cat "$step.log")"
          done
          if [ -f results/capacity/report.md ]; then
            printf '<details><summary>Full report</summary>\n\n'
            grep -v '^!\[' results/capacity/report.md   # the pictures are only in the artifact
            printf '\n</details>\n'
          fi

      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: report
          path: results
