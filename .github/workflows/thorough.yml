# Explores new seeds every week, and runs what CI leaves out. The end of the log says how to replay a failure.
name: Thorough

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  thorough:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v5
        with:
          # The tests build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      # debootstrap verifies Debian's packages with these keys.
      - run: sudo apt-get update && sudo apt-get install --yes debian-archive-keyring
      - run: sudo env "PATH=$PATH" CI=true npm run test:thorough -- --keep-going
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: test-results/screenshots/failed-*.png
          if-no-files-found: ignore
