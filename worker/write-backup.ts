/** `tenure backup DIR` while no server runs. */
import { backupKeyLines } from "../runtime/secrets/recovery-key.ts";
import { noteBackup } from "../server/operations/upkeep/last-backup.ts";
import { programArguments, runMaintenance } from "./maintenance.ts";

const [folder] = programArguments();
if (folder === undefined) throw new Error("usage: write-backup DIR");
await runMaintenance(
  async (store) => {
    const { manifest, folder: written } = await store.backup(folder);
    const { time, records, revision, secretKeys, documents } = manifest;
    await noteBackup(store, time);
    const hasKeys = manifest.encryptedKeys && true;
    const keys = backupKeyLines({ secretKeys, hasKeys })
      .map((line) => `\n${line}`)
      .join("");
    return {
      value: {
        folder: written,
        time,
        records,
        revision,
        secretKeys,
        hasKeys,
        documents: { count: documents.count, bytes: documents.bytes },
      },
      text: `${written} holds records ${records.first} to ${records.last}, up to revision ${revision}, and ${documents.count} documents${keys}`,
      verdict: "sound",
    };
  },
  { keepsFormat: true },
);
