/** What `tenure export` needs besides the texts of versions. */
import type { ExpectedText, ExportedDevice } from "../../../contract/api/export/views.ts";
import { treeOfContent } from "../../../graph/documents/content-trees.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import { commentMark } from "../../../plan/review/configuration-text.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { guessesSecrets } from "../../../plan/device/secrets/guessed-secrets.ts";
import { readScopeReport } from "../../inventory/devices/import/device-scope.ts";
import { failedReads } from "../../inventory/devices/reach.ts";
import { overdueTest } from "../../inventory/devices/read-ages.ts";
import { skippedReads } from "../../inventory/devices/skipped-reads.ts";
import { findPlan } from "../../delivery/plans/find-plan.ts";
import { readHeader, readSection } from "../../base/stored/plan-document.ts";
import { notFound } from "../../base/request-error.ts";
import { withPresentRules } from "../../inventory/running/version-tree.ts";
import { shownTree } from "../../inventory/running/shown-tree.ts";
import { creditedVersion } from "../../inventory/running/version-credit.ts";
import { treeText } from "../../inventory/running/version-text.ts";
import { runningState } from "../../inventory/running/versions.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";

export async function exportedDevices(context: ServerContext): Promise<readonly ExportedDevice[]> {
  const devices: ExportedDevice[] = [];
  const failed = failedReads(await context.store.conditions());
  const records = await context.store.everyDevice();
  const overdue = overdueTest(context.store, records);
  for (const record of sortNaturally(records, ({ name }) => name)) {
    const { id, name, state } = record;
    const named = {
      device: id,
      name,
      removed: state === "removed",
      paused: state === "paused",
      readError: failed.get(id),
    };
    const read = await lastRead(context, record);
    const isOverdue = overdue(id, read.readAt) !== undefined;
    devices.push({ ...named, ...read, isOverdue, ...(await fileFacts(context, record)) });
  }
  return devices;
}

/** One damaged history must not stop the backups of a whole network. */
async function lastRead(context: ServerContext, record: DeviceRecord): Promise<Partial<ExportedDevice>> {
  try {
    const { latest, readAt, missed } = await runningState(context.store, record);
    return { latest: latest && (await creditedVersion(context, latest)), readAt, missed };
  } catch (error) {
    if (isLostDocument(error)) return { damage: errorMessage(error) };
    throw error;
  }
}

/** Errors: 404 `unknown-plan`, 404 `unknown-device`. */
export async function expectedText(context: ServerContext, plan: string, device: string): Promise<ExpectedText> {
  const { store, read } = context;
  const { sections } = await readHeader(store, (await findPlan(store, plan)).plan.digest);
  const digest = new Map(Object.entries(sections)).get(device);
  if (digest === undefined) throw notFound("unknown-device", `plan ${plan} has not read device ${device}`);
  const section = await readSection(store, digest);
  const tree = treeOfContent(await context.schemaOf(section.moduleSet), await read(section.expectedState));
  const { scopeReport } = await readObservation(read, section.observation);
  const { unmanaged = [] } = (await readScopeReport(store, scopeReport)) ?? {};
  const record = await context.device(section.device);
  const shown = shownTree(await withPresentRules(context, record.id, tree), context.profileOf(record), "person");
  const hidden = shown.hidden.map((path) => ({ path, reason: "may hold a secret" }));
  return {
    ...treeText(shown.tree, "text"),
    omitted: [...unmanaged, ...hidden].map(({ path, reason }) => `${path} (${reason})`),
    ...(await fileFacts(context, record)),
  };
}

async function fileFacts(
  context: ServerContext,
  record: DeviceRecord,
): Promise<Pick<ExportedDevice, "comment" | "guessesSecrets" | "skippedReads">> {
  const isCli = record.provider === "cli" && record.moduleSet !== undefined;
  const schema = isCli ? await context.schemaOf(record.moduleSet) : undefined;
  const comment = schema === undefined ? "#" : commentMark(schema);
  try {
    const profile = context.profileOf(record);
    const skipped = schema === undefined ? [] : skippedReads(record, profile, schema).map(({ name }) => name);
    return { comment, guessesSecrets: guessesSecrets(profile), ...(skipped.length > 0 && { skippedReads: skipped }) };
  } catch (error) {
    // The profile of a removed device may be gone.
    if (error instanceof UnknownProfileError) return { comment, guessesSecrets: true };
    throw error;
  }
}
