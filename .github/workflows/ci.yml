name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        part: [quick, lint, always, turn1, turn2, turn3, turn4, turn5, turn6, turn7, turn8]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    # The tests need root, the packages of Debian, and the right to make network namespaces and mounts.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: RESULTS=TestResults .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: results-${{ matrix.part }}
          path: TestResults
