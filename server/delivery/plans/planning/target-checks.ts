/** The server's part in planning health checks. */
import type { PlanTarget } from "../../../../contract/activities/observation.ts";
import type { StorePlanRequest } from "../../../../contract/activities/plan.ts";
import type { ChecksDocument, ProposalDocument } from "../../../../contract/documents.ts";
import type { PlanOptions } from "../../../../contract/workflows.ts";
import { sharedDocument } from "../../../../graph/documents/shared-documents.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { checkSelectorCost, isSelector, namesIn, selectDevices } from "../../../../model/device-selector.ts";
import type { DesiredDevice, RevisionBody, ServiceState } from "../../../../services/desired-state.ts";
import {
  type CheckOptions,
  assignChecks,
  monitoredResources,
  selects,
} from "../../../../analysis/health/assign-checks.ts";
import { countsOnlyMark } from "../../../../analysis/health/plan-state.ts";
import { canonicalText, readFormat } from "../../../../graph/documents/typed-documents.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { orRefuse } from "../../../inventory/compile-context.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { compareNames } from "../../../../plan/review/device-ranges.ts";

/** Every round of the checks reads each of them. */
const MAX_WITNESSES = 20;

interface CheckedServices extends Pick<ChecksDocument, "ifWritten"> {
  readonly services: readonly Pick<ServiceState, "name" | "details">[];
}

export async function targetChecks(
  context: ServerContext,
  device: DeviceRecord,
  { services, ifWritten }: CheckedServices,
  options: CheckOptions = {},
): Promise<Pick<PlanTarget, "checks">> {
  const { store } = context;
  const checks = assignChecks(device, services, options);
  const witnesses = await witnessesOf(store, checks);
  const others = witnesses
    .filter(({ id }) => id !== device.id)
    .map((each) => ({ device: each.id, name: each.name, ...countsOnlyMark(context.profileOf(each)) }));
  const document: ChecksDocument = {
    format: "tenure-checks/1",
    checks,
    ifWritten,
    ...(others.length > 0 && { witnesses: others }),
  };
  return checks.length === 0 ? {} : { checks: await store.documents.put(canonicalText(document)) };
}

export async function witnessesOf(store: GraphStore, checks: CheckOptions["checks"]): Promise<readonly DeviceRecord[]> {
  const selectors = witnessSelectors(checks);
  return selectors.length === 0 ? [] : selectedBy(selectors, await store.devices());
}

function witnessSelectors(checks: CheckOptions["checks"] = []): readonly string[] {
  return [...new Set(checks.flatMap((spec) => (spec.check === "state" ? (spec.witnesses ?? []) : [])))];
}

function selectedBy(selectors: readonly string[], devices: readonly DeviceRecord[]): readonly DeviceRecord[] {
  const selected = devices.filter((device) => selectors.some((each) => selects(each, device)));
  return selected.sort((a, b) => compareNames(a.name, b.name));
}

async function refuseBadWitnesses({ store }: ServerContext, { checks }: CheckOptions): Promise<void> {
  const selectors = witnessSelectors(checks);
  if (selectors.length === 0) return;
  const all = await store.devices();
  orRefuse(checkSelectorCost(selectors, all.length));
  for (const selector of selectors.filter(isSelector)) orRefuse(selectDevices(selector, all));
  const unknown = selectors.find((each) => selectedBy([each], all).length === 0);
  if (unknown !== undefined)
    throw new RefusedError(`witness ${unknown}: there is no such device. No plan was made.`, []);
  const { length } = selectedBy(selectors, all);
  if (length > MAX_WITNESSES)
    throw new RefusedError(
      `${selectors.join(", ")} selects ${String(length)} witnesses; the limit is ${String(MAX_WITNESSES)}. No plan was made.`,
      [],
    );
}

/** A service no longer owns what it deletes, so ownership alone would drop the checks of the change being completed. */
export async function servicesOfDriftPlan(
  { store, read }: ServerContext,
  { links }: DesiredDevice,
  { completes }: PlanOptions,
): Promise<CheckedServices> {
  const proposal = completes === undefined ? undefined : await sharedDocument<ProposalDocument>(read, completes);
  const changed = new Set(proposal?.services.map(({ name }) => name));
  const linked = new Set(links.map(({ service }) => service));
  return {
    services: (await store.services()).filter(({ name }) => changed.has(name) || linked.has(name)),
    ifWritten: [...linked].filter((name) => !changed.has(name)),
  };
}

/** A requested check must not silently check nothing. */
export async function refuseUnusedChecks(context: ServerContext, request: StorePlanRequest): Promise<void> {
  await refuseUnknownDevices(context, request);
  await refuseBadWitnesses(context, request.options);
  const {
    options: { checks = [] },
    proposal,
  } = request;
  if (proposal === undefined || !checks.some(({ check }) => check === "resources")) return;
  const { body, unchanged } = await readFormat<ProposalDocument>(context.read, proposal, "tenure-proposal/1");
  // The resources may be among the unchanged services, as when every put of a directory has the same options.
  if (unchanged !== undefined) return;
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
  { store, read }: ServerContext,
  { options, sections, unreachable, proposal }: StorePlanRequest,
): Promise<void> {
  const named = [...new Set(options.checks?.flatMap(({ devices = [] }) => devices.flatMap(namesIn)))];
  if (named.length === 0) return;
  const document = proposal === undefined ? undefined : await sharedDocument<ProposalDocument>(read, proposal);
  const ids = new Set([...sections, ...unreachable].map(({ device }) => device).concat(document?.skippedDevices ?? []));
  const all = await store.devices();
  orRefuse(checkSelectorCost(named, all.length));
  const planned = all.filter(({ id }) => ids.has(id));
  const unused = named.find((each) => !planned.some((device) => selects(each, device)));
  if (unused !== undefined)
    throw new RefusedError(
      `health check for ${unused}: no device of this plan matches. Checks run only on the plan's devices. No plan was made.`,
      [],
    );
  for (const selector of named.filter(isSelector)) orRefuse(selectDevices(selector, all));
}
