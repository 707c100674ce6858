# For `apply: before-merge`. Copy to .github/workflows/tenure-apply.yml, in addition to github.yml, and make the same
# replacements. The label `apply` applies a reviewed pull request. To try again, remove the label and add it again.
name: Tenure apply

on:
  pull_request:
    branches: [main]
    types: [labeled]

permissions:
  contents: read

jobs:
  apply-head:
    if: >-
      github.event.label.name == 'apply' && github.event.pull_request.state == 'open' &&
      github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    steps:
      - uses: actions/checkout@v4
        with:
          ref: ${{ github.event.pull_request.head.sha }}
          fetch-depth: 0
          persist-credentials: false
      - run: tenure ci apply network
        env:
          TENURE_URL: ${{ secrets.TENURE_URL }}
          TENURE_TOKEN: ${{ secrets.TENURE_TOKEN }}
