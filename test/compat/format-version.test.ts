/** Data carries its format version, so that a release refuses the data of a newer one. */
import { readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { openBackend } from "../../graph/backend/open-backend.ts";
import { restoreBackup } from "../../graph/backup/restore-backup.ts";
import { realFiles } from "../../graph/disk/files.ts";
import { FORMAT_VERSION, checkFormat, markerLine, markerSegment } from "../../graph/journal/format-marker.ts";
import { openStore } from "../../graph/store.ts";
import { packageVersion } from "../../runtime/package-version.ts";
import { Caches } from "../../server/base/caches.ts";
import { hadClearSecrets } from "../../server/inventory/secrets/exposed-secrets.ts";
import { dayStart, fillAged, openAged, segmentsOf, testClock } from "../support/graph-aged-store.ts";
import { testFolder } from "../support/graph-bodies.ts";
import { lacksPostgres, sql, startPostgres } from "../support/postgres/server.ts";

const EARLIER = FORMAT_VERSION - 1;

const restoring = (from: string) => ({ from, dataFolder: testFolder(), files: realFiles, clock: () => new Date() });
const versionOf = (folder: string) => checkFormat(join(folder, "journal"), realFiles);

function storedFiles(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" }).flatMap((name) => {
    const stats = statSync(join(folder, name));
    return stats.isFile() && !name.startsWith("owner") ? [`${name} ${String(stats.mtimeMs)}`] : [];
  });
}

it("refuses a directory and a backup of a higher format version, and names both versions", async () => {
  const [dataFolder, backup] = [testFolder(), testFolder()];
  const store = await openStore({ dataFolder });
  await store.backup(backup);
  await store.close();
  for (const folder of [dataFolder, backup])
    writeFileSync(markerSegment(join(folder, "journal")).path, markerLine(99, "9.0.0"));
  const before = storedFiles(dataFolder);
  const message = expect.stringMatching(`9.0.0.*version 99.*${packageVersion()}.*version ${String(FORMAT_VERSION)}`);
  await expect(openStore({ dataFolder })).rejects.toMatchObject({ code: "journal-newer", message });
  await expect(restoreBackup(restoring(backup))).rejects.toMatchObject({ code: "journal-newer", message });
  expect(storedFiles(dataFolder)).toEqual(before);
});

it("keeps an earlier version while it only reads and backs up, and raises it when it opens the directory", async () => {
  const [dataFolder, backup] = [testFolder(), testFolder()];
  await (await openStore({ dataFolder })).close();
  writeFileSync(markerSegment(join(dataFolder, "journal")).path, markerLine(EARLIER, "0.1.0"));
  const reader = await openStore({ dataFolder, keepsFormat: true });
  await reader.backup(backup);
  await reader.close();
  expect([await versionOf(dataFolder), await versionOf(backup)]).toEqual([EARLIER, EARLIER]);
  await (await openStore({ dataFolder })).close();
  expect(await versionOf(dataFolder)).toBe(FORMAT_VERSION);
});

it("suspects clear secrets in data from before format 21, also after a restore", async () => {
  const [dataFolder, backup] = [testFolder(), testFolder()];
  const fresh = await openStore({ dataFolder });
  expect(await hadClearSecrets({ store: fresh, caches: new Caches() })).toBe(false);
  await fresh.close();
  writeFileSync(markerSegment(join(dataFolder, "journal")).path, markerLine(20, "0.30.0"));
  const upgraded = await openStore({ dataFolder });
  await upgraded.backup(backup);
  await upgraded.close();
  const options = restoring(backup);
  await restoreBackup(options);
  const restored = await openStore({ dataFolder: options.dataFolder });
  onTestFinished(() => restored.close());
  expect(await hadClearSecrets({ store: restored, caches: new Caches() })).toBe(true);
});

it("marks a pruned directory, its backup, and a restored directory that was never opened", async () => {
  const [dataFolder, backup, clock] = [testFolder(), testFolder(), testClock()];
  const store = await openAged(dataFolder, clock);
  await fillAged(store, clock);
  await store.prune({ before: dayStart(3), actor: "ann", key: "prune" });
  await store.backup(backup);
  await store.close();
  expect(segmentsOf(dataFolder)).not.toContain("000000000001.jsonl");
  const options = restoring(backup);
  await restoreBackup(options);
  for (const folder of [dataFolder, backup, options.dataFolder]) expect(await versionOf(folder)).toBe(FORMAT_VERSION);
});

it.skipIf(lacksPostgres)(
  "raises the version of a database only at the takeover, and refuses a higher one",
  async () => {
    const server = await startPostgres();
    onTestFinished(() => server.close());
    const postgres = { url: await server.createDatabase(), leaseMs: 600_000 };
    const options = () => ({ dataFolder: testFolder(), postgres });
    const stored = () =>
      sql(postgres.url, "SELECT schema_version, path FROM tenure_leader, tenure_chunks ORDER BY path");
    const leader = await openStore(options());
    await sql(postgres.url, `UPDATE tenure_leader SET schema_version = ${EARLIER}`);
    const before = await stored();
    const standby = await openBackend(options());
    onTestFinished(() => standby.close());
    expect(await standby.tryLead()).toBeUndefined();
    await leader.close();
    await (await openStore({ ...options(), keepsFormat: true })).close();
    expect(await stored()).toEqual(before);

    await (await standby.tryLead()).release();
    expect((await stored())[0]).toMatchObject({ schema_version: FORMAT_VERSION });
    await sql(postgres.url, "UPDATE tenure_leader SET schema_version = 99, expires = 'infinity'");
    await expect(standby.tryLead()).rejects.toThrow("format version 99");
    await expect(openBackend(options())).rejects.toMatchObject({ code: "journal-newer" });
  },
);
