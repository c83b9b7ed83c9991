# Runs two parts of one command in a matrix, and merges them. See docs/guides/ci.md.
name: seeds
on: [push]
jobs:
  part:
    runs-on: ubuntu-latest
    container: registry.example.com/assay
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2]
    steps:
      - run: assay simulate --seeds 10000 --shard ${{ matrix.part }}/2
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: part-${{ matrix.part }}
          path: results/
  merge:
    needs: part
    if: always()
    runs-on: ubuntu-latest
    container: registry.example.com/assay
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: part-*
          path: results
      - run: assay merge results
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: merged
          path: results/
