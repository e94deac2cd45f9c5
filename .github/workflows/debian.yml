name: Tests on Debian

on:
  workflow_call:
    inputs:
      name:
        description: Names the caches and the reports
        type: string
        required: true
      command:
        type: string
        required: true
      seed:
        description: The value of SEED in the command
        type: string

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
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
          # A test of the exam lab takes the last release from the history.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # The runner moves HOME, but Java takes the home folder from /etc/passwd. So setup-java's own
      # cache would miss Maven's files here.
      - uses: actions/cache@v6
        with:
          path: /root/.m2/repository
          key: maven-${{ inputs.name }}-${{ hashFiles('**/pom.xml', 'hack/lib/test/*.xml') }}
          restore-keys: maven-
      # Go takes long, and most of the disk, to build upstream's programs.
      - uses: actions/cache@v6
        with:
          path: /root/.cache/jarnetes/tests/programs-*
          key: programs-${{ inputs.name }}-${{ hashFiles('hack/lib/peers', 'hack/lib/test/tools', 'tests/tools/**') }}
      - run: |
          git config --global --add safe.directory "$PWD"
          hack/prepare
        env:
          HOME: /root
      - run: ${{ inputs.command }}
        env:
          HOME: /root
          SEED: ${{ inputs.seed }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ inputs.name }}
          path: |
            target/tests
            **/target/*-reports
