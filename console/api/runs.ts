import type { StartedRun } from "../../contract/api/common.ts";
import type { DeviceRun } from "../../contract/api/system/runs.ts";
import { ApiError, api } from "./request.ts";

/** Waits for the end of a run on devices. Its failure is thrown. */
export async function completed({ run }: StartedRun): Promise<Extract<DeviceRun, { kind: "completed" }>> {
  const [kind = "", ...id] = run.split("/");
  const params = { kind, id: id.join("/") };
  for (;;) {
    const view = await api.call("GET /v1/runs/:kind/:id", { params, query: { wait: 20 } });
    if (view.kind === "failed") throw new ApiError(view.error);
    if (view.kind === "completed") return view;
  }
}
