/** `tenure store move`: moves the data directory into the configured PostgreSQL database. */
import { moveDirectory } from "../graph/backend/move-directory.ts";
import { StoreError } from "../graph/store-error.ts";
import { dataPaths, defaultDataFolder } from "../runtime/paths.ts";
import { keyIdOf, readKeyRing } from "../runtime/secrets/secret-keys.ts";
import { requiredIds, setRequiredKeys } from "../server/inventory/secrets/required-keys.ts";
import { runReported } from "./maintenance.ts";
import { readConfig } from "./settings/config.ts";
import { postgresSettings } from "./settings/postgres-settings.ts";
import { readIdentity, writeIdentity } from "./temporal/directory-identity.ts";

await runReported(async () => {
  const dataFolder = defaultDataFolder();
  const paths = dataPaths(dataFolder);
  const postgres = postgresSettings(await readConfig(dataFolder));
  if (postgres === undefined)
    throw new StoreError(
      "wrong-storage",
      "no database is configured. Set TENURE_POSTGRES_URL, or postgres.url in config.yaml",
    );
  const { database, copied, oldFiles } = await moveDirectory({
    dataFolder,
    postgres,
    async adapt(from, to) {
      // Open workflows stay with the data, unless the directory was itself a copy that nobody has adopted.
      const identity = await readIdentity({ paths, claim: from });
      if (identity?.inode === (await from.storageId()))
        await writeIdentity({ paths, claim: to }, identity.names, identity.id);
      const current = (await readKeyRing(paths.secretKeys)).keys.slice(-1).map(keyIdOf);
      await setRequiredKeys(paths, to.files, [...(await requiredIds(paths, from.files)), ...current]);
    },
  });
  const lines = [
    copied === undefined
      ? `The data of ${dataFolder} is in ${database}.`
      : `Moved ${String(copied.files)} files (${String(copied.bytes)} bytes) to ${database}, and verified them.`,
    `The old files are in ${oldFiles}; delete it after your next backup.`,
    "next, with the same URL: tenure up",
  ];
  return { value: { dataFolder, database, copied, oldFiles }, text: lines.join("\n"), verdict: "sound" };
});
