# Publishes the practice lab as the web page of the repository.
name: Lab

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-22.04
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - run: npm ci
      - run: npm run build -- --lab
      - uses: actions/upload-pages-artifact@v4
        with:
          path: out/lab

  publish:
    needs: build
    runs-on: ubuntu-22.04
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@v4
