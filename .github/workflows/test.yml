---
# Each step is one of the project's own scripts, which install what they need.
name: Test

"on":
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: 17 3 * * 1 # pgdg changes without us
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests of compatibility build earlier releases
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3 # for GCC and CMake
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: sudo ./test
      - if: failure()
        run: sudo chmod -R a+rX build/test-logs
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: build/test-logs

  packages:
    runs-on: ubuntu-24.04
    container: debian:12 # its packages suit every newer system
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: apt-get -q update && apt-get -q install -y ca-certificates
      - uses: mamba-org/setup-micromamba@v3 # for GCC and CMake
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: ./package
      - run: ./package arm64
      - run: ./package manual
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            build/release/*.deb
            build/arm64/*.deb
      - uses: actions/upload-artifact@v7
        with:
          name: manual
          path: build/manual

  pgdg:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu24, debian13]
        stack: [pgpool, patroni]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3 # for GCC and CMake
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: sudo tests/platforms/real-pgdg ${{ matrix.system }} ${{ matrix.stack }}
