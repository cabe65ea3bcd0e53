# Publishes the practice lab as the web page of the repository. Without Pages in the settings of the repository, it only
# builds the page.
name: Lab

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: read
    outputs:
      source: ${{ steps.pages.outputs.source }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - run: npm run build -- --lab
      - uses: actions/upload-pages-artifact@v5
        with:
          path: out/lab
      - id: pages
        run: |
          source=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type) || source=none
          echo "source=$source" >> "$GITHUB_OUTPUT"
          [ "$source" = workflow ] || echo '::notice::Not published. Choose "GitHub Actions" under Settings > Pages.'
        env:
          GH_TOKEN: ${{ github.token }}

  publish:
    needs: build
    if: needs.build.outputs.source == 'workflow'
    runs-on: ubuntu-24.04
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@v5
