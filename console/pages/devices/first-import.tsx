/** The import that makes a new device's running configuration its desired state. */
import type { ReactNode } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { useAction } from "../../api/queries.ts";
import { ApiError, api } from "../../api/request.ts";
import { completed } from "../../api/runs.ts";
import { Failure } from "../../components/feedback.tsx";
import { useRole } from "../identity/session.ts";

export async function importDevice(device: string): Promise<void> {
  const body = { devices: [device], mode: "record", empty: "refuse" } as const;
  const run = await completed(await api.call("POST /v1/imports", { body }));
  const outcome = run.runKind === "import" ? run.result.outcomes[0] : undefined;
  if (outcome?.kind === "failed") throw new ApiError({ code: outcome.code, message: outcome.message });
}

/** For a device that was added, and whose import has failed or was never started. */
export function ImportButton({ device }: { readonly device: DeviceView }): ReactNode {
  const run = useAction(importDevice);
  if (!useRole("admin") || device.sync.kind !== "not-imported") return null;
  return (
    <>
      <button type="button" disabled={run.isPending} onClick={() => run.mutate(device.id)}>
        {run.isPending ? "Importing…" : "Import the configuration"}
      </button>
      <Failure error={run.error} />
    </>
  );
}
