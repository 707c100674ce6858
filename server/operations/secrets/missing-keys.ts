/** Reports the secrets keys that the server or its backups lack. */
import { existsSync } from "node:fs";
import type { Alert, UpkeepView } from "../../../contract/api/system/views.ts";
import type { CheckFinding } from "../../../graph/check/finding.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { RECOVERY_KEY_COMMAND } from "../../../runtime/secrets/recovery-key.ts";
import { KEY_REMEDY } from "../../../runtime/secrets/secret-keys.ts";
import { missingKeyIds } from "../../inventory/secrets/required-keys.ts";

export function missingKeyAlerts(ids: readonly string[]): readonly Alert[] {
  if (ids.length === 0) return [];
  const message = `the stored secrets need key ${ids.join(", ")}, which is missing. They cannot be compared or written`;
  return [{ code: "secrets-key-missing", severity: "error", message, remedy: KEY_REMEDY }];
}

/** A backup by hand says this itself. Nobody reads the report of a scheduled one. */
export function recoveryKeyAlerts({ paths }: GraphStore, upkeep: readonly UpkeepView[]): readonly Alert[] {
  if (!upkeep.some(({ task }) => task === "backup") || existsSync(paths.recoveryKey)) return [];
  const message = "no recovery key is set, so the scheduled backups lack the key of their secrets";
  return [
    { code: "no-recovery-key", severity: "warning", message, remedy: `On the server, run: ${RECOVERY_KEY_COMMAND}` },
  ];
}

export async function checkWithKeys(store: GraphStore): Promise<readonly CheckFinding[]> {
  const missing = await missingKeyIds(store.paths, store.claim.files);
  return [...(await store.check()), ...missing.map((place) => ({ code: "key-missing", place }) as const)];
}
