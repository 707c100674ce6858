import { execFile } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { moveDirectory } from "../../../graph/backend/move-directory.ts";
import { claimBackend, openBackend } from "../../../graph/backend/open-backend.ts";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { requireCurrentKey } from "../../../server/inventory/secrets/required-keys.ts";
import { rotateKey } from "../../../server/inventory/secrets/rotate-key.ts";
import { emptyState, readState, writeState } from "../../../server/intent/sources/source-files.ts";
import { readConfig } from "../../../worker/settings/config.ts";
import { readIdentity, writeIdentity } from "../../../worker/temporal/directory-identity.ts";
import { fillAged, openAged, tellsFrom, tellsOfPlan, testClock } from "../../support/graph-aged-store.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { dyingFiles } from "../../support/graph-dying-files.ts";
import { type TestPostgres, lacksPostgres, sql, startPostgres } from "../../support/postgres/server.ts";

const SECRET = { device: "d1", path: "/p", type: "string", text: "hunter2" } as const;

async function open(dataFolder: string, url?: string): Promise<GraphStore> {
  const store = await openStore({ dataFolder, postgres: url === undefined ? undefined : { url } });
  onTestFinished(() => store.close());
  return store;
}

async function filled(): Promise<GraphStore> {
  const clock = testClock();
  const store = await openAged(testFolder(), clock);
  onTestFinished(() => store.close());
  await fillAged(store, clock);
  const { sealed, ciphertext } = (await openSecretBox(store.paths.secretKeys)).seal(SECRET);
  await store.sealedDocuments.put(sealed, ciphertext);
  await store.documents.putEncrypted("submitted");
  await store.users.record(() => ({ kind: "put-user", user: { name: "ann", roles: [] } }));
  await writeState(store, "netbox", emptyState("https://netbox.example"));
  const moduleSet = await store.documents.put("modules");
  for (const last of [1, 2]) {
    const content = await store.documents.put(`${"0,".repeat(100)}${last}`);
    const facts = { name: "r1", time: new Date(last).toISOString(), source: "import", author: { kind: "unknown" } };
    await store.running.versions.append({ device: "d1", moduleSet, content, profile: "p", keyId: "k", ...facts });
  }
  return store;
}

async function contentOf(store: GraphStore): Promise<unknown> {
  const secrets: string[] = [];
  for await (const { name } of store.sealedDocuments.list()) secrets.push(name);
  const source = await readState(store, "netbox");
  const { versions } = store.running;
  const running = await Promise.all((await versions.after(0, 9)).map((each) => versions.content(each)));
  return [
    await tellsFrom(store, 1),
    await tellsOfPlan(store, "p-two"),
    store.users.table,
    secrets.sort(),
    source,
    running,
  ];
}

function tenure(home: string, url: string, ...args: readonly string[]): Promise<{ out: string; err: string }> {
  const env = { ...process.env, TENURE_HOME: home, TENURE_POSTGRES_URL: url };
  return new Promise((resolve) => {
    execFile(process.execPath, [join(packageRoot, "bin", "tenure"), ...args], { env }, (_error, out, err) => {
      resolve({ out, err });
    });
  });
}

