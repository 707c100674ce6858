import type { ReactNode } from "react";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { useAction } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure } from "../../components/feedback.tsx";

const RESULTS = { saved: "Saved.", running: "The save waits for the device." } as const;

/** Nothing for a device that cannot save, or whose commits do. */
export function SaveButton({ device: { name, discovery } }: { readonly device: DeviceDetail }): ReactNode {
  const save = useAction(() => api.call("POST /v1/devices/:device/save", { params: { device: name } }));
  if (discovery?.saveMethod !== "copy-config" && discovery?.saveMethod !== "rpc") return null;
  return (
    <div className="row padded">
      <button type="button" disabled={save.isPending} onClick={() => save.mutate(undefined)}>
        Save as startup configuration
      </button>
      <span role="status">{save.data && RESULTS[save.data.result]}</span>
      <Failure error={save.error} />
    </div>
  );
}
