# Copy to .gitlab-ci.yml. Replace `network` with the directory of your services, and `main` with the protected branch.
# Add the masked variables TENURE_URL and TENURE_TOKEN (an operator's token). Merge requests get no protected variables.
# The runner needs a route to the Tenure server, from which each job gets the CLI.
variables:
  GIT_DEPTH: "0"

.tenure:
  # Any image with Git and Node 26 or newer will do.
  image: node:26-bookworm
  before_script:
    - |
      if [ "$CI_PROJECT_ID" != "${CI_MERGE_REQUEST_PROJECT_ID:-$CI_PROJECT_ID}" ]; then
        echo "This pipeline runs in a fork. A member of the parent project must select Run pipeline." >&2
        exit 1
      fi
    # Installs the server's release of the CLI.
    - |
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
      export PATH="$cli/tenure/bin:$PATH"

tenure-plan:
  extends: .tenure
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_TARGET_BRANCH_NAME == "main"
  interruptible: true
  script:
    # A repeated job gets the same merged result, which may be old. A merge train's commit is planned as it is.
    - |
      if [ "$CI_MERGE_REQUEST_EVENT_TYPE" != merge_train ]; then
        head=${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-$CI_COMMIT_SHA}
        git fetch origin +refs/heads/main:refs/remotes/origin/main "refs/merge-requests/$CI_MERGE_REQUEST_IID/head"
        git switch --detach origin/main
        git -c user.name=Tenure -c user.email=tenure@example.invalid merge --no-ff --no-edit "$head"
      fi
    - tenure ci plan network

tenure-apply:
  extends: .tenure
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == "main"
  # One at a time. Set the group's process mode to oldest_first to keep the order of the merges.
  resource_group: tenure-apply
  interruptible: false
  script:
    - tenure ci apply network

# Writes changes that were made outside Git into the files, and opens a merge request. Add a pipeline schedule, and the
# masked variable TENURE_GIT_TOKEN: a project access token with the scope write_repository.
tenure-pull:
  extends: .tenure
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" && $CI_COMMIT_BRANCH == "main" && $TENURE_GIT_TOKEN
  script:
    - git fetch --prune origin '+refs/heads/*:refs/remotes/origin/*'
    - |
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
        git -c credential.helper= -c credential.helper='!f() { echo username=tenure; echo "password=$TENURE_GIT_TOKEN"; }; f' \
          push --quiet --force-with-lease="tenure/pull:$earlier" "$@"
      }
      if git diff --cached --quiet; then
        # The change of an open request was undone. Deleting its branch closes it.
        if [ -n "$earlier" ]; then push "$CI_PROJECT_URL.git" :refs/heads/tenure/pull; fi
        exit "$status"
      fi
      title="Pull changes that were made outside Git"
      git -c user.name=Tenure -c user.email=tenure@example.invalid commit --quiet -m "$title" -m "$report"
      # A push would dismiss the reviews of an equal pull request.
      if [ -z "$earlier" ] || ! git diff --quiet "$earlier" HEAD -- network; then
        # A push option is one line, in which GitLab reads \n as a line break.
        description=$(printf '%s\n' "$report" | awk '{ gsub(/\\n/, "&    "); printf "\\n    %s", $0 }')
        push -o merge_request.create -o merge_request.target=main -o merge_request.remove_source_branch \
          -o merge_request.description="$title.\n$description" "$CI_PROJECT_URL.git" HEAD:refs/heads/tenure/pull
      fi
      exit "$status"
