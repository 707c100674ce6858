/** The last stage of a put: what its plan says besides the changes. */
import { compareText } from "../../../model/compare-text.ts";
import { type Diagnostic, formatPlace } from "../../../model/diagnostic.ts";
import { getOrCreate, grouped } from "../../../model/grouped.ts";
import { isWithin, listPathText, parentPathText, subtreeRoots } from "../../../model/path.ts";
import type { Difference } from "../../../plan/documents/difference.ts";
import { valueToJson } from "../../../plan/documents/node-json.ts";
import { counted } from "../../../plan/text/value-text.ts";
import type { DeviceId, Inconsistency } from "../../../services/desired-state.ts";
import type { Inventory } from "../../../services/inputs/inventory.ts";
import { overridesOf } from "../../../services/overrides/overrides.ts";
import { requirementText } from "../../../services/ownership/draft/list-order.ts";
import { linkedNode } from "../../../services/ownership/link-index.ts";
import type { Proposal } from "../../../services/ownership/propose.ts";
import type { PutChoice } from "../../../services/put/choose-changes.ts";
import type { CompiledPut } from "../../../services/put/compile-changes.ts";
import { reasonsIn } from "../../../services/status.ts";
import { revisionsFacts } from "../../intent/history/revision-facts.ts";
import type { CompiledSubmission } from "../../inventory/compile-context.ts";
import { type Notice, asNotices } from "../../base/stored/notices.ts";
import type { PutDocuments } from "./put-documents.ts";
import { lostFiles } from "../commits/lost-files.ts";

/** Of each service and decision. */
const SHOWN_NODES = 10;
const SHOWN_NOTICES = 200;

export async function putNotes(
  documents: PutDocuments,
  { context, choice }: CompiledPut,
  proposal: Proposal,
): Promise<NonNullable<CompiledSubmission["terms"]>> {
  const { instances, stored, warnings, submission } = documents;
  const { body, devices } = proposal;
  const { inventory } = context.nextInputs;
  const [put, planned] = [new Set(body.services.map(({ name }) => name)), new Set(devices)];
  const unchanged = instances.filter(({ written }) => !put.has(written.name));
  const theirs = [...new Set(unchanged.flatMap(({ targets }) => targets))];
  const unread = theirs.filter((id) => !planned.has(id)).length;
  const { left, undone } = overrides(documents, choice, proposal);
  // The section of a device that is read lists its drift.
  const drift = choice.notCorrected.filter(
    ({ devices: [id = ""] = [], reason }) => reason === "unreadable" || !planned.has(id),
  );
  const lists = {
    skippedDevices: [...new Set(instances.flatMap(({ targets }) => targets))].filter((id) => !planned.has(id)).sort(),
    adopted: instances.flatMap(({ written: { name, adopt } }) =>
      adopt && put.has(name) && !stored.has(name) ? name : [],
    ),
    notCorrected: merged([...(await described(documents, left)), ...documents.newer.notCorrected, ...drift], inventory),
    undone: merged([...(await described(documents, undone)), ...documents.newer.undone, ...choice.undone], inventory),
    withoutFile: await withoutFile(documents),
    notices: [...asNotices("request", documents.notices), ...noticesOf([...warnings, ...(proposal.warnings ?? [])])],
  };
  return {
    ...(unchanged.length > 0 && { unchanged: { services: unchanged.length, devices: theirs.length, unread } }),
    ...(lists.notCorrected.length > 0 && submission.directories && { directories: submission.directories }),
    ...Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)),
  };
}

async function withoutFile(documents: PutDocuments): Promise<readonly string[]> {
  const { history, store, submission, definitions, documentScope } = documents;
  const put = { directories: submission.directories, given: definitions, stored: await store.definitions() };
  const lost = new Set(lostFiles(history.originFiles.table.definitions, put).map(({ name }) => name));
  return [...lost].filter((name) => documentScope("definitions", name)).sort();
}

