name: Tests

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  quick:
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
          cache: maven
      # The slow tests need nothing more, and this is their only run on macOS and Windows.
      - run: mvn --batch-mode --fail-at-end verify "-Dgroups=none() | random | slow"
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: quick-reports-${{ matrix.runner }}-${{ matrix.java }}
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

  ci:
    uses: ./.github/workflows/debian.yml
    with:
      name: ci
      command: .ci/run
