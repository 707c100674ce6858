/** The structured errors of resources as conditions. */
import { type Diagnostic, formatPlace } from "../../model/diagnostic.ts";
import { RESOURCE_ERRORS, type ResourceError } from "../../resources/mapping/errors.ts";
import type { DeviceId, ServiceState } from "../desired-state.ts";

export interface ResourceCondition {
  readonly type: "Ready";
  readonly status: "false";
  readonly reason: ResourceError["reason"];
  /** A terminal condition refuses the put. Any other is retried. */
  readonly terminal: boolean;
  readonly message: string;
  /** Field path, such as `spec.vrf`. */
  readonly path: string;
  /** `file:line:column`. */
  readonly source: string;
}

const NOT_READY = { type: "Ready", status: "false" } as const;

export function waitingDevices({ details }: Pick<ServiceState, "details">): DeviceId[] {
  return (details?.resources ?? [])
    .filter(({ preconditions }) => preconditions !== undefined)
    .map(({ device }) => device);
}

export function waitingConditions({
  details,
}: Pick<ServiceState, "details">): (ResourceCondition & { readonly device: DeviceId })[] {
  return (details?.resources ?? []).flatMap(({ device, preconditions = [] }) =>
    preconditions.map(({ message, field, position }) => ({
      ...NOT_READY,
      reason: "FailedPrecondition",
      terminal: false,
      device,
      message,
      path: field,
      source: formatPlace({ kind: "source", position }),
    })),
  );
}

/** The conditions among the diagnostics of a refused put. */
export function terminalConditions(diagnostics: readonly Diagnostic[] = []): {
  readonly conditions?: readonly ResourceCondition[];
} {
  const conditions = diagnostics.flatMap(({ code, message, places: [source, field] }) => {
    const reason = RESOURCE_ERRORS.find((each) => each === code);
    if (reason === undefined || source?.kind !== "source" || field?.kind !== "field") return [];
    return [{ ...NOT_READY, reason, terminal: true, message, path: field.path, source: formatPlace(source) }];
  });
  return conditions.length === 0 ? {} : { conditions };
}
