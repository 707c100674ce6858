/** `tenure secrets rotate`. */
import { type RotationReport, rotateKey } from "../server/secrets/rotate-key.ts";
import { counted } from "../plan/text/value-text.ts";
import { KEYS_VARIABLE } from "../runtime/secrets/secret-keys.ts";
import { runMaintenance } from "./maintenance.ts";

function reportText({ keyId, oldKeyIds, retired, revision, ciphertexts, stalePlans }: RotationReport): string {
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

const actor = process.argv[2];
if (actor === undefined) throw new Error("usage: rotate-secrets-key ACTOR");
await runMaintenance(async (store) => {
  const report = await rotateKey(store, actor);
  return { value: report, text: reportText(report), verdict: "sound" };
});
