# Copy to .github/workflows/tenure.yml. Replace `network` with the directory of your services, and `main` with the
# protected branch. Add the secrets TENURE_URL and TENURE_TOKEN (an operator's token).
# The runner needs the `tenure` command and a route to the Tenure server.
name: Tenure

on:
  pull_request:
    branches: [main]
    # `edited` includes a change of the base branch.
    types: [opened, synchronize, reopened, edited]
  merge_group:
    branches: [main]
  push:
    branches: [main]

# The Tenure server writes the comment and the status with its own token.
permissions:
  contents: read

jobs:
  plan:
    # A pull request from a fork gets no secrets; see forks.yml.
    if: github.event_name == 'merge_group' || github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    concurrency:
      group: tenure-plan-${{ github.event.pull_request.number || github.sha }}
      cancel-in-progress: true
    steps:
      - uses: actions/checkout@v4
        with:
          ref: ${{ github.event.pull_request.head.sha || github.sha }}
          fetch-depth: 0
          persist-credentials: false
      # GitHub's own trial merge can be hours old.
      - name: Merge into the protected branch
        if: github.event_name == 'pull_request'
        run: |
          head=$(git rev-parse HEAD)
          git switch --detach origin/main
          git -c user.name=Tenure -c user.email=tenure@example.invalid merge --no-ff --no-edit "$head"
      - run: tenure ci plan network
        env:
          TENURE_URL: ${{ secrets.TENURE_URL }}
          TENURE_TOKEN: ${{ secrets.TENURE_TOKEN }}

  apply:
    if: github.event_name == 'push'
    runs-on: self-hosted
    # One at a time. GitHub keeps only the newest waiting job, whose commit includes the others.
    concurrency:
      group: tenure-apply
      cancel-in-progress: false
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: tenure ci apply network
        env:
          TENURE_URL: ${{ secrets.TENURE_URL }}
          TENURE_TOKEN: ${{ secrets.TENURE_TOKEN }}
