# This workflow is checked with actionlint, but has never run on GitHub.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      tier:
        description: The word after ./dev test
        type: string
        default: all

permissions:
  contents: read

concurrency:
  group: test-${{ inputs.tier || 'all' }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # ./dev needs Debian and root, and starts a Kubernetes with its own cgroups and networks.
    container:
      image: debian:12
      options: --privileged --cgroupns=host --init
      volumes:
        # The containers of that Kubernetes can't keep their layers on an overlay file system.
        - state:/state
        # With the runner's conda, Kubernetes is downloaded instead of built.
        - /usr/share/miniconda:/usr/share/miniconda
    env:
      XDG_STATE_HOME: /state
      # GitHub sets another one, but Java takes the home of root from /etc/passwd.
      HOME: /root
    steps:
      - name: Install git, and find conda
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          echo /usr/share/miniconda/condabin >>"$GITHUB_PATH"
      - uses: actions/checkout@v5
        with:
          # The tests of upgrades and of the Java API build earlier commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - run: ./dev test "$TIER"
        env:
          TIER: ${{ inputs.tier || 'all' }}
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: |
            **/target/*-reports
            test-harness/target/weeks
