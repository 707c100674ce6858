/** A release refuses the data of a newer one (case 380). The previous release is compiled from the Git history. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { openBackend } from "../../graph/backend/open-backend.ts";
import { restoreBackup } from "../../graph/backup/restore-backup.ts";
import { realFiles } from "../../graph/disk/files.ts";
import { FORMAT_VERSION, markerLine, markerSegment } from "../../graph/journal/format-marker.ts";
import { openStore } from "../../graph/store.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import { packageVersion } from "../../runtime/package-version.ts";
import { dayStart, fillAged, openAged, segmentsOf, testClock } from "../support/graph-aged-store.ts";
import { commit, importBody, testFolder, wholeState } from "../support/graph-bodies.ts";
import { lacksPostgres, sql, startPostgres } from "../support/postgres/server.ts";

/** 0.8.0, the last release whose snapshots list their nodes. 0.9.0 checks the format version in the same way. */
const PREVIOUS = "8fcbaa85";
const lacksHistory = spawnSync("git", ["cat-file", "-e", PREVIOUS], { cwd: packageRoot }).status !== 0;
const MARK = `written by Tenure ${packageVersion()} and has format version ${String(FORMAT_VERSION)}`;

const restoring = (from: string) => ({ from, dataFolder: testFolder(), files: realFiles, clock: () => new Date() });

/** Earlier releases do not give plans, approvals and outcomes their record numbers. */
function withoutNumbers(state: string): unknown {
  return JSON.parse(state, (name, value) => (["record", "changed", "notAfter"].includes(name) ? undefined : value));
}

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

describe.skipIf(lacksHistory)("the previous release", () => {
  let checkout: string;
  let old: { openStore: typeof openStore; openBackend: typeof openBackend; restoreBackup: typeof restoreBackup };
  beforeAll(async () => {
    checkout = mkdtempSync(join(tmpdir(), "tenure-previous-"));
    execFileSync("git", ["archive", "-o", join(checkout, "source.tar"), PREVIOUS, ":!test"], { cwd: packageRoot });
    execFileSync("tar", ["xf", "source.tar"], { cwd: checkout });
    symlinkSync(join(packageRoot, "node_modules"), join(checkout, "node_modules"));
    execFileSync(process.execPath, ["scripts/compile.mjs"], { cwd: checkout });
    // That release imports `lbug`, which has no binary without its install script. The platform's package is complete.
    const platformPackage = join(packageRoot, "node_modules", `@ladybugdb/core-${process.platform}-${process.arch}`);
    mkdirSync(join(checkout, "dist", "node_modules"));
    symlinkSync(platformPackage, join(checkout, "dist", "node_modules", "lbug"));
    for (const name of ["store", "backend/open-backend", "backup/restore-backup"])
      old = { ...old, ...(await import(join(checkout, "dist", "graph", `${name}.js`))) };
  });
  afterAll(() => rmSync(checkout, { recursive: true, force: true }));

  async function expectRefusal(dataFolder: string): Promise<void> {
    const before = storedFiles(dataFolder);
    await expect(old.openStore({ dataFolder })).rejects.toMatchObject({
      code: "journal-newer",
      message: expect.stringContaining(MARK),
    });
    expect(storedFiles(dataFolder)).toEqual(before);
  }

  it("refuses its own directory once this release has opened it", async () => {
    const dataFolder = testFolder();
    for (const open of [old.openStore, openStore]) await (await open({ dataFolder })).close();
    await expectRefusal(dataFolder);
  });

  it("opens its directory after this release has only read it, and restores that backup", async () => {
    const [dataFolder, backup] = [testFolder(), testFolder()];
    await (await old.openStore({ dataFolder })).close();
    const reader = await openStore({ dataFolder, keepsFormat: true });
    await reader.backup(backup);
    await reader.close();
    await (await old.openStore({ dataFolder })).close();
    await expect(old.restoreBackup(restoring(backup))).resolves.toMatchObject({ revision: 0 });
  });

  it("refuses a pruned directory, its backup, and a restored directory that was never opened", async () => {
    const [dataFolder, backup, clock] = [testFolder(), testFolder(), testClock()];
    const store = await openAged(dataFolder, clock);
    await fillAged(store, clock);
    await store.prune({ before: dayStart(3), actor: "ann", key: "prune" });
    await store.backup(backup);
    await store.close();
    expect(segmentsOf(dataFolder)).not.toContain("000000000001.jsonl");
    await expectRefusal(dataFolder);
    const options = restoring(backup);
    await expect(old.restoreBackup(options)).rejects.toThrow(MARK);
    await restoreBackup(options);
    await expectRefusal(options.dataFolder);
  });

  it("leaves a snapshot, baselines and a backup that this release verifies and prunes again", async () => {
    const [dataFolder, backup, clock] = [testFolder(), testFolder(), testClock()];
    const earlier = await old.openStore({ dataFolder, clock: clock.now });
    await fillAged(earlier, clock);
    const ports = Object.fromEntries(Array.from({ length: 64 }, (_, port) => [`é${port}`, String(port % 3)]));
    await earlier.commitRevision(commit(importBody("d1", ports), "large"));
    clock.to(4);
    await earlier.prune({ before: dayStart(4), actor: "ann", key: "prune" });
    await earlier.backup(backup);
    const expected = await wholeState(earlier);
    await earlier.close();
    const restored = restoring(backup);
    await restoreBackup(restored);
    clock.to(5);
    for (const folder of [dataFolder, restored.dataFolder]) {
      const store = await openStore({ dataFolder: folder, clock: clock.now });
      onTestFinished(() => store.close());
      expect((await store.verify()).findings).toEqual([]);
      if (folder === dataFolder) await store.prune({ before: dayStart(5), actor: "ann", key: "again" });
      expect(withoutNumbers(await wholeState(store))).toEqual(withoutNumbers(expected));
    }
  });

  it.skipIf(lacksPostgres)("keeps its database beside a new standby, and refuses it after the takeover", async () => {
    const server = await startPostgres();
    onTestFinished(() => server.close());
    const postgres = { url: await server.createDatabase(), leaseMs: 600_000 };
    const options = () => ({ dataFolder: testFolder(), postgres });
    const leader = await old.openStore(options());
    const stored = "SELECT schema_version, path FROM tenure_leader, tenure_chunks ORDER BY path";
    const before = await sql(postgres.url, stored);
    const standby = await openBackend(options());
    onTestFinished(() => standby.close());
    expect(await standby.tryLead()).toBeUndefined();
    expect(await sql(postgres.url, stored)).toEqual(before);
    const oldStandby = await old.openBackend(options());
    onTestFinished(() => oldStandby.close());
    await leader.close();
    await (await openStore({ ...options(), keepsFormat: true })).close();
    expect(await sql(postgres.url, stored)).toEqual(before);

    const claim = await standby.tryLead();
    await expect(old.openBackend(options())).rejects.toMatchObject({ code: "journal-newer" });
    await claim?.release();
    await expect(oldStandby.tryLead()).rejects.toMatchObject({ code: "journal-newer" });
    await sql(postgres.url, "UPDATE tenure_leader SET schema_version = 99, expires = 'infinity'");
    await expect(standby.tryLead()).rejects.toThrow("format version 99");
  });
});
