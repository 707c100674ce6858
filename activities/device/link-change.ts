/** Records what a plan does to a device's links, and whether they work, in the session of planning. */
import type { DeviceModel } from "../../analysis/health/device-state.ts";
import { runsIgp } from "../../analysis/links/facts.ts";
import {
  type FactsChange,
  LINK_CHANGE_FORMAT,
  type LinkDocument,
  mayBreakLinks,
  needsCables,
  shutPorts,
  touchesLinks,
} from "../../analysis/links/link-change.ts";
import { readFacts } from "../../analysis/links/read-facts.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import type { DevicePlan } from "../../plan/section/plan-device.ts";
import { collectTables } from "../../plan/state/collect-tables.ts";
import { isPartOf } from "../../plan/state/expected-state.ts";
import { PROTOCOLS, type StateTable, type TableName, withoutTimers } from "../../plan/state/tables.ts";
import { isSameSpec } from "../../resources/mapping/whole-objects.ts";
import { breathe } from "../../runtime/in-turns.ts";
import { problemText, sourceOf } from "./health/read-tables.ts";
import type { SectionRequest } from "./section-request.ts";
import { errorText } from "./write/device-attempt.ts";

/** The digest of a LinkDocument. Undefined if the plan changes no end of a link, and no LLDP neighbor is of use. */
export async function storeLinkChange(
  request: SectionRequest,
  plan: DevicePlan,
  section: PlanSection,
): Promise<string | undefined> {
  const { purpose, options, target, documents } = request;
  if (purpose !== "plan") return undefined;
  // These were reviewed as the preview of a step, and as the plan of all devices. Their checks still need neighbors.
  const wasReviewed = options.step !== undefined || options.late !== undefined;
  const change = wasReviewed ? undefined : await changedFacts(request, plan, section);
  if (change === undefined && !checksCables(request, section)) return undefined;
  const tables = await readNamed(request, neededTables(change));
  if (change === undefined && tables.every(({ rows = [] }) => rows.length === 0)) return undefined;
  const document: LinkDocument = { format: LINK_CHANGE_FORMAT, device: target.device.id, ...change, tables };
  return documents.put(canonicalText(document));
}

function checksCables({ observed, knowledge }: SectionRequest, { state }: PlanSection): boolean {
  if (state?.reach === undefined) return false;
  return state.reach.ports.length > 0 || needsCables(readFacts(observed.tree, knowledge.profile));
}

async function changedFacts(
  request: SectionRequest,
  { operations, expected }: DevicePlan,
  { takesDown }: PlanSection,
): Promise<FactsChange | undefined> {
  const { tree } = request.observed;
  const { profile } = request.knowledge;
  const paths = operations.map(({ path }) => path);
  const hasAdjacency = (port: string): boolean =>
    readFacts(tree, profile).ports.some((each) => runsIgp(each) && isPartOf(each.name, port));
  if (!touchesLinks(paths) && takesDown?.interfaces.some(hasAdjacency) !== true) return undefined;
  const before = readFacts(tree, profile);
  await breathe();
  const after = readFacts(expected, profile);
  return isSameSpec(before, after) ? undefined : { before, after };
}

function neededTables(change: FactsChange | undefined): readonly TableName[] {
  const needsProtocols = change !== undefined && (mayBreakLinks(change) || shutPorts(change).length > 0);
  // The interfaces show whether the device hides its state.
  return needsProtocols ? ["interfaces", ...PROTOCOLS, "lldp"] : ["lldp"];
}

async function readNamed(request: SectionRequest, names: readonly TableName[]): Promise<readonly StateTable[]> {
  const source = sourceOf(request.connection, modelOf(request));
  const tables = await collectTables(
    (name) => (names.includes(name) ? source(name) : undefined),
    (error) => problemText(errorText(error)),
  );
  return withoutTimers(tables.filter(({ name }) => name !== "interfaces" && names.includes(name)));
}

function modelOf({ observed, knowledge }: SectionRequest): DeviceModel {
  return { schema: observed.tree.schema, profile: knowledge.profile };
}
