# Copy to .github/workflows/tenure-pull.yml. Replace `network` with the directory of your services, and `main` with the
# protected branch. Add the secret TENURE_GIT_TOKEN, of a user who may push a branch and open a pull request.
# The job's own token will not do, because its pull requests start no workflow.
name: Tenure pull

on:
  schedule:
    - cron: "17 5 * * *"
  workflow_dispatch:

jobs:
  pull:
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
          ref: main
          fetch-depth: 0
          persist-credentials: false
      - name: Pull, and open a pull request
        env:
          TENURE_URL: ${{ secrets.TENURE_URL }}
          TENURE_TOKEN: ${{ secrets.TENURE_TOKEN }}
          GIT_TOKEN: ${{ secrets.TENURE_GIT_TOKEN }}
        run: |
          status=0
          report=$(tenure pull network) || status=$?
          echo "$report"
          # An argument and the description of a pull request have a limited size.
          report=$(printf '%s\n' "$report" | awk '
            (size += length($0) + 5) <= 30000
            END { if (size > 30000) print "The rest of this report is in the log of the CI job." }')
          # With 3, some differences are left for a person. The others still get their pull request.
          if [ "$status" != 0 ] && [ "$status" != 3 ]; then exit "$status"; fi
          git add --all network
          earlier=$(git rev-parse --quiet --verify origin/tenure/pull || true)
          if [ -n "$earlier" ] && git log --format=%ce "HEAD..$earlier" | grep -qvx tenure@example.invalid; then
            echo "Somebody has added commits to the branch tenure/pull. Merge or delete it first." >&2
            exit 1
          fi
          push() {
            git -c credential.helper= -c credential.helper='!f() { echo username=tenure; echo "password=$GIT_TOKEN"; }; f' \
              push --quiet --force-with-lease="tenure/pull:$earlier" "$@"
          }
          if git diff --cached --quiet; then
            # The change of an open request was undone. Deleting its branch closes it.
            if [ -n "$earlier" ]; then push origin :refs/heads/tenure/pull; fi
            exit "$status"
          fi
          title="Pull changes that were made outside Git"
          git -c user.name=Tenure -c user.email=tenure@example.invalid commit --quiet -m "$title" -m "$report"
          # A push would dismiss the reviews of an equal pull request.
          if [ -z "$earlier" ] || ! git diff --quiet "$earlier" HEAD -- network; then push origin HEAD:refs/heads/tenure/pull; fi
          node --input-type=module - "$title" "$report" <<'END'
          const { GITHUB_API_URL, GITHUB_REPOSITORY, GIT_TOKEN } = process.env;
          const [title, report] = process.argv.slice(2);
          async function call(method, path, fields) {
            const reply = await fetch(`${GITHUB_API_URL}/repos/${GITHUB_REPOSITORY}/pulls${path}`, {
              method,
              headers: { authorization: `token ${GIT_TOKEN}`, "content-type": "application/json" },
              body: JSON.stringify(fields),
            });
            if (!reply.ok) throw new Error(`HTTP ${reply.status}: ${await reply.text()}`);
            return reply.json();
          }
          const [open] = await call("GET", `?base=main&head=${GITHUB_REPOSITORY.split("/")[0]}:tenure/pull`);
          const body = report.replace(/^/gm, "    ");
          if (open === undefined) await call("POST", "", { title, head: "tenure/pull", base: "main", body });
          else if (open.body !== body) await call("PATCH", `/${open.number}`, { body });
          END
          exit "$status"
