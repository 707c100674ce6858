# For `apply: before-merge`. Append to the content of gitlab.yml, and make the same replacements.
# Start this job to apply a reviewed merge request.
tenure-apply-head:
  extends: .tenure
  rules:
    - if: $CI_MERGE_REQUEST_EVENT_TYPE == "merge_train"
      when: never
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_TARGET_BRANCH_NAME == "main"
      when: manual
      # The status tenure/apply gates the merge, also if the plan is applied after this job has ended.
      allow_failure: true
  # It waits for these jobs only, not for the pending statuses. Add your tests.
  needs: [tenure-plan]
  resource_group: tenure-apply
  interruptible: false
  script:
    - git fetch origin "refs/merge-requests/$CI_MERGE_REQUEST_IID/head"
    - git switch --detach "${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-$CI_COMMIT_SHA}"
    - tenure ci apply network
