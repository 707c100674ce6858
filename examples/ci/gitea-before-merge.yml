# For `apply: before-merge`. Copy to .gitea/workflows/tenure-apply.yml, in addition to gitea.yml, and make the same
# replacements. The label `apply` applies a reviewed pull request. To try again, remove the label and add it again.
# While the label is set, adding any other label starts the job too.
name: Tenure apply

on:
  pull_request:
    branches: [main]
    types: [labeled]

jobs:
  apply-head:
    if: >-
      contains(github.event.pull_request.labels.*.name, 'apply') && github.event.pull_request.state == 'open' &&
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
