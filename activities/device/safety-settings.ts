/** Refuses work on a device whose profile has a safety setting that its modules cannot use. */
import type { Schema } from "../../model/schema.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type Work, safetyErrors } from "../../server/inventory/devices/safety-errors.ts";
import { RefusedError } from "../../server/base/refused-error.ts";

export async function requireSafetySettings(work: Work, profile: DeviceProfile, schema: Schema): Promise<void> {
  const errors = await safetyErrors(work, profile, schema);
  const [first] = errors;
  if (first === undefined) return;
  const more = errors.length > 1 ? ` (and ${String(errors.length - 1)} more)` : "";
  throw new RefusedError(
    `${first.message}${more}. Nothing was sent. Correct the profile and restart the server.`,
    errors,
  );
}
