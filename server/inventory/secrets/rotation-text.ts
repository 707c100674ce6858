import { counted } from "../../../plan/text/value-text.ts";
import { KEYS_VARIABLE } from "../../../runtime/secrets/secret-keys.ts";
import type { RotationReport } from "./rotate-key.ts";

/** The result of a key rotation and the operator's next steps. */
export function rotationText({ keyId, oldKeyIds, retired, revision, ciphertexts, stalePlans }: RotationReport): string {
  return [
    `Rotated the secrets key to ${keyId} (revision ${String(revision)}, ${counted(ciphertexts, "secret")} re-encrypted).`,
    retired.length === 0
      ? `Remove all but the last key from ${KEYS_VARIABLE}.`
      : `Move the old key off this machine: ${retired.join(" ")}`,
    `Only earlier backups still need key ${oldKeyIds.join(", ")}.`,
    "Store a copy of the new key, give it to remote device workers, and make a new backup.",
    ...stalePlans.map((plan) => `Plan ${plan} is stale. Run: tenure plan refresh ${plan}`),
  ].join("\n");
}
