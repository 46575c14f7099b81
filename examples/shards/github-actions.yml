# Copy to .github/workflows/ of a project that has netsplit installed and its scenarios in `scenarios`.
name: scenarios
on: [push]
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci
      # Exit code 1 means that a run failed. The merged result reports that.
      - run: >-
          npx netsplit check scenarios --strict --seeds 1..10000
          --shard ${{ matrix.shard }}/${{ strategy.job-total }} --report reports/${{ matrix.shard }}.json
          || test $? -eq 1
      - uses: actions/upload-artifact@v7
        with:
          name: report-${{ matrix.shard }}
          path: reports
  merge:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: report-*
          path: reports
      - run: npx netsplit merge-reports reports --junit junit.xml
