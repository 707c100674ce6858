/** Saving the running configuration. A failure is a result: the change stays in effect either way. */
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { DeviceLock, SaveQuestion, SaveRequest } from "../../../contract/activities/transaction.ts";
import type { DeviceReference } from "../../../contract/device-reference.ts";
import type { SaveResult } from "../../../contract/transaction-record.ts";
import { verifyExpected } from "../../../plan/apply/verify-change.ts";
import { isSaveWaived, isSavingEnabled } from "../../../plan/device/profile/write-rules.ts";
import { isKeptDrift } from "../../../plan/finding.ts";
import { isProviderError } from "../../../providers/error.ts";
import { type Saving, type WriteReply, writerOf } from "../../../providers/write.ts";
import { withDevice, withOverrides } from "../device-session.ts";
import { type DeviceAttempt, type Snapshot, type WriteServices, errorText } from "./device-attempt.ts";
import { freshAnswer } from "./fresh-answer.ts";
import { hasOtherUnmanaged } from "./other-unmanaged.ts";
import type { WriteSession } from "./write-session.ts";

const NOT_SAVED = "not saved, the change will not survive a reboot";

/** Saves if the approved plan says so. Plans of version 0.1 do not say. */
export async function saveAfterChange(
  { attempt, writer: { saving } }: WriteSession,
  running: Snapshot,
): Promise<SaveResult> {
  const {
    device,
    base: { section, profile },
  } = attempt;
  const isEnabled =
    section.write === undefined ? isSavingEnabled(device.save, profile) : section.write.saving === "saved";
  if (!isEnabled && "save" in saving)
    return {
      kind: "disabled",
      message: `${NOT_SAVED}: saving is off for ${device.name}. Run: tenure device save ${device.name}`,
    };
  if (!("save" in saving)) {
    const result = await save(device, saving);
    return result.kind !== "saved" && section.write?.saving === "saved" ? { ...result, kind: "failed" } : result;
  }
  const obstacle = await checkBeforeSave(attempt, running);
  if (obstacle !== undefined) return obstacle;
  // A late save could make a later transaction's unconfirmed change survive a reboot.
  return attempt.fencedSave(() =>
    save(device, saving, (reply) => {
      attempt.noteWarnings(reply);
    }),
  );
}

export function warnIfUnsaved(attempt: DeviceAttempt, saving: SaveResult): void {
  if (saving.kind !== "saved" && !isSaveWaived(attempt.device.save, attempt.base.profile)) attempt.warn(saving.message);
}

/** The usual case needs nothing from the graph database: the plan found no drift, and none has appeared. */
async function checkBeforeSave(attempt: DeviceAttempt, running: Snapshot): Promise<SaveResult | undefined> {
  const { approved, services, job } = attempt;
  const mayHaveDrift =
    approved.section.findings.some(isKeptDrift) ||
    verifyExpected(approved, running).mismatches.length > 0 ||
    (await hasOtherUnmanaged(attempt, running));
  if (!mayHaveDrift) return undefined;
  const { observation } = await attempt.store(running);
  // The change is confirmed, so it must not wait for the graph database. A retry asks again.
  return withheldSave(services, { observation, plan: job.plan }).catch((error: unknown) => ({
    kind: "failed",
    message: `${NOT_SAVED}: the check for drift failed: ${cutText(errorText(error), 400)}. Run: tenure device save ${attempt.device.name}`,
  }));
}

async function withheldSave({ owner }: WriteServices, question: SaveQuestion): Promise<SaveResult | undefined> {
  const refusal = await owner.saveRefusal(question);
  return refusal === undefined ? undefined : { kind: "withheld", message: `not saved: ${refusal}` };
}

export async function saveRunning(services: WriteServices, { device, token, plan }: SaveRequest): Promise<SaveResult> {
  const knowledge = await services.documents.knowledgeOf(device);
  const { profile } = knowledge;
  return withDevice({ ...services, device, profile }, async (connection) => {
    const saving = writerOf(connection, withOverrides(profile, device))?.saving ?? { method: "none" };
    const read = "save" in saving ? await services.documents.observe(device, connection, knowledge) : undefined;
    const withheld = read && (await withheldSave(services, { observation: read.observation, plan }));
    if (withheld !== undefined) return withheld;
    if (token === undefined || (await fenceSave(services, { device: device.id, token }))) {
      const result = await save(device, saving);
      return result.kind === "saved" && read !== undefined ? { ...result, observation: read.observation } : result;
    }
    return {
      kind: "failed",
      message: `${NOT_SAVED}: the lock of ${device.name} was lost. Run: tenure device save ${device.name}`,
    };
  });
}

/** False if the lock is lost. The announcement comes first, so that the next holder of the lock finds it. */
async function fenceSave({ owner }: WriteServices, lock: DeviceLock): Promise<boolean> {
  await owner.announceSave(lock);
  return freshAnswer(() => owner.holdsLock(lock));
}

async function save(
  { name }: DeviceReference,
  saving: Saving,
  onReply?: (reply: WriteReply) => void,
): Promise<SaveResult> {
  if (saving.method === "none")
    return {
      kind: "unsupported",
      message: `${NOT_SAVED}: the profile of ${name} has no save method. Save on the device, or set "save" in the profile`,
    };
  if (!("save" in saving)) return { kind: "saved" };
  try {
    const reply = await saving.save();
    onReply?.(reply);
    return { kind: "saved" };
  } catch (error) {
    if (!isProviderError(error)) throw error;
    return {
      kind: "failed",
      message: `${NOT_SAVED}: ${cutText(error.message, 400)}. Remove the cause on the device, or correct "save" in its profile, then run: tenure device save ${name}`,
    };
  }
}
