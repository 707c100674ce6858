import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { openDocumentStore } from "../../../graph/documents/document-store.ts";
import { openRetention } from "../../../graph/history/retention.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import { newRecoveryKey } from "../../../runtime/secrets/recovery-key.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { requiredIds } from "../../../server/inventory/secrets/required-keys.ts";
import { rotateKey } from "../../../server/inventory/secrets/rotate-key.ts";

const TEXT = "a password";
let folder: string;
let store: GraphStore;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-encrypted-"));
  store = await openStore({ dataFolder: join(folder, "data") });
});
afterEach(async () => {
  await store.close();
  await rm(folder, { recursive: true });
});

test("survives a rotation, a backup and a restore without the key", async () => {
  const digest = await store.documents.putEncrypted(TEXT);
  const { keyId } = await rotateKey(store, "admin");
  const { folder: from, manifest } = await store.backup(join(folder, "backup"));
  expect(manifest.secretKeys).toEqual([keyId]);
  const keys = store.paths.secretKeys;
  await store.close();
  const dataFolder = join(folder, "restored");
  await restoreBackup({ from, dataFolder, files: realFiles, clock: () => new Date() });
  store = await openStore({ dataFolder });
  expect(await store.check()).toEqual([]);
  await expect(store.documents.getText(digest)).rejects.toThrow(keyId);
  await cp(keys, store.paths.secretKeys, { recursive: true });
  expect(await store.documents.getText(digest)).toBe(TEXT);
});

test("a backup holds the key for the owner of the recovery key, and for nobody else", async () => {
  const { publicKey, privateKey } = newRecoveryKey();
  const digest = await store.documents.putEncrypted(TEXT);
  const restore = (from: string, recoveryKey: string) =>
    restoreBackup({
      from,
      dataFolder: join(folder, "restored"),
      files: realFiles,
      clock: () => new Date(),
      recoveryKey,
    });
  const earlier = await store.backup(join(folder, "earlier"));
  await expect(restore(earlier.folder, privateKey)).rejects.toThrow("made without a recovery key");
  await writeFile(store.paths.recoveryKey, publicKey);
  const { folder: from, manifest } = await store.backup(join(folder, "backup"));
  const key = await readFile(join(store.paths.secretKeys, "0001.key"));
  expect(JSON.stringify(manifest)).not.toContain(key.toString("base64"));
  await store.close();
  await expect(restore(from, newRecoveryKey().privateKey)).rejects.toThrow("does not open this backup");
  await restore(from, privateKey);
  store = await openStore({ dataFolder: join(folder, "restored") });
  expect(await store.documents.getText(digest)).toBe(TEXT);
  expect(await readFile(store.paths.recoveryKey, "utf8")).toBe(publicKey);
});

test("a lost key that encrypted only requests blocks neither a leader nor a rotation", async () => {
  await store.documents.putEncrypted(TEXT);
  await rotateKey(store, "admin");
  await store.documents.encrypt("files");
  await rm(store.paths.secretKeys, { recursive: true });
  expect.soft(await requiredIds(store.paths, realFiles)).toEqual([]);
  const secret = { device: "d1", path: "/p", type: "string", text: TEXT } as const;
  const { sealed, ciphertext } = (await openSecretBox(store.paths.secretKeys)).seal(secret);
  await store.sealedDocuments.put(sealed, ciphertext);
  const { keyId, ciphertexts } = await rotateKey(store, "admin");
  expect([ciphertexts, await requiredIds(store.paths, realFiles)]).toEqual([1, [keyId]]);
});

test("a prune keeps the ciphertext and what the document needs, until it is stored in clear", async () => {
  const needed = await store.documents.put("needed");
  const digest = await store.documents.putEncrypted(TEXT, [needed]);
  const unneeded = async () => {
    const retention = await openRetention(
      await openDocumentStore(store.paths.documents, realFiles),
      store.sealedDocuments,
    );
    retention.need(digest);
    return retention.unneeded(Infinity);
  };
  expect(await unneeded()).toEqual({ documents: [], sealed: [] });
  await store.documents.storeInClear(digest);
  await store.documents.putEncrypted(TEXT);
  expect(await store.documents.isInClear(digest)).toBe(true);
  expect((await unneeded()).sealed).toHaveLength(1);
});

test("a changed envelope is damage", async () => {
  const digest = await store.documents.putEncrypted(TEXT, ["needed"]);
  const path = join(store.paths.documents, digest.slice(0, 2), digest.slice(2));
  await writeFile(path, (await readFile(path, "utf8")).replace("needed", "other"));
  await expect(store.documents.get(digest)).rejects.toMatchObject({ code: "document-damaged" });
});
