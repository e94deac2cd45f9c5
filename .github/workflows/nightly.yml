name: Long suites

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: A number that chooses the random inputs; by default a new one
        type: string
  workflow_call:
    inputs:
      seed:
        type: string
        required: true

permissions:
  contents: read

jobs:
  suite:
    strategy:
      fail-fast: false
      matrix:
        suite: [console, etcd, jdk, kubernetes, labs, packages, platforms, workers]
    uses: ./.github/workflows/debian.yml
    with:
      name: ${{ matrix.suite }}
      command: hack/test --long ${{ matrix.suite }} --seed "$SEED"
      seed: ${{ inputs.seed || github.run_number }}
