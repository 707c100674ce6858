# Copy to .gitlab-ci.yml. Replace `network` with the directory of your services, and `main` with the protected branch.
# Add the masked variables TENURE_URL and TENURE_TOKEN (an operator's token). Merge requests get no protected variables.
# The runner needs the `tenure` command and a route to the Tenure server.
variables:
  GIT_DEPTH: "0"

tenure-plan:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_TARGET_BRANCH_NAME == "main"
  interruptible: true
  script:
    - |
      if [ "$CI_PROJECT_ID" != "$CI_MERGE_REQUEST_PROJECT_ID" ]; then
        echo "This pipeline runs in a fork. A member of the parent project must select Run pipeline." >&2
        exit 1
      fi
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
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == "main"
  # One at a time. Set the group's process mode to oldest_first to keep the order of the merges.
  resource_group: tenure-apply
  interruptible: false
  script:
    - tenure ci apply network
