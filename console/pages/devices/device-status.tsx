import type { ReactNode } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { Badge } from "../../components/feedback.tsx";

export function DeviceStatus({ device }: { readonly device: DeviceView }): ReactNode {
  return (
    <>
      <Badge state={device.sync.kind} /> {device.state !== "managed" && <Badge state={device.state} />}
    </>
  );
}

export function labelsText({ labels }: DeviceView): string {
  return Object.entries(labels ?? {})
    .map((label) => label.join("="))
    .join(", ");
}