describe.skipIf(lacksPostgres)("data between the back ends", () => {
  let postgres: TestPostgres;
  beforeAll(async () => {
    postgres = await startPostgres();
  });
  afterAll(() => postgres.close());

  it("tenure store move takes everything along, and the directory cannot be started without the database", async () => {
    const source = await filled();
    const { folder } = source.paths;
    const content = await contentOf(source);
    const { id } = await writeIdentity(source, "scoped");
    const url = await postgres.createDatabase();
    await expect(moveDirectory({ dataFolder: folder, postgres: { url } })).rejects.toMatchObject({
      code: "already-open",
    });
    await source.close();
    await expect(open(folder, url)).rejects.toThrow("run: tenure store move");

    expect(await tenure(folder, url, "store", "move")).toEqual({ out: expect.stringContaining("verified"), err: "" });
    expect((await moveDirectory({ dataFolder: folder, postgres: { url } })).copied).toBeUndefined();
    for (const stale of [folder, join(folder, "before-move")])
      await expect(open(stale)).rejects.toThrow("Set TENURE_POSTGRES_URL");
    const key = readFileSync(join(source.paths.secretKeys, "0001.key"));
    expect(await sql(url, "SELECT path FROM tenure_chunks WHERE position($1::bytea IN bytes) > 0", [key])).toEqual([]);

    const moved = await open(folder, url);
    expect(await contentOf(moved)).toEqual(content);
    expect(await readIdentity(moved)).toEqual({ id, names: "scoped", inode: await moved.claim.storageId() });
    await moved.close();
    expect((await tenure(folder, url, "journal", "verify")).out).toContain("the digest chain is intact");
  });

  it("a move that dies at any step leaves at most one side usable, and is finished by a repeat", async () => {
    const original = testFolder();
    const store = await open(original);
    const digest = await store.documents.put("content");
    await store.close();
    const url = await postgres.createDatabase();
    const canStart = (dataFolder: string, options?: { url: string }): Promise<boolean> =>
      claimBackend({ dataFolder, postgres: options }).then(
        async (claim) => (await claim.release(), !claim.isNew),
        (error: unknown) => (isStoreError(error, "wrong-storage") ? false : Promise.reject(error as Error)),
      );
    let [steps, isDone] = [0, false];
    for (; !isDone; steps += 2) {
      await sql(url, "DROP TABLE IF EXISTS tenure_leader, tenure_chunks");
      const dataFolder = testFolder();
      cpSync(original, dataFolder, { recursive: true, filter: (path) => !path.endsWith("/graph") });
      isDone = await moveDirectory({ dataFolder, postgres: { url }, files: dyingFiles(steps) }).then(
        () => true,
        () => false,
      );
      expect([await canStart(dataFolder), await canStart(testFolder(), { url })]).not.toEqual([true, true]);
      await moveDirectory({ dataFolder, postgres: { url } });
      const claim = await claimBackend({ dataFolder, postgres: { url } });
      const path = join(dataFolder, "documents", digest.slice(0, 2), digest.slice(2));
      expect([claim.isNew, await claim.files.size(path)]).toEqual([false, "content".length]);
      await claim.release();
    }
    expect(steps).toBeGreaterThan(20);
  });

  it("a move is not reported or finished in a directory that was not moved", async () => {
    const [source, other] = [testFolder(), testFolder()];
    await (await open(source)).close();
    const options = { postgres: { url: await postgres.createDatabase() } };
    await (await openBackend({ ...options, dataFolder: other })).close();
    await expect(moveDirectory({ ...options, dataFolder: other })).rejects.toThrow("has no journal to move");
    const adapt = (): Promise<void> => Promise.reject(new Error("interrupted"));
    await expect(moveDirectory({ ...options, dataFolder: source, adapt })).rejects.toThrow("interrupted");
    await expect(moveDirectory({ ...options, dataFolder: other })).rejects.toThrow("move of another data directory");
    await expect(claimBackend({ ...options, dataFolder: other })).rejects.toThrow("is not finished");
  });

  it("a backup goes from a directory into a database and back, but never over data", async () => {
    const source = await filled();
    const content = await contentOf(source);
    const url = await postgres.createDatabase();
    const [first, second, home, back] = [testFolder(), testFolder(), testFolder(), testFolder()];
    await source.backup(first);
    await source.close();
    expect((await tenure(home, url, "restore", first)).out).toContain("the PostgreSQL database holds records 1 to");
    const restore = { from: first, files: realFiles, clock: () => new Date() };
    await expect(restoreBackup({ ...restore, dataFolder: testFolder(), postgres: { url } })).rejects.toThrow(
      "already holds data",
    );
    await expect(moveDirectory({ dataFolder: source.paths.folder, postgres: { url } })).rejects.toThrow(
      "already holds data",
    );
    await expect(open(source.paths.folder, url)).rejects.toThrow("both hold data");

    const restored = await open(home, url);
    expect(await contentOf(restored)).toEqual(content);
    await expect(restored.backup(join(home, "documents", "backup"))).rejects.toThrow("reserved");
    await restored.backup(second);
    await restored.close();
    expect((await tenure(home, url, "backup", testFolder())).out).toContain("up to revision 8");
    await restoreBackup({ ...restore, from: second, dataFolder: back });
    expect(await contentOf(await open(back))).toEqual(content);
  });

  it("a server without the secrets key is refused, also after a rotation", async () => {
    const url = await postgres.createDatabase();
    const [a, b] = [testFolder(), testFolder()];
    async function start(folder: string, work?: (store: GraphStore) => Promise<unknown>): Promise<void> {
      const store = await open(folder, url);
      await requireCurrentKey(store.paths, store.claim.files)
        .then(() => work?.(store))
        .finally(() => store.close());
    }
    await start(a);
    await expect(start(b)).rejects.toMatchObject({ code: "unknown-key" });
    expect(await realFiles.list(join(b, "secret-keys"))).toEqual([]);
    cpSync(join(a, "secret-keys"), join(b, "secret-keys"), { recursive: true });
    await start(b, (store) => rotateKey(store, "ann"));
    await expect(start(a)).rejects.toThrow("tenure secrets export-key");
    await start(b);
  });
});

it.each([
  "postgres://u:hunter2@db/tenure",
  "postgres://db/tenure?password=hunter2",
  "postgres://db/tenure?sslpassword=hunter2",
])("config.yaml refuses the password in %s without showing it", async (url) => {
  const folder = testFolder();
  writeFileSync(join(folder, "config.yaml"), `postgres:\n  url: ${url}\n`);
  const error = String(await readConfig(folder).catch((thrown: unknown) => thrown));
  expect(error).toContain("must not hold a password");
  expect(error).not.toContain("hunter2");
});
