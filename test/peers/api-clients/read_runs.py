
# Continues the example of docs/guides/api-and-agents.md.
from tenure_client.api.drift_checks import post_drift_checks
from tenure_client.api.imports import post_imports
from tenure_client.api.runs import get_runs_by_kind_by_id

for route, body, reply in [
    (post_drift_checks, models.PostDriftChecks(), models.CompletedDriftCheck),
    (post_imports, models.PostImports.from_dict({"mode": "record", "empty": "refuse"}), models.CompletedImport),
]:
    kind, run = call(route, body=body).run.split("/")
    while (view := call(get_runs_by_kind_by_id, kind, run, wait=25)).kind == "running":
        pass
    assert isinstance(view, reply), view
    print(kind, view.result.outcomes[0].kind)
