/** `tenure secrets accept-loss`. */
import { declareKeysLost } from "../server/inventory/secrets/required-keys.ts";
import { runMaintenance } from "./maintenance.ts";

const actor = process.argv[2];
if (actor === undefined) throw new Error("usage: accept-key-loss ACTOR");
await runMaintenance(async (store) => {
  const keyIds = await declareKeysLost(store.paths, store.claim.files);
  if (keyIds.length === 0) return { value: { keyIds }, text: "No secrets key is missing.", verdict: "sound" };
  const detail = `key ${keyIds.join(", ")}`;
  await store.audit.record({ action: "secrets.accept-loss", result: "ok", actor, detail });
  const text = `Secrets ${detail} is declared lost. Start Tenure, and read the secrets again: tenure import --all --overwrite-desired`;
  return { value: { keyIds }, text, verdict: "sound" };
});
