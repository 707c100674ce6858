/** Refuses a change that a reboot may undo, unless a user has stated how the device is saved. */
import type { StorePlanRequest } from "../../../../contract/activities/plan.ts";
import type { DiscoveryDocument } from "../../../../contract/module-documents.ts";
import { readFormat } from "../../../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import { isSaveWaived } from "../../../../plan/device/profile/write-rules.ts";
import { isAlreadyOnDevice } from "../../../../plan/finding.ts";
import { deviceReason } from "../../../../plan/review/reason.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { FailureType } from "../../../../contract/failure.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { changesDevice } from "../../../base/stored/plan-scope.ts";
import { revisionBody } from "../../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import type { PlannedChange } from "../pending-change.ts";

interface Writes extends Pick<StorePlanRequest, "follows" | "sections"> {
  /** The ids of the devices that get the change later. */
  readonly unread?: readonly string[];
}

const SHOWN_REASONS = 20;

/** A procedure asks once for all its steps, and a device test undoes its own change. */
export async function refuseUnsavablePlan(context: ServerContext, { request }: PlannedChange): Promise<void> {
  const { options, direction, follows, sections, unreachable, body } = request;
  if ((options.preview ?? options.step ?? options.test) !== undefined || direction === "accept") return;
  const changed = unreachable.length === 0 ? [] : ((await revisionBody(context.store, body))?.devices ?? []);
  const ids = new Set(changed.filter(changesDevice).map(({ device }) => device));
  const unread = unreachable.map(({ device }) => device).filter((id) => ids.has(id));
  await refuseUnsavable(context, { follows, sections, unread });
}

/** A plan that continues or reverts an earlier change is not refused. */
export async function refuseUnsavable(
  context: ServerContext,
  { follows, sections, unread = [] }: Writes,
): Promise<void> {
  if (follows !== undefined) return;
  const planned: readonly { readonly device: string; readonly section?: string }[] = [
    ...sections,
    ...unread.map((device) => ({ device })),
  ];
  const names = new Set<string>();
  for (const { device, section } of planned) {
    const record = await context.device(device);
    if (!(await lacksStatement(context, record))) continue;
    const stored = section === undefined ? undefined : await storedSection(context.store, section);
    if (stored?.operations.length === 0 && !isAlreadyOnDevice(stored)) continue;
    // The read is newer than the report of the last contact.
    if (stored?.write?.saving !== "saved") names.add(record.name);
  }
  if (names.size === 0) return;
  const sorted = [...names].sort();
  const reasons = sorted
    .slice(0, SHOWN_REASONS)
    .map((name) => deviceReason("no-save-method", name, refusalText([name])));
  throw new RefusedError(refusalText(sorted), [], FailureType.refused, { reasons });
}

async function lacksStatement(context: ServerContext, device: DeviceRecord): Promise<boolean> {
  const { save, commitClass, discovery } = device;
  const profile = context.profileOf(device);
  const method = profile.save;
  if (isSaveWaived(save, profile) || commitClass === "read-only" || method === "by-commit") return false;
  if (method === "none") return true;
  if (discovery === undefined) return false;
  return (await readFormat<DiscoveryDocument>(context.read, discovery, "tenure-discovery/1")).saveMethod === "none";
}

function refusalText(names: readonly string[]): string {
  const name = names.length === 1 ? names.join() : "NAME";
  return `${namesText(names)}: Tenure knows no way to save the configuration, so a reboot may undo the change. Nothing was sent. If the device saves by itself, state "save: by-commit" in its profile. If Tenure need not save it, run: tenure device set ${name} --no-save`;
}
