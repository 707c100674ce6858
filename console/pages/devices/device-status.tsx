import { Fragment, type ReactNode } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { Badge } from "../../components/feedback.tsx";

export function deviceStates({ sync, state, attention = [] }: DeviceView): readonly string[] {
  return [
    ...(attention.includes("Quarantined") ? ["quarantined"] : []),
    sync.kind,
    ...(attention.includes("NotSaved") ? ["not-saved"] : []),
    ...(state === "managed" ? [] : [state]),
  ];
}

export function DeviceStatus({ device }: { readonly device: DeviceView }): ReactNode {
  return deviceStates(device).map((state) => (
    <Fragment key={state}>
      <Badge state={state} />{" "}
    </Fragment>
  ));
}

export function labelsText({ labels }: DeviceView): string {
  return Object.entries(labels ?? {})
    .map((label) => label.join("="))
    .join(", ");
}

/** A revision that has the device's present desired configuration. */
export function desiredRevision({ sync }: DeviceView): number | undefined {
  if (sync.kind === "not-imported") return undefined;
  return sync.kind === "unchecked" ? sync.desired : sync.revision;
}
