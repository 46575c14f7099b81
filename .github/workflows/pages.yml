name: pages
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: pages-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  # The one build that is tested and published.
  build:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test -- --part source,package
      - uses: actions/upload-artifact@v7
        with:
          name: build
          path: |
            dist
            dist-examples
            dist-node
            dist-single
          retention-days: 3
  # The other parts of `npm test -- --release`, side by side.
  check:
    needs: build
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        part:
          - unit,journeys
          - long --shard 1/2
          - long --shard 2/2
          - page --shard 1/5
          - page --shard 2/5
          - page --shard 3/5
          - page --shard 4/5
          - page --shard 5/5
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          name: build
      - run: npm test -- --release --built --part ${{ matrix.part }}
        env:
          EXHAUSTIVE: '1'
  # What a user does in a fresh clone, on other systems and on the newest Node.
  clone:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: windows-latest, node: '26' }
          - { os: macos-latest, node: '26' }
          - { os: ubuntu-latest, node: latest }
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm pack
      - run: npm run test:package
  publish:
    needs: check
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