export function noticesOf(warnings: readonly Diagnostic[]): readonly Notice[] {
  const shown = warnings
    .slice(0, SHOWN_NOTICES)
    .map(
      ({ message, places, remedy }) =>
        `${places.map(formatPlace).join(", ")}: ${[message, remedy ?? []].flat().join("; ")}.`,
    );
  const more = warnings.length - shown.length;
  const rest = more === 0 ? [] : [`${counted(more, "more warning")} not shown; a smaller change shows them.`];
  return asNotices("request", [...shown, ...rest]);
}

type Override = Inconsistency & { readonly service: string };

/** The unmet requirements of submitted services that earlier revisions caused: those that stay, and those that a write ends. */
function overrides(
  { instances, stored }: PutDocuments,
  { reverted }: PutChoice,
  { body }: Proposal,
): { readonly left: readonly Override[]; readonly undone: readonly Override[] } {
  const statuses = new Map(body.statuses.map(({ service, status }) => [service, status]));
  const writes = new Map(body.devices.map((each) => [each.device, each]));
  const written = new Map<DeviceId, ReadonlySet<string>>();
  const isWritten = ({ device, path, insert }: Inconsistency): boolean =>
    getOrCreate(written, device, () => {
      const { put = [], remove = [] } = writes.get(device) ?? {};
      return new Set([...put.map(({ item }) => item.path), ...remove].flatMap(subtreeRoots));
    }).has(insert ? listPathText(path) : path);
  const lists = instances.map(({ written: { name: service } }) => {
    const { status: before = { kind: "consistent" } as const, revision = 0 } = stored.get(service) ?? {};
    const status = statuses.get(service) ?? before;
    const staying = new Set(reasonsIn(status).map(linkedNode));
    const named = (reason: Inconsistency): Override => ({ ...reason, service });
    // A revert counts as the service's last put, and its nodes become overrides now.
    const left = overridesOf({ status, revision: reverted.has(service) ? 0 : revision });
    const ended = reasonsIn(before).filter((each) => each.when === undefined && !staying.has(linkedNode(each)));
    return { left: left.filter((each) => each.revision !== 0).map(named), undone: ended.filter(isWritten).map(named) };
  });
  return { left: lists.flatMap(({ left }) => left), undone: lists.flatMap(({ undone }) => undone) };
}

/** A deleted entry stands for its nodes. */
async function described({ history }: PutDocuments, all: readonly Override[]): Promise<readonly Difference[]> {
  const differences: Difference[] = [];
  const revisions = all.map(({ revision }) => revision);
  const facts = await revisionsFacts(history, revisions);
  for (const group of grouped(all, ({ service, device, revision }) => `${service} ${device} ${revision}`).values()) {
    const missing = new Set(group.flatMap(({ path, reason }) => (reason === "missing" ? path : [])));
    const tops = group.filter(({ path }) => !isWithin(parentPathText(path), missing));
    for (const [index, override] of tops.slice(0, SHOWN_NODES).entries()) {
      const { service, device, path, required, found, revision } = override;
      const requirement = requirementText(override) ?? (required === undefined ? "present" : undefined);
      differences.push({
        ...{ service, reason: "override", devices: [device], path, decision: facts.get(revision) ?? { revision } },
        ...(requirement !== undefined && { requirement }),
        ...(required && { required: valueToJson(required) }),
        ...(found && { found: valueToJson(found) }),
        ...(index === SHOWN_NODES - 1 && tops.length > SHOWN_NODES && { more: tops.length - SHOWN_NODES }),
      });
    }
  }
  return differences;
}

/** Devices with the same difference share an entry, and get their names. */
function merged(all: readonly Difference[], inventory: Inventory): readonly Difference[] {
  return [...grouped(all, (each) => JSON.stringify({ ...each, devices: undefined })).values()]
    .flatMap((group) => {
      const devices = group.flatMap((each) => each.devices ?? []).map((id) => inventory.device(id)?.name ?? id);
      return group.slice(0, 1).map((first) => (devices.length === 0 ? first : { ...first, devices: devices.sort() }));
    })
    .sort((a, b) => compareText(a.service, b.service));
}
