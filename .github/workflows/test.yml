# Runs all of CI on Linux, with the slow run in three shards. macOS and Windows run what depends on the platform.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - &checkout
        uses: actions/checkout@v5
        with:
          # Some tests build earlier releases.
          fetch-depth: 0
      - &node
        uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - run: npm run lint
      # Root can create the virtual networks, and installs the missing system packages.
      - run: sudo apt-get update && sudo env "PATH=$PATH" CI=true npm test
      - &screenshots
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ github.job }}-${{ strategy.job-index }}
          path: test-results/screenshots/failed-*.png
          if-no-files-found: ignore

  slow:
    needs: quick
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - *checkout
      - *node
      - run: npm ci
      - run: sudo apt-get update && sudo env "PATH=$PATH" CI=true npm run test:slow -- --shard ${{ matrix.shard }}/3
      - *screenshots

  platforms:
    needs: quick
    strategy:
      fail-fast: false
      matrix:
        machine: [windows-2025, macos-15]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 90
    steps:
      - *checkout
      - *node
      - run: npm ci
      - run: >-
          npm test && npm run test:unit -- test/electron/ test/storage/ test/system/ test/network/ test/cli/ test/member/
          && npm run test:desktop -- test/desktop/editor/editor.test.ts
          && npm run package && npm run test:desktop -- --packaged
        env:
          # The usual folder of Windows has a shortened name, which differs from the paths that the system reports.
          TEMP: ${{ runner.temp }}
      - *screenshots
