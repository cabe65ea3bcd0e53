# Runs all of CI on Linux, and the quick run and the packaged test on macOS and Windows.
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
  test:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-24.04, windows-2025, macos-15]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          # Some tests build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - if: runner.os != 'Linux'
        run: npm test && npm run package && npm run test:desktop -- --packaged
        env:
          # The usual folder of Windows has a shortened name, which differs from the paths that the system reports.
          TEMP: ${{ runner.temp }}
      # Root can create the virtual networks, and installs the missing system packages.
      - if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo env "PATH=$PATH" CI=true npm test
          sudo env "PATH=$PATH" CI=true npm run test:slow
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ matrix.machine }}
          path: test-results/screenshots/failed-*.png
          if-no-files-found: ignore
