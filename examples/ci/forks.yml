# For pull requests from forks, on GitHub and Gitea. Copy it beside tenure.yml, and make the same replacements.
# A maintainer reads the pull request, then starts this workflow. Add no step that runs code from the checkout.
name: Tenure for a fork

on:
  workflow_dispatch:
    inputs:
      number:
        description: Number of the pull request
        required: true
      head:
        description: Full hash of the commit that you read
        required: true
      command:
        description: Use apply only if the repository applies before the merge
        type: choice
        options: [plan, apply]
        default: plan

permissions:
  contents: read

jobs:
  fork:
    runs-on: self-hosted
    env:
      NUMBER: ${{ github.event.inputs.number }}
      COMMIT: ${{ github.event.inputs.head }}
      COMMAND: ${{ github.event.inputs.command }}
    steps:
      - uses: actions/checkout@v4
        with:
          ref: refs/pull/${{ github.event.inputs.number }}/head
          fetch-depth: 0
          persist-credentials: false
      - name: Check that the head is the commit that was read
        run: test "$(git rev-parse HEAD)" = "$COMMIT"
      - name: Merge into the protected branch
        if: github.event.inputs.command == 'plan'
        run: |
          head=$(git rev-parse HEAD)
          git switch --detach origin/main
          git -c user.name=Tenure -c user.email=tenure@example.invalid merge --no-ff --no-edit "$head"
      - run: tenure ci "$COMMAND" network --pull-request "$NUMBER" --head "$COMMIT"
        env:
          TENURE_URL: ${{ secrets.TENURE_URL }}
          TENURE_TOKEN: ${{ secrets.TENURE_TOKEN }}
