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
          ref: ${{ github.event.pull_request.head.sha }}
          fetch-depth: 0
          persist-credentials: false
      - run: tenure ci apply network
        env:
          TENURE_URL: ${{ secrets.TENURE_URL }}
          TENURE_TOKEN: ${{ secrets.TENURE_TOKEN }}
