name: Tests

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:
    inputs:
      sample:
        description: A seed for the slow tests' sample of cases, or all
        type: string
        required: true

permissions:
  contents: read

jobs:
  first-tier:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, macos-15, windows-2025]
        java: [25]
        include:
          - {runner: ubuntu-24.04, java: 27}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
      # The slow tests need nothing more, and this is their only run on macOS and Windows.
      - run: mvn --batch-mode --fail-at-end verify "-Dgroups=none() | random | slow"
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: first-tier-reports-${{ matrix.runner }}-${{ matrix.java }}
          path: '**/target/*-reports'

  # The other tests use stand-ins for what they can't pull. This starts the images that users get.
  images:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: |
          docker compose up --wait
          docker compose run --rm -T tools kubectl get nodes
          docker compose down --volumes
      - working-directory: compose/12-exam
        run: |
          docker compose up --wait
          docker compose run --rm -T tools kubectl run web --image=nginx
          docker compose run --rm -T tools kubectl wait pod/web --for=condition=Ready --timeout=5m
          docker compose run --rm -T tools sh -ec 'crictl version; helm version; yq --version'
      - if: failure()
        working-directory: compose/12-exam
        run: docker compose logs

  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    # The tests take upstream's programs from Debian's archive, build others with Go, and start a
    # Docker engine of their own. That needs the privileges, and a volume for its files.
    container:
      image: golang:1.26-bookworm
      options: --privileged --init --cgroupns=host
      volumes:
        - /var/tmp
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The choice of scenarios needs the commit in tests/scenarios/tested-commit.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # Go takes long, and most of the disk, to build upstream's programs. Only a run of all
      # scenarios is sure to build those of the workers, so it has a cache of its own.
      - uses: actions/cache@v4
        with:
          path: .cache/peers
          key: peers-${{ inputs.sample == 'all' }}-${{ hashFiles('hack/lib/peers', 'hack/lib/test/tools', 'tests/tools/**') }}
      # The runner moves HOME, but Java takes the home folder from /etc/passwd.
      - run: |
          git config --global --add safe.directory "$PWD"
          hack/prepare
        env:
          HOME: /root
      - run: hack/test --all ${SAMPLE:+--sample "$SAMPLE"}
        env:
          HOME: /root
          SAMPLE: ${{ inputs.sample }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports
          path: |
            target/tests
            **/target/*-reports
