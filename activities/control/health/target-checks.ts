/** The server's part in planning health checks. */
import type { PlanTarget } from "../../../contract/activities/observation.ts";
import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import type { ChecksDocument, ProposalDocument } from "../../../contract/documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { DesiredDevice, RevisionBody, ServiceState } from "../../../services/desired-state.ts";
import {
  type CheckOptions,
  assignChecks,
  monitoredResources,
  selects,
} from "../../../services/health/assign-checks.ts";
import { canonicalText, readFormat } from "../../documents.ts";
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

/** A requested check must not silently check nothing. */
export async function refuseUnusedChecks(context: GraphContext, request: StorePlanRequest): Promise<void> {
  await refuseUnknownDevices(context, request);
  const {
    options: { checks = [] },
    proposal,
  } = request;
  if (proposal === undefined || !checks.some(({ check }) => check === "resources")) return;
  const { body } = await readFormat<ProposalDocument>(context.read, proposal, "tenure-proposal/1");
  const { services } = await readFormat<RevisionBody>(context.read, body, "tenure-revision/1");
  if (
    services.some((each) => each.kind === "put" && each.targets.some((id) => monitoredResources(each, id).length > 0))
  )
    return;
  throw new RefusedError(
    "health check resources: this change puts no Interface or BGPPeer resource. No plan was made.",
    [],
  );
}

async function refuseUnknownDevices(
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
