/** The server's part in planning health checks. */
import type { PlanTarget } from "../../../contract/activities/observation.ts";
import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import type { ChecksDocument } from "../../../contract/documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { DesiredDevice, ServiceState } from "../../../services/desired-state.ts";
import { type CheckOptions, assignChecks, selects } from "../../../services/health/assign-checks.ts";
import { canonicalText } from "../../documents.ts";
import { RefusedError } from "../../to-application-failure.ts";
import type { GraphContext } from "../graph-context.ts";

export async function targetChecks(
  { store }: GraphContext,
  device: DeviceRecord,
  services: readonly Pick<ServiceState, "name" | "details">[],
  options: CheckOptions = {},
): Promise<Pick<PlanTarget, "checks">> {
  const document: ChecksDocument = { format: "tenure-checks/1", checks: assignChecks(device, services, options) };
  return document.checks.length === 0 ? {} : { checks: await store.documents.put(canonicalText(document)) };
}

export async function linkedServices(
  { store }: GraphContext,
  { links }: DesiredDevice,
): Promise<readonly ServiceState[]> {
  if (links.length === 0) return [];
  const services = [...new Set(links.map(({ service }) => service))].sort();
  return [...(await store.desiredState({ devices: [], services })).services.values()];
}

/** A mistyped device name must not silently remove a check. */
export async function refuseUnusedChecks(
  { store }: GraphContext,
  { options, sections, unreachable }: StorePlanRequest,
): Promise<void> {
  const named = options.checks?.flatMap(({ devices = [] }) => devices) ?? [];
  if (named.length === 0) return;
  const ids = new Set([...sections, ...unreachable].map(({ device }) => device));
  const planned = (await store.devices()).filter(({ id }) => ids.has(id));
  const unused = named.find((each) => !planned.some((device) => selects(each, device)));
  if (unused !== undefined)
    throw new RefusedError(
      `health check for ${unused}: no device of this plan matches. Checks run only on the plan's devices. No plan was made.`,
      [],
    );
}
