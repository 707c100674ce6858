/** `tenure secrets rotate`. */
import { rotateKey } from "../server/inventory/secrets/rotate-key.ts";
import { rotationText } from "../server/inventory/secrets/rotation-text.ts";
import { runMaintenance } from "./maintenance.ts";

const actor = process.argv[2];
if (actor === undefined) throw new Error("usage: rotate-secrets-key ACTOR");
await runMaintenance(async (store) => {
  const report = await rotateKey(store, actor);
  return { value: report, text: rotationText(report), verdict: "sound" };
});
