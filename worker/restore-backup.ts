/** `tenure restore DIR`: verifies a backup, copies it into the data directory and builds the graph. */
import { INPUT_LIMITS } from "../model/input-limits.ts";
import { readUserBytes } from "../runtime/user-file.ts";
import { awaitMissingKeys } from "../server/inventory/secrets/required-keys.ts";
import { restoreBackup } from "../graph/backup/restore-backup.ts";
import { realFiles } from "../graph/disk/files.ts";
import { localActor } from "../runtime/api/local-actor.ts";
import { defaultDataFolder } from "../runtime/paths.ts";
import { RESUME_COMMAND, redoAdvice } from "../server/delivery/losses/loss-alert.ts";
import { programArguments, runReported, withStore } from "./maintenance.ts";
import { readPostgresSettings } from "./settings/postgres-settings.ts";
import { writeIdentity } from "./temporal/directory-identity.ts";
import { OPEN_PLAN_STATES } from "../contract/plan-state.ts";
import { pendingChangeLines } from "../server/delivery/losses/pending-changes.ts";

const [from, recoveryKeyFile] = programArguments();
if (from === undefined) throw new Error("usage: restore-backup DIR [RECOVERY_KEY]");
const keepsTokens = process.argv.includes("--keep-tokens") || undefined;
await runReported(async () => {
  const dataFolder = defaultDataFolder();
  // Read first: a restored config.yaml may name the database of the original.
  const postgres = await readPostgresSettings(dataFolder);
  const manifest = await restoreBackup({
    from,
    dataFolder,
    postgres,
    files: realFiles,
    clock: () => new Date(),
    actor: localActor(process.env),
    keepsTokens,
    recoveryKey: recoveryKeyFile && (await readUserBytes(recoveryKeyFile, INPUT_LIMITS.secret)).toString(),
    isPaused: true,
  });
  const { records, secretKeys } = manifest;
  return withStore(
    async (store) => {
      await writeIdentity(store, "unused");
      const missing = await awaitMissingKeys(store.paths, store.claim.files);
      const { findings } = await store.verify();
      const revision = await store.currentRevision();
      const lines = [
        `${postgres === undefined ? dataFolder : "the PostgreSQL database"} holds records ${records.first} to ${records.last}, up to revision ${revision}`,
      ];
      if (manifest.settings !== undefined)
        lines.push(
          `settings are restored, except files that existed; check the addresses in ${store.paths.configFile}`,
        );
      if (postgres === undefined && (await readPostgresSettings(dataFolder)) !== undefined)
        lines.push(`the data is now in this directory: remove postgres.url from ${store.paths.configFile}`);
      if (missing.length > 0) {
        lines.push(
          `its secrets need the key ${missing.join(", ")}. Before the first start, do one of these:`,
          ...(manifest.encryptedKeys ? ["  restore into another directory with --recovery-key FILE"] : []),
          "  set TENURE_SECRET_KEYS_FILE to a file with the output of tenure admin secrets export-key",
          `  copy the earlier directory secret-keys to ${store.paths.secretKeys}`,
        );
      }
      lines.push(...findings.map((finding) => `${finding.code} ${finding.place}`));
      if (findings.length === 0) lines.push(`next: TENURE_HOME=${dataFolder} tenure up`);
      const openPlans = (await store.plans(OPEN_PLAN_STATES)).map(({ plan: { plan }, state }) => ({ plan, state }));
      lines.push(`the server starts paused; to put it into service: ${RESUME_COMMAND}`);
      lines.push("then find the changes since the backup: tenure drift --all");
      lines.push(...openPlans.map(({ plan, state }) => `plan ${plan} was ${state}; the server will end it`));
      const pending = await pendingChangeLines(store);
      lines.push(...pending, redoAdvice(store, keepsTokens));
      return {
        value: { dataFolder, records, revision, secretKeys, findings, openPlans, pending },
        text: lines.join("\n"),
        verdict: findings.length === 0 ? "sound" : "unsound",
      };
    },
    { postgres },
  );
});
