name: Test

on:
  push:
    branches: ['**']
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        # Nightly runs, manual runs and releases use the full suite, which takes about three hours on one machine.
        suite: ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag') && '["--full --shard 1/4", "--full --shard 2/4", "--full --shard 3/4", "--full --shard 4/4"]' || '["--ci"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # Some tests run the code of the previous release.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund
      - if: ${{ strategy.job-index == 0 }}
        run: npm run check
      # One test of the full suite switches to another user, and Ubuntu restricts user namespaces, so these run as root.
      - run: sudo --preserve-env env "PATH=$PATH" HOME=/root npm test -- ${{ matrix.suite }} --provide

  # The README's commands, as a contributor runs them.
  plain:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-26]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      - if: ${{ !cancelled() && runner.os != 'Linux' }}
        run: npm run test:portable

  containers:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      SIMULATE_MACHINES: '1'
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker compose up --build --wait --wait-timeout 300
      - name: Write on one member
        run: |
          test "$(docker compose exec -T ringleaf-1 id -u)" -ne 0
          docker compose exec -T ringleaf-1 ringleaf put notes smoke 'it works'
      - name: Recreate the containers, and read on every member
        run: |
          docker compose down
          docker compose up --wait --wait-timeout 300
          for n in 1 2 3; do
            curl --fail --silent --show-error --retry 5 "http://127.0.0.1:940$n/readyz"
            test "$(docker compose exec -T "ringleaf-$n" ringleaf get notes smoke)" = 'it works'
          done
      - if: failure()
        run: docker compose logs
