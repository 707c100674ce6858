# Copy to .gitea/workflows/tenure.yml. Replace `network` with the directory of your services, and `main` with the
# protected branch. Add the secrets TENURE_URL and TENURE_TOKEN (an operator's token).
# The runner needs the `tenure` command and a route to the Tenure server.
name: Tenure

on:
  pull_request:
    branches: [main]
  push:
    branches: [main]

jobs:
  plan:
    # A pull request from a fork gets no secrets; see forks.yml.
    if: github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      # Gitea checks out the pull request's head, not the merge result.
      - name: Merge into the protected branch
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
    # Gitea 1.25 ignores `concurrency`. There, give this label to one runner only, with a capacity of 1.
    runs-on: self-hosted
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
