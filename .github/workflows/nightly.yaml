# This workflow is checked with actionlint, but has never run on GitHub.
# It looks for faults that are older than the last commit, so it runs for no pull request.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    uses: ./.github/workflows/test.yaml
    with:
      tier: nightly
