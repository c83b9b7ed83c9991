# Publishes the manual. In the repository's settings, choose GitHub Actions as the source of Pages.
name: site
on:
  push:
    branches: [main]
permissions:
  contents: read
concurrency: site
jobs:
  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends mkdocs mkdocs-material
      - run: mkdocs build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site
      - uses: actions/deploy-pages@v5
