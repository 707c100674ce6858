/** A running version as the goal of a plan. It is an edit of desired state, whose plan also corrects all drift. */
import { itemsOf } from "../../../codec/items.ts";
import type { RestoreRequest } from "../../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { ObservationDocument } from "../../../contract/documents.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { CompiledEdit } from "../../../services/edits/edit.ts";
import type { EditTarget } from "../../../services/edits/file-yields.ts";
import { wholeEdit } from "../../../services/edits/whole-edit.ts";
import { readScopeReport } from "../../inventory/devices/import/device-scope.ts";
import { configurationToImport } from "../../inventory/devices/import/imported-changes.ts";
import { fittedTree } from "../../inventory/devices/lifecycle/replacement.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { RequestError } from "../../base/request-error.ts";
import { versionTree } from "../../inventory/running/version-tree.ts";
import { findVersion } from "../../inventory/running/versions.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import { type ChangeContext, draftFor, startChange } from "./start-change.ts";
import { storeEdit } from "../../base/stored/stored-edit.ts";

export interface CompiledRestore {
  readonly edit: CompiledEdit;
  /** What the version has and the edit lacks. */
  readonly notices: readonly string[];
}

const NAMED_NODES = 20;

export async function submitRestore(
  context: ChangeContext,
  idOrName: string,
  { version, review, ...options }: RestoreRequest,
  actor: string,
): Promise<StartedSubmission> {
  const { store } = context;
  const device = await findDevice(store, idOrName);
  const document = await storeEdit(store, [device.id], { kind: "restore", version });
  const title = options.title ?? `restore version ${String(version)} of ${device.name}`;
  const change = { ...options, title, includeDrift: "include" } as const;
  return startChange(context, { kind: "edit", document }, { change, actor, draft: draftFor(review, change) });
}

/** Desired state becomes what an import of that read would make it, so a secret or default that is unchanged stays as written. */
export async function compileRestore(
  context: ServerContext,
  record: DeviceRecord,
  number: number,
  target: EditTarget,
): Promise<CompiledRestore> {
  const version = await findVersion(context.store, record, { version: number }).catch((error: unknown) => {
    if (!(error instanceof RequestError)) throw error;
    throw new RefusedError(`${error.message}. To list the versions, run: tenure history ${record.name}`, []);
  });
  const read = (await versionTree(context, version)).tree;
  const { tree, unfit } =
    read.schema === target.schema ? { tree: read, unfit: [] } : fittedTree(itemsOf(read), target.schema);
  const { scopeReport } = version;
  const { unmanaged = [] } = (await readScopeReport(context.store, scopeReport)) ?? {};
  const { knowledge } = await context.referenceOf(record);
  const observation = {
    device: record.id,
    moduleSet: target.desired.moduleSet,
    ...(knowledge !== undefined && { knowledge }),
    basicMode: await basicModeOf(context, record.id),
    ...(scopeReport !== undefined && { scopeReport }),
  };
  const goal = await configurationToImport(context, observation, tree, unmanaged);
  const deactivated = unmanaged.flatMap(({ path, reason }) => (reason === "deactivated" ? path : []));
  const unread = unmanaged.flatMap(({ path, reason }) => (reason === "deactivated" ? [] : path));
  const notice = (paths: readonly string[], why: string): readonly string[] =>
    paths.length === 0 ? [] : [`${record.name}: not restored, because ${why}: ${namesText(paths, NAMED_NODES)}.`];
  return {
    edit: wholeEdit(goal.tree, `version ${String(number)}`, target),
    notices: [
      ...notice(unfit, "the present modules do not allow them"),
      ...notice(deactivated, "the version has them deactivated, which counts as absent"),
      ...notice(unread, "they are unmanaged"),
    ],
  };
}

/** A version does not say how the device reports defaults, but its latest comparison does. */
async function basicModeOf({ store, read }: ServerContext, id: string): Promise<ObservationDocument["basicMode"]> {
  const { observation } = (await store.condition({ kind: "device", id }, "InSync")) ?? {};
  return observation === undefined ? "explicit" : (await readObservation(read, observation)).basicMode;
}
