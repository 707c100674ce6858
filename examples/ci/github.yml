# Copy to .github/workflows/tenure.yml. Replace `network` with the directory of your services, and `main` with the
# protected branch. Add the secrets TENURE_URL and TENURE_TOKEN (an operator's token).
# The runner needs a route to the Tenure server, from which each job gets the CLI.
name: Tenure

on:
  pull_request:
    branches: [main]
    # `edited` includes a change of the base branch or the description.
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
          fetch-depth: 0
          persist-credentials: false
      - run: tenure ci apply network
        env:
          TENURE_URL: ${{ secrets.TENURE_URL }}
          TENURE_TOKEN: ${{ secrets.TENURE_TOKEN }}
