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
    # On Gitea, use the label of tenure.yml.
    runs-on: self-hosted
    env:
      NUMBER: ${{ github.event.inputs.number }}
      COMMIT: ${{ github.event.inputs.head }}
      COMMAND: ${{ github.event.inputs.command }}
    steps:
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - name: Install the server's release of the CLI
        env:
          TENURE_URL: ${{ secrets.TENURE_URL }}
        run: |
          cli=$(mktemp -d "${RUNNER_TEMP:-/tmp}/tenure.XXXXXX")
          node --input-type=module - "${TENURE_URL:?is not set for this job}" "$cli/install.mjs" <<'END'
          import { writeFileSync } from "node:fs";
          for (const server of process.argv[2].split(",")) {
            try {
              const url = new URL("/cli/install.mjs", server);
              const isPrivate = url.protocol === "https:" || /^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname);
              if (!isPrivate && process.env.TENURE_API_PLAINTEXT !== "true") throw new Error("use https");
              const reply = await fetch(url, { redirect: "error", signal: AbortSignal.timeout(60000) });
              if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
              writeFileSync(process.argv[3], await reply.text());
              process.exit(0);
            } catch (error) {
              console.error(`Cannot get the CLI from ${server}: ${error.cause?.message || error.message}`);
            }
          }
          console.error("Check TENURE_URL. For a private CA, set NODE_EXTRA_CA_CERTS.");
          process.exit(1);
          END
          node "$cli/install.mjs" "$cli/tenure"
          echo "$cli/tenure/bin" >> "$GITHUB_PATH"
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
