/** Saving the running configuration. A failure is a result: the change is applied either way. */
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { DeviceLock } from "../../../contract/activities/transaction.ts";
import type { DeviceReference } from "../../../contract/device-reference.ts";
import type { SaveResult } from "../../../contract/transaction-record.ts";
import { isSavingEnabled } from "../../../plan/device/profile/write-rules.ts";
import { isProviderError } from "../../../providers/error.ts";
import { type Saving, type WriteReply, writerOf } from "../../../providers/write.ts";
import { withDevice, withOverrides } from "../device-session.ts";
import type { WriteServices } from "./device-attempt.ts";
import { freshAnswer } from "./fresh-answer.ts";
import type { WriteSession } from "./write-session.ts";

const NOT_SAVED = "not saved, the change will not survive a reboot";

/** Saves if the approved plan says so. Plans of version 0.1 do not say. */
export async function saveAfterChange({ attempt, writer: { saving } }: WriteSession): Promise<SaveResult> {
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
  if (!("save" in saving)) return save(device, saving);
  // A late save could make a later transaction's unconfirmed change survive a reboot.
  return attempt.fencedSave(() =>
    save(device, saving, (reply) => {
      attempt.noteWarnings(reply);
    }),
  );
}

export async function saveRunning(
  services: WriteServices,
  device: DeviceReference,
  token: number | undefined,
): Promise<SaveResult> {
  const { profile } = await services.documents.knowledgeOf(device);
  return withDevice({ ...services, device, profile }, async (connection) =>
    token === undefined || (await fenceSave(services, { device: device.id, token }))
      ? save(device, writerOf(connection, withOverrides(profile, device))?.saving ?? { method: "none" })
      : {
          kind: "failed",
          message: `${NOT_SAVED}: the lock of ${device.name} was lost. Run: tenure device save ${device.name}`,
        },
  );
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
